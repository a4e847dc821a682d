package io.quorate.store.service;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntToLongFunction;

/** A histogram whose buckets end at 1 ms, 2 ms, 4 ms and so on, as etcd's do. Thread-safe. */
final class Durations {

  static final int BOUNDS = 14;

  private final AtomicLongArray counts = new AtomicLongArray(BOUNDS + 1);
  private final LongAdder totalNs = new LongAdder();

  void add(long ns) {
    long wholeMs = Math.max(0, ns - 1) / 1_000_000;
    counts.incrementAndGet(Math.min(BOUNDS, Long.SIZE - Long.numberOfLeadingZeros(wholeMs)));
    totalNs.add(ns);
  }

  static String seconds(int bucket) {
    return Double.toString((1 << bucket) / 1000.0);
  }

  /** Appends it in Prometheus's text format. */
  void write(String name, String labels, StringBuilder out) {
    long[] within = new long[BOUNDS + 1];
    for (int i = 0; i <= BOUNDS; i++) {
      within[i] = counts.get(i) + (i == 0 ? 0 : within[i - 1]);
    }
    write(name, labels, i -> within[i], totalNs.sum() / 1e9, out);
  }

  /**
   * Appends a histogram that is kept elsewhere.
   *
   * @param labels separated by commas; may be empty
   * @param within how many are in a bucket or an earlier one; that of {@link #BOUNDS} has all
   */
  static void write(
      String name,
      String labels,
      IntToLongFunction within,
      double totalSeconds,
      StringBuilder out) {
    long count = 0;
    for (int i = 0; i <= BOUNDS; i++) {
      count = within.applyAsLong(i);
      out.append(name).append("_bucket{").append(labels).append(labels.isEmpty() ? "" : ",");
      out.append("le=\"").append(i == BOUNDS ? "+Inf" : seconds(i)).append("\"} ");
      out.append(count).append('\n');
    }
    String braces = labels.isEmpty() ? " " : "{" + labels + "} ";
    out.append(name).append("_sum").append(braces).append(totalSeconds).append('\n');
    out.append(name).append("_count").append(braces).append(count).append('\n');
  }
}
