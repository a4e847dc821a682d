package io.quorate.testkit;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.Locale;
import java.util.PriorityQueue;

/**
 * The clock and the only thread of a library under test. Advance it in {@code
 * OrderingProtocol.tick}, so that clock faults reach the library. Not thread-safe.
 */
public final class VirtualClock extends Clock {
  /** Libraries take the time 0 for "never". */
  private static final Instant START = Instant.parse("2000-01-01T00:00:00Z");

  /** Tasks that go on scheduling each other without a delay must fail, and not hang the test. */
  private static final int TASKS_AT_ONCE_MAX = 100_000;

  private record Task(Instant due, long number, Runnable action) {}

  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparing(Task::due).thenComparingLong(Task::number));
  private Instant now = START;
  private long scheduled;

  /** A clock without tasks, at the start of the year 2000. */
  public VirtualClock() {}

  /** Adds a task. Those that are due at the same time run in the order in which they were added. */
  public void schedule(Runnable task, Duration delay) {
    tasks.add(new Task(now.plus(delay), scheduled++, task));
  }

  /** Moves the time forward, and runs the tasks that are due then. */
  public void advance(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("the clock cannot advance by " + time);
    }
    now = now.plus(time);
    runDueTasks();
  }

  /**
   * Runs the tasks that are due, and those that they add without a delay.
   *
   * @throws IllegalStateException if that does not end
   */
  public void runDueTasks() {
    for (int count = 0; !tasks.isEmpty() && !tasks.element().due().isAfter(now); count++) {
      if (count == TASKS_AT_ONCE_MAX) {
        throw new IllegalStateException(
            String.format(Locale.ROOT, "%,d tasks ran while no time passed", count));
      }
      tasks.remove().action().run();
    }
  }

  @Override
  public Instant instant() {
    return now;
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    // Clock's own withZone is abstract; that of a plain source is not.
    InstantSource source = () -> now;
    return source.withZone(zone);
  }
}
