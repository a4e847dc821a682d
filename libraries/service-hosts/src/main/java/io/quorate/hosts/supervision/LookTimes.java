package io.quorate.hosts.supervision;

import io.quorate.hosts.site.Site;

/** When a switch next looks at one of its hosts, and how long it may rely on what it has seen. */
final class LookTimes {

  /** The time between looks while nothing is in doubt. */
  static final long LOOK_NS = 50 * Site.MS;

  /** The same for a host that has had nothing to do for a second. A request waits for a look. */
  private static final long IDLE_LOOK_NS = 8 * LOOK_NS;

  private static final long IDLE_NS = 1_000 * Site.MS;
  private static final long LOOK_MIN_NS = Site.MS / 4;

  private long seenNs = Long.MIN_VALUE / 2;

  /** How long the keeper took for the latest look. */
  private long lookTookNs;

  private long staleNs = Long.MIN_VALUE;

  /** When the latest look was asked for. */
  long seenNs() {
    return seenNs;
  }

  /**
   * False if the latest look is too old to show that the server is still the same, so that nothing
   * may be sent. That happens when the switch was paused, off or no learner.
   */
  boolean isFresh(long nowNs) {
    return nowNs < staleNs;
  }

  long staleNs() {
    return staleNs;
  }

  void looked(long askedNs, long nowNs) {
    seenNs = askedNs;
    // One slow look may have been a pause. A keeper that is always slow must not stop the feed.
    long tookNs = nowNs - askedNs;
    staleNs = askedNs + 2 * (LOOK_NS + Math.min(tookNs, lookTookNs));
    lookTookNs = tookNs;
  }

  /**
   * Looks follow each other quickly when a doubt is new, and ever more slowly while it lasts. The
   * regular ones are at the same times for all hosts, so that an idle machine wakes once for them.
   *
   * @param doubtNs from when something is in doubt; the longest if nothing is
   * @param idleNs since when the host needs no regular looks; otherwise the longest
   */
  long nextNs(long doubtNs, long idleNs) {
    long soonNs =
        doubtNs > seenNs ? doubtNs : seenNs + Math.max(LOOK_MIN_NS, (seenNs - doubtNs) / 2);
    long everyNs = seenNs - IDLE_NS >= idleNs ? IDLE_LOOK_NS : LOOK_NS;
    return Math.min(soonNs, seenNs + everyNs - Math.floorMod(seenNs, everyNs));
  }
}
