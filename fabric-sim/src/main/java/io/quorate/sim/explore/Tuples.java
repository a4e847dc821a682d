package io.quorate.sim.explore;

/** Numbers arrays of integers from 0, in the order in which they are first seen. */
final class Tuples {
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private final PagedInts contents = new PagedInts();
  private final PagedInts ends = new PagedInts();
  private final int width;

  /** Open addressing. An entry has a tuple's hash in its upper half, and its number plus 1. */
  private long[] table = new long[16];

  private int size;

  /** For arrays of any length. */
  Tuples() {
    this(0);
  }

  /** For arrays of one length, which saves memory and a read of it. */
  Tuples(int width) {
    this.width = width;
  }

  int size() {
    return size;
  }

  private int start(int number) {
    if (width > 0) {
      return number * width;
    }
    return number == 0 ? 0 : ends.get(number - 1);
  }

  /** The tuple's number, which is the former {@link #size} if it is new. The array is not kept. */
  int number(int... tuple) {
    int hash = hash(tuple);
    int mask = table.length - 1;
    int at = hash & mask;
    for (long entry = table[at]; entry != 0; at = (at + 1) & mask, entry = table[at]) {
      if ((int) (entry >>> Integer.SIZE) == hash && matches((int) entry - 1, tuple)) {
        return (int) entry - 1;
      }
    }
    for (int each : tuple) {
      contents.add(each);
    }
    if (width == 0) {
      ends.add(contents.size());
    }
    size++;
    table[at] = ((long) hash << Integer.SIZE) | size();
    if (size() > table.length / 4 * 3) {
      grow();
    }
    return size() - 1;
  }

  int[] get(int number) {
    int start = start(number);
    int[] tuple = new int[start(number + 1) - start];
    for (int i = 0; i < tuple.length; i++) {
      tuple[i] = contents.get(start + i);
    }
    return tuple;
  }

  /** Includes the table's successor, once that is about to be needed. */
  long bytes() {
    long entries = size > 0.74 * table.length ? 3L * table.length : table.length;
    return contents.bytes() + ends.bytes() + Long.BYTES * entries;
  }

  private static int hash(int[] tuple) {
    long hash = tuple.length;
    for (int each : tuple) {
      hash = (Long.rotateLeft(hash, 23) + each) * GOLDEN_RATIO;
    }
    return (int) (hash >>> Integer.SIZE);
  }

  private boolean matches(int number, int[] tuple) {
    int start = start(number);
    boolean isEqual = start(number + 1) - start == tuple.length;
    for (int i = 0; isEqual && i < tuple.length; i++) {
      isEqual = contents.get(start + i) == tuple[i];
    }
    return isEqual;
  }

  private void grow() {
    long[] old = table;
    table = new long[2 * old.length];
    int mask = table.length - 1;
    for (long entry : old) {
      if (entry != 0) {
        int at = (int) (entry >>> Integer.SIZE) & mask;
        while (table[at] != 0) {
          at = (at + 1) & mask;
        }
        table[at] = entry;
      }
    }
  }
}
