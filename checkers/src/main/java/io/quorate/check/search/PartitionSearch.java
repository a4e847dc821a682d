package io.quorate.check.search;

import io.quorate.check.history.History;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Order;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs one partition's search in increments and keeps its result. Not thread-safe. */
final class PartitionSearch<S> {
  private final History history;
  private final Function<Reservation, DepthFirst<S>> start;
  private final Reservation memory;
  private @Nullable DepthFirst<S> search;
  private DepthFirst.Status status = DepthFirst.Status.RUNNING;
  private long configurations;
  private long heldBefore;
  private long peak;
  private @Nullable Order order;
  private @Nullable DeadEnd deadEnd;

  PartitionSearch(
      History history, SharedBudget shared, Function<Reservation, DepthFirst<S>> start) {
    this.history = history;
    this.start = start;
    this.memory = new Reservation(shared);
  }

  void run(long quota) {
    heldBefore = memory.takenBytes();
    DepthFirst<S> running = search == null ? start.apply(memory) : search;
    long before = running.configurations();
    status = running.run(quota);
    configurations = running.configurations() - before;
    peak = memory.resetPeakBytes();
    if (status == DepthFirst.Status.RUNNING) {
      search = running;
      return;
    }
    if (status == DepthFirst.Status.FOUND) {
      order = running.order(history);
    } else {
      deadEnd = running.deadEnd(history);
    }
    memory.release();
    search = null;
  }

  void cancel() {
    memory.cancel();
  }

  DepthFirst.Status status() {
    return status;
  }

  long configurations() {
    return configurations;
  }

  long heldBefore() {
    return heldBefore;
  }

  /** The peak memory of the last increment, in bytes. */
  long peak() {
    return peak;
  }

  long held() {
    return memory.takenBytes();
  }

  Order order() {
    return Objects.requireNonNull(order, "no order was found");
  }

  DeadEnd deadEnd() {
    return Objects.requireNonNull(deadEnd, "the search did not finish");
  }
}
