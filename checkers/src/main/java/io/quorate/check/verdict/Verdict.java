package io.quorate.check.verdict;

import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The result of a linearizability check: valid, invalid or unknown. */
public sealed interface Verdict {

  /** The history is linearizable. There is one order per partition, by first appearance. */
  record Valid(List<Order> orders, Effort effort) implements Verdict {}

  /**
   * The history is not linearizable. In the first partition found to fail, no order gets past the
   * return of the first operation in {@link DeadEnd#stuck}.
   */
  record Invalid(DeadEnd deadEnd, Effort effort) implements Verdict {

    /** As {@link #explanation()}; {@code clients} gives the name of a process. */
    public String explanation(IntFunction<String> clients) {
      return new Explanation(clients).of(this);
    }
  }

  /** No decision. {@code furthest} is the progress in an undecided partition, if there was any. */
  record Unknown(Exhaustion why, @Nullable DeadEnd furthest, Effort effort) implements Verdict {}

  Effort effort();

  /** Describes the verdict in several lines, without a trailing newline. */
  default String explanation() {
    return new Explanation(process -> "process " + process).of(this);
  }
}
