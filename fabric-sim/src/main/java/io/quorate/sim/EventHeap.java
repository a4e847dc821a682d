package io.quorate.sim;

import java.util.Arrays;

/** A four-ary min-heap of pairs (time, order) in one primitive array. */
final class EventHeap {

  /** At 2i the time in ns, at 2i+1 the order. */
  private long[] heap = new long[256];

  private int size;

  /** The earliest time, or {@link Long#MAX_VALUE} if the heap is empty. */
  long firstNs() {
    return size == 0 ? Long.MAX_VALUE : heap[0];
  }

  long firstOrder() {
    return size == 0 ? Long.MAX_VALUE : heap[1];
  }

  void add(long timeNs, long order) {
    if (2 * size == heap.length) {
      heap = Arrays.copyOf(heap, 2 * heap.length);
    }
    siftUp(size++, timeNs, order);
  }

  void removeFirst() {
    size--;
    siftDown(heap[2 * size], heap[2 * size + 1], size);
  }

  private void siftUp(int from, long timeNs, long order) {
    long[] h = heap;
    int i = from;
    while (i > 0) {
      int parent = (i - 1) >> 2;
      long parentTimeNs = h[2 * parent];
      if (timeNs > parentTimeNs || (timeNs == parentTimeNs && order > h[2 * parent + 1])) {
        break;
      }
      h[2 * i] = parentTimeNs;
      h[2 * i + 1] = h[2 * parent + 1];
      i = parent;
    }
    h[2 * i] = timeNs;
    h[2 * i + 1] = order;
  }

  /** Puts the pair into the hole at the root of a heap of {@code count} pairs. */
  private void siftDown(long timeNs, long order, int count) {
    long[] h = heap;
    int i = 0;
    while (4 * i + 1 < count) {
      int child = 4 * i + 1;
      int least = child + 4 <= count ? leastOfFour(h, child) : leastOf(h, child, count);
      long leastTimeNs = h[2 * least];
      long leastOrder = h[2 * least + 1];
      if (timeNs < leastTimeNs || (timeNs == leastTimeNs && order < leastOrder)) {
        break;
      }
      h[2 * i] = leastTimeNs;
      h[2 * i + 1] = leastOrder;
      i = least;
    }
    h[2 * i] = timeNs;
    h[2 * i + 1] = order;
  }

  private static int leastOfFour(long[] h, int first) {
    int a = first + before(h, first + 1, first);
    int b = first + 2 + before(h, first + 3, first + 2);
    return a + (b - a) * before(h, b, a);
  }

  private static int leastOf(long[] h, int first, int end) {
    int least = first;
    for (int i = first + 1; i < end; i++) {
      least += (i - least) * before(h, i, least);
    }
    return least;
  }

  /**
   * 1 if pair i comes before pair j, otherwise 0. Computed rather than branched on: which of two
   * children is earlier is the toss of a coin, which no processor can predict.
   */
  private static int before(long[] h, int i, int j) {
    long lead = h[2 * i] - h[2 * j]; // Cannot overflow: times are not negative.
    return lead == 0 ? (h[2 * i + 1] < h[2 * j + 1] ? 1 : 0) : (int) (lead >>> 63);
  }
}
