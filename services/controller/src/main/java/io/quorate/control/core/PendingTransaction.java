package io.quorate.control.core;

import io.quorate.control.records.Edit;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A transaction that waits for its turn. */
final class PendingTransaction<T> {

  /** Ticks, not time: while the controller computes large tables, the store is not to blame. */
  static final long PATIENCE_TICKS = 10;

  private final Function<Edit, T> transaction;
  private final CompletableFuture<T> result = new CompletableFuture<>();
  private long ticksLeft;
  private Runnable answer = () -> {};

  /** False once the mirror is known to have all that was committed before the request came. */
  private boolean mayBeStale;

  private PendingTransaction(Function<Edit, T> transaction, long ticksLeft, boolean mayBeStale) {
    this.transaction = transaction;
    this.ticksLeft = ticksLeft;
    this.mayBeStale = mayBeStale;
  }

  /** A client's, whose answer is linearizable even if it writes nothing. */
  static <T> PendingTransaction<T> linearizable(Function<Edit, T> transaction) {
    return new PendingTransaction<>(transaction, PATIENCE_TICKS, true);
  }

  /** One of the controller's own, which it repeats when the records change. It never times out. */
  static <T> PendingTransaction<T> upkeep(Function<Edit, T> transaction) {
    return new PendingTransaction<>(transaction, Long.MAX_VALUE, false);
  }

  CompletableFuture<T> result() {
    return result;
  }

  boolean mayBeStale() {
    return mayBeStale;
  }

  void markFresh() {
    mayBeStale = false;
  }

  /** Returns false if it does not fit beside the draft's other transactions. */
  boolean runIn(CommitDraft draft) {
    boolean isAlone = draft.isEmpty();
    try {
      T value = draft.run(transaction);
      answer = () -> result.complete(value);
    } catch (RuntimeException e) {
      answer = () -> result.completeExceptionally(e);
      return isAlone || !(e instanceof TooLargeException);
    }
    return true;
  }

  /** Gives the result of the last run. */
  void answer() {
    answer.run();
  }

  void tick() {
    ticksLeft--;
  }

  boolean isOverdue() {
    return ticksLeft < 0;
  }

  void fail(boolean mayHaveHappened) {
    result.completeExceptionally(
        new StoreUnavailableException(
            mayHaveHappened
                ? "the store has not answered, and a change may or may not have been made; look before you repeat it"
                : "the store has not answered, and nothing was changed; try again"));
  }
}
