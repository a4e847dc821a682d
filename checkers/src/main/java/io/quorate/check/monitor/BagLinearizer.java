package io.quorate.check.monitor;

import io.quorate.check.collect.Indexes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Linearizes a bag. Values are independent, so the only constraint is that each empty take needs a
 * gap in which no value is certainly present. Any such gap works: a value whose put or take
 * returned before the gap goes entirely before it, and all others go after it.
 */
final class BagLinearizer implements ContainerMonitor.Linearizer {
  private static final int EMPTY = 0;
  private static final int PUT = 1;
  private static final int TAKE = 2;
  private static final int SORT_BITS = 30;

  @Override
  public int @Nullable [] linearize(Lifetimes lifetimes) {
    Gaps free = new Gaps(lifetimes.lastGap());
    free.coverAll(lifetimes);
    BitTree chosen = new BitTree(lifetimes.lastGap());
    long[] events = new long[2 * lifetimes.count + lifetimes.empties.length];
    int count = 0;
    for (int op : lifetimes.empties) {
      int gap = free.freeDuring(lifetimes.slice, op);
      if (gap == Lifetimes.NONE) {
        return null;
      }
      chosen.add(gap);
      events[count++] = event(2 * gap, EMPTY, op);
    }
    for (int value = 0; value < lifetimes.count; value++) {
      lifetimes.slice.meter.step();
      int before = chosen.upTo(lifetimes.gapBefore(lifetimes.putTo[value]));
      int earliest = before == Lifetimes.NONE ? 0 : 2 * before;
      int put = Math.max(lifetimes.putFrom[value], earliest);
      events[count++] = event(put, PUT, lifetimes.put[value]);
      if (lifetimes.take[value] != Lifetimes.NONE) {
        int taken = Math.max(lifetimes.takeFrom[value], earliest);
        events[count++] = event(taken, TAKE, lifetimes.take[value]);
      }
    }
    return operations(events, count);
  }

  /** Packs an event into a sort key: by time, then by kind. */
  private static long event(int time, int sort, int op) {
    return (long) time << 32 | (long) sort << SORT_BITS | op;
  }

  private static int[] operations(long[] events, int count) {
    Arrays.sort(events, 0, count);
    int[] operations = new int[count];
    for (int i = 0; i < count; i++) {
      operations[i] = (int) events[i] & ((1 << SORT_BITS) - 1);
    }
    return operations;
  }

  /** Allows duplicates if there is no empty take: the earliest return gets the earliest put. */
  static MonitorResult linearizeWithDuplicates(Slice slice) {
    int[] putsFrom = new int[slice.values + 1];
    int[] puts = grouped(slice, putsFrom);
    int[] used = new int[slice.values];
    boolean[] placed = new boolean[slice.size()];
    long[] events = new long[2 * slice.size()];
    int count = 0;
    for (int take : takesByReturn(slice)) {
      int value = slice.value(take);
      int at = putsFrom[value] + used[value]++;
      if (at >= putsFrom[value + 1] || slice.invoked(puts[at]) > slice.returned(take)) {
        return MonitorResult.IMPOSSIBLE;
      }
      placed[puts[at]] = true;
      int time = Math.max(slice.invoked(take), slice.invoked(puts[at]));
      events[count++] = event(time, TAKE, take);
    }
    for (int op : puts) {
      if (placed[op] || slice.required(op)) {
        events[count++] = event(slice.invoked(op), PUT, op);
      }
    }
    return new MonitorResult.Ordered(operations(events, count));
  }

  private static int[] grouped(Slice slice, int[] from) {
    for (int op = 0; op < slice.size(); op++) {
      if (slice.type(op) == MoveTable.Type.PUT) {
        from[slice.value(op) + 1]++;
      }
    }
    for (int value = 0; value < slice.values; value++) {
      from[value + 1] += from[value];
    }
    int[] puts = new int[from[slice.values]];
    int[] at = from.clone();
    for (int op = 0; op < slice.size(); op++) {
      if (slice.type(op) == MoveTable.Type.PUT) {
        puts[at[slice.value(op)]++] = op;
      }
    }
    return puts;
  }

  private static int[] takesByReturn(Slice slice) {
    return Indexes.sorted(
        slice.size(),
        op -> slice.type(op) == MoveTable.Type.TAKE && slice.required(op),
        slice::returned);
  }
}
