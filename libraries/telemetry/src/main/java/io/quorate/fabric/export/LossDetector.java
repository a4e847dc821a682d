package io.quorate.fabric.export;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Finds gaps in 32-bit sequence numbers, across wrap-around, reordering and restarts. */
final class LossDetector {
  private static final int GAPS_MAX = 64;

  /** A message further behind than this many, and in no gap, means that the sender restarted. */
  private static final long DUPLICATE_WINDOW = 64;

  /** So does a larger step forward. */
  private static final int STEP_MAX = 1 << 24;

  /** Start and end of the latest gaps, in unwrapped numbers. */
  private final NavigableMap<Long, Long> gaps = new TreeMap<>();

  private boolean started;
  private long next;

  /**
   * Notes {@code count} numbers from {@code sequence} on.
   *
   * @param heldBack the receiver delayed the message, so it cannot mean a restart
   * @return the change in the number lost; negative if a gap was filled
   */
  long received(int sequence, int count, boolean heldBack) {
    int step = sequence - (int) next;
    long first = next + step;
    Map.Entry<Long, Long> gap = step < 0 ? gaps.floorEntry(first) : null;
    if (gap != null && first < gap.getValue()) {
      long end = Math.min(first + count, gap.getValue());
      gaps.remove(gap.getKey());
      addGap(gap.getKey(), first);
      addGap(end, gap.getValue());
      return first - end;
    }
    if (!started || step > STEP_MAX || (!heldBack && step < -DUPLICATE_WINDOW * count)) {
      started = true;
      gaps.clear();
      next = first + count;
      return 0;
    }
    addGap(next, first);
    next = Math.max(next, first + count);
    return Math.max(0, step);
  }

  private void addGap(long from, long to) {
    if (from < to) {
      gaps.put(from, to);
    }
    if (gaps.size() > GAPS_MAX) {
      gaps.pollFirstEntry();
    }
  }
}
