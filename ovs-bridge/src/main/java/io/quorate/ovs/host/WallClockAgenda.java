package io.quorate.ovs.host;

import io.quorate.fabric.time.Agenda;
import io.quorate.fabric.time.EventTarget;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** A single-threaded timer queue on the monotonic clock. */
final class WallClockAgenda implements Agenda {

  private record Entry(
      long timeNs, long number, EventTarget target, long code, @Nullable Object payload) {}

  private final PriorityQueue<Entry> entries =
      new PriorityQueue<>(Comparator.comparingLong(Entry::timeNs).thenComparingLong(Entry::number));
  private long number;

  @Override
  public long nowNs() {
    return System.nanoTime();
  }

  @Override
  public void after(long delayNs, EventTarget target, long code, @Nullable Object payload) {
    entries.add(new Entry(nowNs() + delayNs, number++, target, code, payload));
  }

  /**
   * Runs the entries that were due when it was called, so that a busy caller still reads its
   * sockets. Returns the nanoseconds until the next entry, or {@link Long#MAX_VALUE}.
   */
  long runDue() {
    long calledNs = nowNs();
    for (Entry next = entries.peek(); next != null; next = entries.peek()) {
      if (next.timeNs() - calledNs > 0) {
        return Math.max(0, next.timeNs() - nowNs());
      }
      entries.poll();
      next.target().act(next.code(), next.payload());
    }
    return Long.MAX_VALUE;
  }
}
