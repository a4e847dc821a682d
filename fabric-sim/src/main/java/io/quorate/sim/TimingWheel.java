package io.quorate.sim;

import io.quorate.sim.EventQueue.Event;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Orders the events of the next four milliseconds in constant time (Varghese and Lauck, "Hashed and
 * hierarchical timing wheels", 1987). Each bucket is a short sorted list of {@link Event}s.
 */
final class TimingWheel {

  /** A bucket covers 1,024 ns. */
  private static final int BUCKET_BITS = 10;

  private static final int BUCKETS = Long.SIZE * Long.SIZE;

  /** An insertion passes at most this many events. */
  private static final int STEPS_MAX = 8;

  private final @Nullable Event[] buckets = new Event[BUCKETS];

  /** A bit for each bucket that has events. */
  private final long[] occupied = new long[Long.SIZE];

  /** A bit for each word of {@link #occupied} that is not zero. */
  private long occupiedWords;

  /** All events lie in the {@link #BUCKETS} buckets from this one on, counted from time 0. */
  private long start;

  private @Nullable Event first;

  @Nullable Event first() {
    return first;
  }

  /** Moves the wheel forward to a time that no event in it precedes. */
  void advanceTo(long timeNs) {
    start = Math.max(start, timeNs >> BUCKET_BITS);
  }

  /**
   * Adds an event after all others of the same time.
   *
   * @return false if its time is out of range or its bucket is crowded
   */
  boolean offer(Event event) {
    long ahead = (event.timeNs >> BUCKET_BITS) - start;
    if (ahead < 0 || ahead >= BUCKETS) {
      return false;
    }
    int bucket = bucketOf(event);
    Event head = buckets[bucket];
    if (head != null && head.timeNs <= event.timeNs) {
      return insertBehind(head, event);
    }
    event.next = head;
    buckets[bucket] = event;
    occupied[bucket / Long.SIZE] |= 1L << bucket;
    occupiedWords |= 1L << (bucket / Long.SIZE);
    if (first == null || event.timeNs < first.timeNs) {
      first = event;
    }
    return true;
  }

  private static boolean insertBehind(Event head, Event event) {
    Event before = head;
    for (int steps = 0; steps < STEPS_MAX; steps++) {
      Event after = before.next;
      if (after == null || after.timeNs > event.timeNs) {
        event.next = after;
        before.next = event;
        return true;
      }
      before = after;
    }
    return false;
  }

  void removeFirst() {
    Event removed = Objects.requireNonNull(first);
    int bucket = bucketOf(removed);
    first = removed.next;
    buckets[bucket] = first;
    if (first == null) {
      int word = bucket / Long.SIZE;
      occupied[word] &= ~(1L << bucket);
      if (occupied[word] == 0) {
        occupiedWords &= ~(1L << word);
      }
      first = occupiedWords == 0 ? null : buckets[nextOccupied(bucket)];
    }
  }

  /** The first bucket with events from this one on, around the wheel. */
  private int nextOccupied(int bucket) {
    long rest = occupied[bucket / Long.SIZE] >>> bucket;
    if (rest != 0) {
      return bucket + Long.numberOfTrailingZeros(rest);
    }
    int from = bucket / Long.SIZE + 1;
    int word =
        (from + Long.numberOfTrailingZeros(Long.rotateRight(occupiedWords, from))) % Long.SIZE;
    return word * Long.SIZE + Long.numberOfTrailingZeros(occupied[word]);
  }

  private static int bucketOf(Event event) {
    return (int) (event.timeNs >> BUCKET_BITS) & (BUCKETS - 1);
  }
}
