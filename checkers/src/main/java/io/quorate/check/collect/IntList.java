package io.quorate.check.collect;

import java.util.Arrays;

/** A growable list of ints. */
public final class IntList {
  private int[] cells;
  private int size;

  public IntList() {
    this(64);
  }

  public IntList(int capacity) {
    this.cells = new int[Math.max(16, capacity)];
  }

  public void add(int cell) {
    if (size == cells.length) {
      cells = Arrays.copyOf(cells, size + (size >> 1));
    }
    cells[size++] = cell;
  }

  public int get(int row) {
    return cells[row];
  }

  public void set(int row, int cell) {
    cells[row] = cell;
  }

  public int size() {
    return size;
  }

  public int[] toArray() {
    return Arrays.copyOf(cells, size);
  }

  /** A copy or, if the list is given up, its own array, which may be longer. */
  public int[] array(boolean isGivenUp) {
    return isGivenUp ? cells : toArray();
  }

  public void sortFrom(int row) {
    Arrays.sort(cells, row, size);
  }

  public boolean contentEquals(int[] other) {
    return Arrays.equals(cells, 0, size, other, 0, other.length);
  }
}
