package io.quorate.check.monitor;

import io.quorate.check.collect.IntList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Linearizes a priority queue. Each take needs a gap in which no smaller value is certainly
 * present, and each empty take a gap in which no value is.
 *
 * <p>This is also sufficient. Choose gaps from the largest value down. If a put can end in its
 * take's gap, both happen there and affect nothing else. Otherwise the value must be gone by the
 * first gap after its put that was chosen for a larger value. If its own gap is later, it moves to
 * that gap, just before the larger value; no smaller value is certainly present there.
 */
final class PriorityLinearizer implements ContainerMonitor.Linearizer {
  @Override
  public int @Nullable [] linearize(Lifetimes lifetimes) {
    Schedule departures = new Schedule(lifetimes);
    return departures.findGaps() ? departures.order() : null;
  }

  private static final class Schedule {
    private static final int NONE = Lifetimes.NONE;

    private final Lifetimes lifetimes;
    private final int[] ascending;

    /** The gap of each value's take, followed by those of the empty takes. */
    private final int[] gap;

    private final BitTree chosen;

    /** A linked list of the takes in each gap. */
    private final int[] firstIn;

    private final int[] lastIn;
    private final int[] following;

    Schedule(Lifetimes lifetimes) {
      this.lifetimes = lifetimes;
      this.ascending = ascending(lifetimes);
      int entries = lifetimes.count + lifetimes.empties.length;
      this.gap = new int[entries];
      this.following = new int[entries];
      Arrays.fill(following, NONE);
      this.chosen = new BitTree(lifetimes.lastGap());
      this.firstIn = new int[lifetimes.lastGap() + 1];
      this.lastIn = new int[lifetimes.lastGap() + 1];
    }

    private static int[] ascending(Lifetimes lifetimes) {
      long[] numbers = new long[lifetimes.count];
      for (int value = 0; value < lifetimes.count; value++) {
        numbers[value] = number(lifetimes, value);
      }
      Arrays.sort(numbers);
      int[] ascending = new int[lifetimes.count];
      for (int value = 0; value < lifetimes.count; value++) {
        ascending[Arrays.binarySearch(numbers, number(lifetimes, value))] = value;
      }
      return ascending;
    }

    private static long number(Lifetimes lifetimes, int value) {
      if (lifetimes.slice.valueAt(lifetimes.valueOf(value)) instanceof Long number) {
        return number;
      }
      throw new IllegalStateException("a priority queue holds only whole numbers");
    }

    /** Returns whether every take has a suitable gap. */
    boolean findGaps() {
      Gaps free = new Gaps(lifetimes.lastGap());
      for (int i = 0; i < lifetimes.count; i++) {
        lifetimes.slice.meter.step();
        int value = ascending[i];
        gap[value] = lifetimes.takeFrom[value] == Lifetimes.NEVER ? NONE : gapOf(value, free);
        if (gap[value] == NONE && !lifetimes.isLeftover(value)) {
          return false;
        }
        if (gap[value] == NONE) {
          free.cover(Lifetimes.gapAfter(lifetimes.putTo[value]), lifetimes.lastGap());
        } else {
          free.coverLifetime(lifetimes, value);
        }
      }
      for (int i = 0; i < lifetimes.empties.length; i++) {
        int found = free.freeDuring(lifetimes.slice, lifetimes.empties[i]);
        if (found == NONE) {
          return false;
        }
        gap[lifetimes.count + i] = found;
      }
      return true;
    }

    private int gapOf(int value, Gaps free) {
      int found = free.freeFrom(Lifetimes.gapAfter(lifetimes.takeFrom[value]));
      return found <= lifetimes.gapBefore(lifetimes.takeTo[value]) ? found : NONE;
    }

    int[] order() {
      for (int i = 0; i < lifetimes.empties.length; i++) {
        append(gap[lifetimes.count + i], lifetimes.count + i);
      }
      long[] lonePuts = new long[lifetimes.count];
      int lone = 0;
      for (int i = lifetimes.count - 1; i >= 0; i--) {
        lifetimes.slice.meter.step();
        int value = ascending[i];
        if (gap[value] != NONE) {
          choose(value);
        }
        if (!isPutWhereTaken(value)) {
          lonePuts[lone++] = (long) lifetimes.putTo[value] << 32 | value;
        }
      }
      Arrays.sort(lonePuts, 0, lone);
      return merge(lonePuts, lone);
    }

    /** Moves a take forward to the first chosen gap after its put, if that is earlier. */
    private void choose(int value) {
      int behind = chosen.from(Lifetimes.gapAfter(lifetimes.putTo[value]));
      if (behind != NONE && gap[value] >= behind) {
        gap[value] = behind;
        following[value] = firstIn[behind];
        firstIn[behind] = value;
      } else {
        append(gap[value], value);
      }
    }

    private void append(int in, int entry) {
      if (chosen.contains(in)) {
        following[lastIn[in]] = entry;
      } else {
        chosen.add(in);
        firstIn[in] = entry;
      }
      lastIn[in] = entry;
    }

    private boolean isPutWhereTaken(int value) {
      return gap[value] != NONE && 2 * gap[value] < lifetimes.putTo[value];
    }

    /** Merges the takes in the chosen gaps with the puts that must happen earlier. */
    private int[] merge(long[] lonePuts, int lone) {
      IntList order = new IntList(lifetimes.slice.size());
      int at = 0;
      for (int in = chosen.from(0); in != NONE; in = chosen.from(in + 1)) {
        for (; at < lone && (int) (lonePuts[at] >>> 32) < 2 * in; at++) {
          order.add(lifetimes.put[(int) lonePuts[at]]);
        }
        for (int entry = firstIn[in]; entry != NONE; entry = following[entry]) {
          add(order, entry);
        }
      }
      for (; at < lone; at++) {
        order.add(lifetimes.put[(int) lonePuts[at]]);
      }
      return order.toArray();
    }

    private void add(IntList order, int entry) {
      if (entry >= lifetimes.count) {
        order.add(lifetimes.empties[entry - lifetimes.count]);
        return;
      }
      if (isPutWhereTaken(entry)) {
        order.add(lifetimes.put[entry]);
      }
      if (lifetimes.take[entry] != NONE) {
        order.add(lifetimes.take[entry]);
      }
    }
  }
}
