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
  private final boolean isUpkeep;
  private long ticksLeft;
  private boolean hasWritten;
  private Runnable answer = () -> {};

  /** False once the mirror is known to have all that was committed before the request came. */
  private boolean mayBeStale;

  private PendingTransaction(Function<Edit, T> transaction, boolean isUpkeep) {
    this.isUpkeep = isUpkeep;
    this.transaction = transaction;
    this.ticksLeft = isUpkeep ? Long.MAX_VALUE : PATIENCE_TICKS;
    this.mayBeStale = !isUpkeep;
  }

  /** A client's, whose answer is linearizable even if it writes nothing. */
  static <T> PendingTransaction<T> linearizable(Function<Edit, T> transaction) {
    return new PendingTransaction<>(transaction, false);
  }

  /** One of the controller's own, which it repeats when the records change. It never times out. */
  static <T> PendingTransaction<T> upkeep(Function<Edit, T> transaction) {
    return new PendingTransaction<>(transaction, true);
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

  void markStale() {
    mayBeStale = !isUpkeep;
  }

  boolean isUpkeep() {
    return isUpkeep;
  }

  /** In its last run. */
  boolean hasWritten() {
    return hasWritten;
  }

  /** Returns false if it does not fit beside the draft's other transactions. */
  boolean runIn(CommitDraft draft) {
    boolean isAlone = draft.isEmpty();
    int before = draft.writeCount();
    hasWritten = false;
    try {
      T value = draft.run(transaction);
      hasWritten = draft.writeCount() > before;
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
                : "the store has not answered, and nothing was changed; try again",
            false));
  }

  /** The store's own words are left to the log, since they name its address. */
  void refuse() {
    result.completeExceptionally(
        new StoreUnavailableException(
            "the store refuses the change, perhaps because it is full; nothing was changed, and the controller's log has the reason",
            true));
  }
}
