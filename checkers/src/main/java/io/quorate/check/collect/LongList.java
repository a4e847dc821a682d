package io.quorate.check.collect;

import java.util.Arrays;

/** A growable list of longs. */
public final class LongList {
  private long[] cells;
  private int size;

  public LongList() {
    this(64);
  }

  public LongList(int capacity) {
    this.cells = new long[Math.max(16, capacity)];
  }

  public void add(long cell) {
    if (size == cells.length) {
      cells = Arrays.copyOf(cells, size + (size >> 1));
    }
    cells[size++] = cell;
  }

  public void set(int row, long cell) {
    cells[row] = cell;
  }

  public long get(int row) {
    return cells[row];
  }

  public int size() {
    return size;
  }

  /** A copy or, if the list is given up, its own array, which may be longer. */
  public long[] array(boolean isGivenUp) {
    return isGivenUp ? cells : toArray();
  }

  public long[] toArray() {
    return Arrays.copyOf(cells, size);
  }
}
