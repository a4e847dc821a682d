package io.quorate.paxos.consensus;

import io.quorate.paxos.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A delivered range and the chosen values before it, for members that lag. A range fills most of a
 * window, so the next few slots displace all these values from {@link Decisions}.
 */
final class BeforeRange {

  private final long rangeSlot;
  private final long rangeEnd;

  /** From the range backwards. */
  private final List<Value> values = new ArrayList<>();

  BeforeRange(Decisions decisions, long rangeSlot, Value range) {
    this.rangeSlot = rangeSlot;
    this.rangeEnd = rangeSlot + range.slots();
    for (Value each = range; each != null; each = decisions.chosen(rangeSlot - values.size())) {
      values.add(each);
    }
  }

  long rangeSlot() {
    return rangeSlot;
  }

  /** The first slot after the range. */
  long rangeEnd() {
    return rangeEnd;
  }

  @Nullable Value chosen(long slot) {
    long back = rangeSlot - slot;
    return back >= 0 && back < values.size() ? values.get((int) back) : null;
  }
}
