package io.quorate.sim;

import io.quorate.fabric.time.EventTarget;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Pending events, earliest first; of events at the same time, the one that was added first. Most
 * are frames on a link and go into a {@link TimingWheel}; what the wheel refuses goes into a heap.
 * Event objects are reused, so the queue allocates only when it grows. Single-threaded.
 */
final class EventQueue {

  private static final int INDEX_BITS = 22;

  /** Events that may be pending at once; a run that needs more has lost its bounds somewhere. */
  static final int PENDING_MAX = 1 << INDEX_BITS;

  private static final int INITIAL_CAPACITY = 64;
  private static final EventTarget NOBODY = (code, payload) -> {};

  static final class Event {
    long timeNs;

    /** The next event in its bucket, or the next free one. */
    @Nullable Event next;

    /** The sequence number in the high bits, the index in the pool in the low ones. */
    private long order;

    private EventTarget target = NOBODY;
    private long code;
    private @Nullable Object payload;
  }

  private final TimingWheel wheel = new TimingWheel();
  private final EventHeap heap = new EventHeap();
  private Event[] pool = new Event[0];
  private @Nullable Event free;
  private Event taken = new Event();
  private int size;
  private long sequence;

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Time of the earliest event, or {@link Long#MAX_VALUE} when there is none. */
  long earliestNs() {
    Event near = wheel.first();
    return near == null ? heap.firstNs() : Math.min(near.timeNs, heap.firstNs());
  }

  /**
   * Adds an event.
   *
   * @throws IllegalStateException when {@link #PENDING_MAX} events are pending
   */
  void add(long timeNs, EventTarget target, long code, @Nullable Object payload) {
    Event event = free == null ? grow() : free;
    free = event.next;
    size++;
    event.timeNs = timeNs;
    event.order = sequence++ << INDEX_BITS | indexOf(event.order);
    event.target = target;
    event.code = code;
    event.payload = payload;
    if (!wheel.offer(event)) {
      heap.add(timeNs, event.order);
    }
  }

  /**
   * Takes the earliest event out; the {@code taken…} methods describe it until the next {@link
   * #add}.
   *
   * @return false when there is none
   */
  boolean take() {
    if (size == 0) {
      return false;
    }
    Event event = wheel.first();
    if (event != null && precedesHeap(event)) {
      wheel.removeFirst();
    } else {
      event = pool[indexOf(heap.firstOrder())];
      heap.removeFirst();
    }
    wheel.advanceTo(event.timeNs);
    size--;
    event.next = free;
    free = event;
    taken = event;
    return true;
  }

  /** The number of events at a future time. The pool's free events all lie in the past. */
  int countAt(long timeNs) {
    int count = 0;
    for (Event event : pool) {
      count += event.timeNs == timeNs ? 1 : 0;
    }
    return count;
  }

  private boolean precedesHeap(Event event) {
    return event.timeNs < heap.firstNs()
        || (event.timeNs == heap.firstNs() && event.order < heap.firstOrder());
  }

  long takenTimeNs() {
    return taken.timeNs;
  }

  EventTarget takenTarget() {
    return taken.target;
  }

  long takenCode() {
    return taken.code;
  }

  @Nullable Object takenPayload() {
    return taken.payload;
  }

  private static int indexOf(long order) {
    return (int) order & (PENDING_MAX - 1);
  }

  /** Doubles the pool and returns the new events as a list. They lie side by side in memory. */
  private Event grow() {
    int before = pool.length;
    if (before >= PENDING_MAX) {
      throw new IllegalStateException("more than " + PENDING_MAX + " events pending");
    }
    pool = Arrays.copyOf(pool, Math.max(INITIAL_CAPACITY, 2 * before));
    for (int i = before; i < pool.length; i++) {
      pool[i] = new Event();
      pool[i].order = i;
      pool[i].next = i == before ? null : pool[i - 1];
    }
    return pool[pool.length - 1];
  }
}
