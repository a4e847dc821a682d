package io.quorate.check.search;

import java.util.Arrays;

/** The best path so far, by rank and then length. It is copied incrementally on backtracking. */
final class LongestPrefix {
  private int rank = -1;
  private int placed = -1;
  private int state;
  private int size;
  private int[] path = new int[16];
  private boolean stale;

  /** The length of the prefix that the copy shares with the current path. */
  private int common;

  void reach(SearchState position) {
    boolean further =
        position.rank() > rank || (position.rank() == rank && position.placed() > placed);
    if (further) {
      rank = position.rank();
      placed = position.placed();
      state = position.state();
      size = position.pathSize();
      stale = true;
    }
  }

  /** Must be called before backtracking to {@code pathSize}. */
  void backtrack(SearchState position, int pathSize) {
    keep(position);
    common = Math.min(common, pathSize);
  }

  void keep(SearchState position) {
    if (stale) {
      if (path.length < size) {
        path = Arrays.copyOf(path, Math.max(size, 2 * path.length));
      }
      System.arraycopy(position.path(), common, path, common, size - common);
      common = size;
      stale = false;
    }
  }

  int rank() {
    return rank;
  }

  int state() {
    return state;
  }

  /** Valid only after {@link #keep}. */
  int[] path() {
    return Arrays.copyOf(path, size);
  }
}
