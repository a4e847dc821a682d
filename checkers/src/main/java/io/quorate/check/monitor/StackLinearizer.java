package io.quorate.check.monitor;

import io.quorate.check.collect.IntList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Linearizes a stack (Lee and Mathur, "Efficient decrease-and-conquer linearizability monitoring",
 * 2024).
 *
 * <p>A value that is never certainly present is pushed and popped in one gap. The stack can be
 * assumed empty in every gap where no value is certainly present. Between two such gaps, some value
 * must stay at the bottom, with its push first and its pop last. If none can, there is no order;
 * otherwise remove it and recurse. Intervals only shrink, so each value is found just twice and the
 * total time is O(n log n).
 */
final class StackLinearizer implements ContainerMonitor.Linearizer {
  @Override
  public int @Nullable [] linearize(Lifetimes lifetimes) {
    Nesting nesting = new Nesting(lifetimes);
    return nesting.placeEmpties() && nesting.nest() ? nesting.order() : null;
  }

  private static final class Nesting {
    private static final int NONE = Lifetimes.NONE;

    /** The order within one gap: pops, empty pops, pushes. */
    private static final int POP = 0;

    private static final int IN_BETWEEN = 1;
    private static final int PUSH = 2;
    private static final int SORTS = 3;

    private final Lifetimes lifetimes;

    /** The values that are certainly present at some time, sorted by when that starts. */
    private final int[] present;

    private final int[] presentFrom;

    /** The number of values certainly present in each gap. */
    private final MinTree inside;

    /** Push invocation times and negated pop return times of the values not yet found. */
    private final MinTree pushes;

    private final MinTree pops;
    private final boolean[] pushesFirst;
    private final boolean[] popsLast;
    private final int[] emptyAt;

    /** Pushes and pops, and when they happen; times do not descend. */
    private final IntList events = new IntList(64);

    private final IntList times = new IntList(64);

    /** The values that enclose the current interval, innermost last. */
    private final int[] around;

    private int aroundCount;

    /** The recursion stack: each interval's next gap, end and number of enclosing values. */
    private final int[] resumeAt;

    private final int[] ends;
    private final int[] aroundBefore;
    private int depth;

    Nesting(Lifetimes lifetimes) {
      this.lifetimes = lifetimes;
      this.present = present();
      int count = present.length;
      this.presentFrom = new int[count];
      this.inside = new MinTree(lifetimes.lastGap() + 1);
      int[] begins = new int[count];
      int[] negativeEnds = new int[count];
      for (int i = 0; i < count; i++) {
        int value = present[i];
        presentFrom[i] = Lifetimes.gapAfter(lifetimes.putTo[value]);
        begins[i] = lifetimes.putFrom[value];
        negativeEnds[i] = -lifetimes.takeTo[value];
        change(value, 1);
      }
      this.pushes = new MinTree(begins);
      this.pops = new MinTree(negativeEnds);
      this.pushesFirst = new boolean[count];
      this.popsLast = new boolean[count];
      this.emptyAt = new int[lifetimes.empties.length];
      this.around = new int[count];
      this.resumeAt = new int[count + 1];
      this.ends = new int[count + 1];
      this.aroundBefore = new int[count + 1];
    }

    private int[] present() {
      int[] byPush = lifetimes.sortedBy(lifetimes.putTo);
      int count = 0;
      for (int value : byPush) {
        if (lifetimes.isEverPresent(value)) {
          byPush[count++] = value;
        }
      }
      return Arrays.copyOf(byPush, count);
    }

    private void change(int value, int more) {
      int from = Lifetimes.gapAfter(lifetimes.putTo[value]);
      inside.add(from, lifetimes.gapBefore(lifetimes.takeFrom[value]), more);
    }

    boolean placeEmpties() {
      for (int i = 0; i < emptyAt.length; i++) {
        int op = lifetimes.empties[i];
        int from = lifetimes.slice.invoked(op) + 1;
        emptyAt[i] = inside.firstBelow(from, lifetimes.slice.returned(op), 1);
        if (emptyAt[i] == NONE) {
          return false;
        }
      }
      return true;
    }

    boolean nest() {
      enter(0, lifetimes.lastGap());

      while (depth > 0) {
        lifetimes.slice.meter.step();
        int from = firstCovered(resumeAt[depth - 1], ends[depth - 1]);
        if (from > ends[depth - 1]) {
          leave();
          continue;
        }
        int free = inside.firstBelow(from, ends[depth - 1], 1);
        int to = free == NONE ? ends[depth - 1] : free - 1;
        resumeAt[depth - 1] = to + 1;
        int before = aroundCount;
        if (!enclose(from, to)) {
          return false;
        }
        enter(from, to);
        aroundBefore[depth - 1] = before;
      }
      return true;
    }

    private int firstCovered(int from, int to) {
      int gap = from;
      while (gap <= to && inside.firstBelow(gap, gap, 1) == gap) {
        gap = nextPresentFrom(gap + 1);
      }
      return gap;
    }

    /** Returns the next gap in which a value becomes certainly present. */
    private int nextPresentFrom(int gap) {
      int at = firstPresent(gap);
      return at < present.length ? presentFrom[at] : Integer.MAX_VALUE;
    }

    private int firstPresent(int gap) {
      int at = Arrays.binarySearch(presentFrom, gap);
      return at >= 0 ? at : -1 - at;
    }

    private void enter(int from, int to) {
      resumeAt[depth] = from;
      ends[depth] = to;
      aroundBefore[depth] = aroundCount;
      depth++;
    }

    private void leave() {
      depth--;
      while (aroundCount > aroundBefore[depth]) {
        int value = around[--aroundCount];
        if (ends[depth] < lifetimes.lastGap() && lifetimes.take[value] != NONE) {
          emit(value, POP, ends[depth] + 1);
        }
      }
    }

    /** Removes all values that can be the interval's bottom; returns whether there were any. */
    private boolean enclose(int from, int to) {
      int before = aroundCount;
      int first = firstPresent(from);
      int last = firstPresent(to + 1) - 1;
      int firstPush = 2 * from - 1;
      int lastPop = to == lifetimes.lastGap() ? Lifetimes.NEVER - 1 : 2 * to + 1;
      for (int i = pushes.firstBelow(first, last, firstPush);
          i != NONE;
          i = pushes.firstBelow(first, last, firstPush)) {
        pushes.set(i, Integer.MAX_VALUE);
        pushesFirst[i] = true;
        encloseIfPossible(i, from);
      }
      for (int i = pops.firstBelow(first, last, -lastPop);
          i != NONE;
          i = pops.firstBelow(first, last, -lastPop)) {
        pops.set(i, Integer.MAX_VALUE);
        popsLast[i] = true;
        encloseIfPossible(i, from);
      }
      if (aroundCount == before) {
        blame(first, last);
      }
      return aroundCount > before;
    }

    private void blame(int first, int last) {
      int[] rest = new int[last - first + 1];
      int count = 0;
      for (int i = first; i <= last; i++) {
        if (!pushesFirst[i] || !popsLast[i]) {
          rest[count++] = present[i];
        }
      }
      lifetimes.blame(Arrays.copyOf(rest, count));
    }

    private void encloseIfPossible(int i, int from) {
      if (pushesFirst[i] && popsLast[i]) {
        int value = present[i];
        change(value, -1);
        around[aroundCount++] = value;
        emit(value, PUSH, from - 1);
      }
    }

    private void emit(int value, int what, int gap) {
      events.add(what == PUSH ? lifetimes.put[value] : lifetimes.take[value]);
      times.add(SORTS * gap + what);
    }

    /** Merges the nested pushes and pops with empty pops and momentary values. */
    int[] order() {
      long[] others = others();
      IntList order = new IntList(lifetimes.slice.size());
      int at = 0;
      for (int i = 0; i < events.size(); i++) {
        for (; at < others.length && (int) (others[at] >>> 32) < times.get(i); at++) {
          addOther(order, (int) others[at]);
        }
        order.add(events.get(i));
      }
      for (; at < others.length; at++) {
        addOther(order, (int) others[at]);
      }
      return order.toArray();
    }

    private long[] others() {
      long[] others = new long[lifetimes.count - present.length + emptyAt.length];
      int count = 0;
      for (int value = 0; value < lifetimes.count; value++) {
        if (!lifetimes.isEverPresent(value)) {
          others[count++] = other(Lifetimes.gapAfter(lifetimes.takeFrom[value]), value);
        }
      }
      for (int i = 0; i < emptyAt.length; i++) {
        others[count++] = other(emptyAt[i], lifetimes.count + i);
      }
      Arrays.sort(others);
      return others;
    }

    private static long other(int gap, int number) {
      return (long) (SORTS * gap + IN_BETWEEN) << 32 | number;
    }

    private void addOther(IntList order, int number) {
      if (number >= lifetimes.count) {
        order.add(lifetimes.empties[number - lifetimes.count]);
      } else if (lifetimes.take[number] != NONE) {
        order.add(lifetimes.put[number]);
        order.add(lifetimes.take[number]);
      }
    }
  }
}
