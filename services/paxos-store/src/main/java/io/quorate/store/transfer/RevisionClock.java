package io.quorate.store.transfer;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The revision at which a restored store continues.
 *
 * <p>Nothing tells how far the old store got after its backup, or whether that backup has founded a
 * store before. So the revision is a time, on a clock that stores do not overtake. It makes 10,000
 * revisions a second, and so stays below 10^13 until 2056: some clients write numbers with only 14
 * digits.
 *
 * <p>An earlier version's clock was the time in microseconds since 1970. Revisions never go back,
 * so a store that is far beyond the slow clock stays on that one.
 */
public final class RevisionClock {

  /** Revisions below this are safe in all clients. */
  public static final long SMALL_MAX = 10_000_000_000_000L;

  private static final Instant START = Instant.parse("2025-01-01T00:00:00Z");
  private static final long MICROS_PER_REVISION = 100;
  private static final Duration FAR = Duration.ofDays(1);

  private RevisionClock() {}

  /** The revision for a store that was at an old one; greater, unless that has a {@link #lead}. */
  public static long revision(long old, Instant now) {
    long slow = ChronoUnit.MICROS.between(START, now) / MICROS_PER_REVISION;
    return slow > 0 && old <= slow + FAR.toSeconds() * 1_000_000 / MICROS_PER_REVISION
        ? slow
        : ChronoUnit.MICROS.between(Instant.EPOCH, now);
  }

  /** How long it takes until the clock has passed a revision; zero if it has. */
  public static Duration lead(long revision, Instant now) {
    long clock = revision(revision, now);
    return Duration.of(Math.max(0, revision - clock + 1), ChronoUnit.MICROS)
        .multipliedBy(clock < SMALL_MAX ? MICROS_PER_REVISION : 1);
  }
}
