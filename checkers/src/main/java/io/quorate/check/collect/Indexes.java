package io.quorate.check.collect;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/** Sorts and groups the indexes from 0 to {@code size - 1} without boxing. */
public final class Indexes {
  private static final int MOVES_PER_VALUE = 16;

  private Indexes() {}

  /** Returns the indexes that pass the filter, sorted by key and then by index. */
  public static int[] sorted(int size, IntPredicate filter, IntUnaryOperator key) {
    long[] packed = new long[size];
    int count = 0;
    for (int i = 0; i < size; i++) {
      if (filter.test(i)) {
        packed[count++] = (long) key.applyAsInt(i) << Integer.SIZE | i;
      }
    }
    Arrays.sort(packed, 0, count);
    int[] sorted = new int[count];
    for (int i = 0; i < count; i++) {
      sorted[i] = (int) packed[i];
    }
    return sorted;
  }

  /**
   * Sorts the first values. Those of a history are mostly near their places, and then insertion is
   * faster than the JDK's sort, and far faster to compile.
   */
  public static void sortNearlySorted(long[] values, int count) {
    long movesLeft = (long) MOVES_PER_VALUE * count;
    for (int i = 1; i < count && movesLeft >= 0; i++) {
      long value = values[i];
      int at = i;
      for (; at > 0 && values[at - 1] > value; at--) {
        values[at] = values[at - 1];
      }
      values[at] = value;
      movesLeft -= i - at;
    }
    if (movesLeft < 0) {
      Arrays.sort(values, 0, count);
    }
  }

  /** Returns all indexes, sorted by their entry in {@code keys}. */
  public static int[] sorted(int size, int[] keys) {
    return sorted(size, _ -> true, i -> keys[i]);
  }

  /** Returns the indexes of each group in ascending order, skipping those of a negative group. */
  public static int[][] grouped(int size, int groups, IntUnaryOperator groupOf) {
    int[] sizes = sizes(size, groups, groupOf);
    int[][] members = new int[groups][];
    Arrays.setAll(members, group -> new int[sizes[group]]);
    fill(members, sizes, size, groupOf);
    return members;
  }

  private static int[] sizes(int size, int groups, IntUnaryOperator groupOf) {
    int[] sizes = new int[groups];
    for (int i = 0; i < size; i++) {
      int group = groupOf.applyAsInt(i);
      if (group >= 0) {
        sizes[group]++;
      }
    }
    return sizes;
  }

  private static void fill(int[][] members, int[] sizes, int size, IntUnaryOperator groupOf) {
    for (int i = size - 1; i >= 0; i--) {
      int group = groupOf.applyAsInt(i);
      if (group >= 0) {
        members[group][--sizes[group]] = i;
      }
    }
  }

  /** Returns the values at the given indexes. */
  public static int[] select(int[] values, int[] indexes) {
    int[] selected = new int[indexes.length];
    for (int i = 0; i < selected.length; i++) {
      selected[i] = values[indexes[i]];
    }
    return selected;
  }
}
