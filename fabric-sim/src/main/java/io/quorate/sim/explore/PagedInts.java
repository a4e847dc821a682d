package io.quorate.sim.explore;

import java.util.Arrays;

/** A list of numbers that grows by pages, so that it never needs twice its memory. */
final class PagedInts {
  private static final int PAGE_BITS = 12;
  private static final int PAGE_MASK = (1 << PAGE_BITS) - 1;

  private int[][] pages = new int[1][];
  private int size;

  int size() {
    return size;
  }

  int get(int index) {
    return pages[index >>> PAGE_BITS][index & PAGE_MASK];
  }

  void set(int index, int value) {
    pages[index >>> PAGE_BITS][index & PAGE_MASK] = value;
  }

  void add(int value) {
    if ((size & PAGE_MASK) == 0) {
      int page = size >>> PAGE_BITS;
      if (page == pages.length) {
        pages = Arrays.copyOf(pages, 2 * page);
      }
      pages[page] = new int[PAGE_MASK + 1];
    }
    set(size++, value);
  }

  long bytes() {
    return (long) Integer.BYTES * size;
  }
}
