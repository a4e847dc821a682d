package io.quorate.check.monitor;

import io.quorate.check.collect.Indexes;
import io.quorate.check.collect.IntList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Linearizes a FIFO queue. A value must precede another if its put or its take precedes the other's
 * in real time. An order exists unless two values must each precede the other (Henzinger, Sezgin
 * and Vafeiadis, "Aspect-oriented linearizability proofs", 2013). One pass finds it: the next value
 * is the one whose put or whose take returns first.
 *
 * <p>An empty take acts as a value put and taken in any gap where none is certainly present.
 */
final class QueueLinearizer implements ContainerMonitor.Linearizer {
  @Override
  public int @Nullable [] linearize(Lifetimes lifetimes) {
    Queue queue = new Queue(lifetimes);
    return queue.placeEmpties() && queue.line() ? queue.order() : null;
  }

  /**
   * A leftover value must be gone before any later value's take returns. The earliest deadlines get
   * the earliest crashed takes, which is optimal unless there are empty takes.
   */
  @Override
  public boolean assign(Lifetimes lifetimes) {
    int[] byPut = lifetimes.sortedBy(lifetimes.putFrom);
    int[] firstTakenAfter = new int[lifetimes.count + 1];
    firstTakenAfter[lifetimes.count] = Lifetimes.NEVER;
    for (int i = lifetimes.count - 1; i >= 0; i--) {
      firstTakenAfter[i] = Math.min(firstTakenAfter[i + 1], lifetimes.takeTo[byPut[i]]);
    }
    long[] needs = new long[lifetimes.count];
    int count = 0;
    for (int value = 0; value < lifetimes.count; value++) {
      if (lifetimes.isLeftover(value)) {
        int limit = firstTakenAfter[firstPutAfter(lifetimes, byPut, lifetimes.putTo[value])];
        if (lifetimes.takeFrom[value] > limit) {
          needs[count++] = (long) limit << 32 | value;
        }
      }
    }
    Arrays.sort(needs, 0, count);
    for (int i = 0; i < Math.min(count, lifetimes.unknownTakes.length); i++) {
      lifetimes.assign((int) needs[i], lifetimes.unknownTakes[i]);
    }
    return lifetimes.empties.length == 0;
  }

  private static int firstPutAfter(Lifetimes lifetimes, int[] byPut, int time) {
    int low = 0;
    int high = byPut.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (lifetimes.putFrom[byPut[middle]] > time) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** The arrays hold the values first, then the empty takes. */
  private static final class Queue {
    private final Lifetimes lifetimes;
    private final int size;
    private final int[] putFrom;
    private final int[] putTo;
    private final int[] takeFrom;
    private final int[] takeTo;
    private final int[] line;

    Queue(Lifetimes lifetimes) {
      this.lifetimes = lifetimes;
      this.size = lifetimes.count + lifetimes.empties.length;
      this.putFrom = Arrays.copyOf(lifetimes.putFrom, size);
      this.putTo = Arrays.copyOf(lifetimes.putTo, size);
      this.takeFrom = Arrays.copyOf(lifetimes.takeFrom, size);
      this.takeTo = Arrays.copyOf(lifetimes.takeTo, size);
      this.line = new int[size];
    }

    boolean placeEmpties() {
      if (lifetimes.empties.length == 0) {
        return true;
      }
      Gaps gaps = new Gaps(lifetimes.lastGap());
      gaps.coverAll(lifetimes);
      for (int i = 0; i < lifetimes.empties.length; i++) {
        int gap = gaps.freeDuring(lifetimes.slice, lifetimes.empties[i]);
        if (gap == Lifetimes.NONE) {
          return false;
        }
        int value = lifetimes.count + i;
        putFrom[value] = 2 * gap;
        putTo[value] = 2 * gap;
        takeFrom[value] = 2 * gap;
        takeTo[value] = 2 * gap;
      }
      return true;
    }

    boolean line() {
      int[] byPut = Indexes.sorted(size, putTo);
      int[] byTake = Indexes.sorted(size, takeTo);
      boolean[] inLine = new boolean[size];
      int firstPut = 0;
      int firstTake = 0;
      for (int place = 0; place < size; place++) {
        lifetimes.slice.meter.step();
        while (inLine[byPut[firstPut]]) {
          firstPut++;
        }
        while (inLine[byTake[firstTake]]) {
          firstTake++;
        }
        int next = next(byPut[firstPut], byTake[firstTake]);
        if (next == Lifetimes.NONE) {
          return false;
        }
        line[place] = next;
        inLine[next] = true;
      }
      return true;
    }

    private int next(int putFirst, int takenFirst) {
      if (takeTo[takenFirst] >= takeFrom[putFirst]) {
        return putFirst;
      }
      if (putTo[putFirst] >= putFrom[takenFirst]) {
        return takenFirst;
      }
      lifetimes.blame(putFirst, takenFirst);
      return Lifetimes.NONE;
    }

    /** Each put as early as those before it allow, and each take likewise. */
    int[] order() {
      IntList order = new IntList(lifetimes.slice.size());
      int put = 0;
      int taken = 0;
      int putAt = 0;
      int takenAt = 0;
      while (put < size || taken < size) {
        int nextPut = put < size ? Math.max(putAt, putFrom[line[put]]) : Lifetimes.NEVER;
        int nextTake = taken < put ? Math.max(takenAt, takeFrom[line[taken]]) : Lifetimes.NEVER;
        if (put < size && (taken == put || nextPut <= nextTake)) {
          putAt = nextPut;
          addPut(order, line[put++]);
        } else {
          takenAt = nextTake;
          addTake(order, line[taken++], takenAt);
        }
      }
      return order.toArray();
    }

    private void addPut(IntList order, int value) {
      order.add(
          value < lifetimes.count
              ? lifetimes.put[value]
              : lifetimes.empties[value - lifetimes.count]);
    }

    private void addTake(IntList order, int value, int at) {
      if (value < lifetimes.count
          && at != Lifetimes.NEVER
          && lifetimes.take[value] != Lifetimes.NONE) {
        order.add(lifetimes.take[value]);
      }
    }
  }
}
