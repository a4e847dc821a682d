package io.quorate.store.service;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides when old history is compacted, and how far, at etcd's intervals. Pure; not thread-safe.
 *
 * <p>Revisions have no time. So to keep an hour, it notes the revision every six minutes, and once
 * an hour names the newest note that is an hour old. After a restart the notes begin anew.
 */
public final class Retention {

  private static final long INTERVAL_MS_MAX = Duration.ofHours(1).toMillis();
  private static final long REVISIONS_INTERVAL_MS = Duration.ofMinutes(5).toMillis();
  private static final int NOTES_PER_INTERVAL = 10;

  private record Note(long timeMs, long revision) {}

  private final long keptMs;
  private final long keptRevisions;
  private final long intervalMs;
  private final Deque<Note> notes = new ArrayDeque<>();
  private long dueMs;

  private Retention(long keptMs, long keptRevisions, long intervalMs) {
    this.keptMs = keptMs;
    this.keptRevisions = keptRevisions;
    this.intervalMs = intervalMs;
    this.dueMs = intervalMs;
  }

  public static Retention of(Duration kept) {
    return new Retention(kept.toMillis(), 0, Math.min(kept.toMillis(), INTERVAL_MS_MAX));
  }

  public static Retention ofRevisions(long kept) {
    return new Retention(0, kept, REVISIONS_INTERVAL_MS);
  }

  /** How often {@link #step} wants to be called. */
  long stepMs() {
    return Math.max(10, intervalMs / NOTES_PER_INTERVAL);
  }

  /**
   * Returns the revision at which to compact now, or 0.
   *
   * @param nowMs since the first call
   * @param revision the store's current one
   */
  long step(long nowMs, long revision) {
    notes.addLast(new Note(nowMs, revision));
    long oldEnough = 0;
    while (nowMs >= dueMs && !notes.isEmpty() && nowMs - notes.getFirst().timeMs() >= keptMs) {
      oldEnough = notes.removeFirst().revision();
    }
    if (oldEnough == 0) {
      return 0;
    }
    dueMs = nowMs + intervalMs;
    return Math.max(0, oldEnough - keptRevisions);
  }
}
