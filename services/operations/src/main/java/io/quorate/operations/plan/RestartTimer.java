package io.quorate.operations.plan;

import io.quorate.operations.plan.LogLimit.Need;
import java.time.Duration;
import java.time.LocalTime;

/** Decides when the restart that a {@link LogLimit} calls for is announced, begun and repeated. */
public final class RestartTimer {
  private static final Duration NOTICE = Duration.ofSeconds(30);
  private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);

  private static final Duration PAUSE_MAX = Duration.ofHours(7);

  public enum Step {
    WAIT,
    ANNOUNCE,
    RESTART
  }

  private boolean isAnnounced;
  private long announcedNs;
  private long attemptedNs;
  private boolean wasDiskFull;

  /** After the last attempt; zero if that has succeeded. */
  private Duration pause = Duration.ZERO;

  /** True from a restart until the chosen hour is over, so that the hour has only one. */
  private boolean isWindowUsed;

  /**
   * After {@link Step#RESTART}, call {@link #succeeded} or {@link #failed}.
   *
   * @param isReady false while the service cannot restart, or if another machine is in charge
   */
  public Step next(LogLimit limit, Need need, boolean isReady, LocalTime now, long nowNs) {
    isWindowUsed &= limit.time() != null && limit.allows(now);
    if (need == Need.DISK_FULL && !wasDiskFull) {
      pause = Duration.ZERO; // Clients wait from now on anyway.
    }
    wasDiskFull = need == Need.DISK_FULL;
    if (need == Need.NONE) {
      isAnnounced = false;
      pause = Duration.ZERO;
      return Step.WAIT;
    }
    if (!isAnnounced) {
      isAnnounced = true;
      announcedNs = nowNs;
      return Step.ANNOUNCE;
    }
    boolean isAllowed = limit.allows(now) && !isWindowUsed;
    boolean isTime =
        switch (need) {
          case NONE, SOON -> false;
          case DUE -> isAllowed && nowNs - announcedNs >= NOTICE.toNanos();
          case OVERDUE -> isAllowed;
          case DISK_FULL -> true;
        };
    boolean isPaused = !pause.isZero() && nowNs - attemptedNs < pause.toNanos();
    return isTime && isReady && !isPaused ? Step.RESTART : Step.WAIT;
  }

  public void succeeded() {
    isAnnounced = false;
    isWindowUsed = true;
    pause = Duration.ZERO;
  }

  /** Each attempt makes the clients wait. Returns the least time until the next. */
  public Duration failed(long nowNs) {
    attemptedNs = nowNs;
    Duration doubled = pause.isZero() ? FIRST_PAUSE : pause.multipliedBy(2);
    pause = doubled.compareTo(PAUSE_MAX) < 0 ? doubled : PAUSE_MAX;
    return pause;
  }
}
