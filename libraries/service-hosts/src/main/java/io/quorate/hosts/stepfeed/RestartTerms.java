package io.quorate.hosts.stepfeed;

import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MajorityClock;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.Restart;
import io.quorate.hosts.log.RestartMark;
import io.quorate.hosts.site.ClockReadings;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.Revision;
import java.util.Objects;

/**
 * Lets a restart from files begin at the true time, and with the revision that the operator wants
 * now. A restart may have been planned weeks ago, or under a wrong clock. So a member proposes an
 * {@link RestartMark.Amendment} before it starts a server, if that is needed.
 */
final class RestartTerms {

  /** The first tick makes up for less than this, so an ordinary restart needs no amendment. */
  private static final long BEHIND_MAX_NS = 60_000 * Site.MS;

  private final Site site;

  /** The restart that was last seen. */
  private long point = -1;

  /**
   * Each amendment voids the servers that have started, so a host asks only until its first start.
   */
  private boolean isAccepted;

  RestartTerms(Site site) {
    this.site = site;
  }

  /**
   * False while a server for this restart must wait. {@code first} is the clock that it would get.
   */
  boolean areAccepted(Restart restart, LogEntry.Clock first) {
    if (restart.point() != point) {
      point = restart.point();
      isAccepted = false;
    }
    HostSetup.Deterministic sources = Objects.requireNonNull(site.setup.deterministic());
    MajorityClock.Bounds bounds = sources.bounds(site.nowNs());
    if (isAccepted || bounds == null) {
      return isAccepted;
    }
    long timeNs = startNs(first.timeNs(), bounds);
    int revision = sources.revision() == Revision.FIRST ? first.revision() : sources.newRevision();
    isAccepted = timeNs == first.timeNs() && revision == first.revision();
    if (!isAccepted) {
      RestartMark amendment =
          new RestartMark.Amendment(first.seed().low(), timeNs, sources.seeds().get(), revision);
      var _ = site.output.propose(amendment.encode()); // The next look repeats it.
    }
    return isAccepted;
  }

  private static long startNs(long plannedNs, MajorityClock.Bounds bounds) {
    if (plannedNs > bounds.latestNs() + ClockReadings.LARGE_NS) {
      return bounds.latestNs();
    }
    return plannedNs < bounds.earliestNs() - BEHIND_MAX_NS ? bounds.earliestNs() : plannedNs;
  }
}
