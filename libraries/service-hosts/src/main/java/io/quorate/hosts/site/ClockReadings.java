package io.quorate.hosts.site;

import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MajorityClock;
import io.quorate.hosts.log.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * Tells the other switches what this member's clock shows, feeds their readings to the {@link
 * MajorityClock}, and words the differences for the operator.
 */
public final class ClockReadings {

  /** A larger difference is no longer the delay of a message, or the drift of a clock. */
  public static final long LARGE_NS = 10_000 * Site.MS;

  private static final long PERIOD_NS = 1_000 * Site.MS;
  private static final int QUESTIONS_PER_PATIENCE = 4;
  private static final long HOUR_SECONDS = 3_600;
  private static final long DAY_SECONDS = 24 * HOUR_SECONDS;

  private final Site site;
  private final HostSetup.@Nullable Deterministic sources;
  private final @Nullable MajorityClock majority;
  private long dueNs = Long.MIN_VALUE;

  public ClockReadings(Site site) {
    this.site = site;
    this.sources = site.setup.deterministic();
    this.majority = sources == null ? null : sources.majority();
  }

  /** Returns when to call again. */
  public long pump() {
    if (sources == null || majority == null || site.node == 0) {
      return Long.MAX_VALUE;
    }
    long nowNs = site.nowNs();
    if (nowNs >= dueNs) {
      long ownNs = sources.wallNs().getAsLong();
      majority.heard(site.node, ownNs, nowNs);
      boolean isAsking = majority.bounds(nowNs) == null;
      site.toOtherMembers(new Note.Reading(ownNs, isAsking));
      site.toAllEdges(new Note.Reading(ownNs, false));
      dueNs = nowNs + (isAsking ? site.patienceNs / QUESTIONS_PER_PATIENCE : PERIOD_NS);
    }
    return dueNs;
  }

  /** False if the sender is no member, or if this switch compares no clocks. */
  public boolean take(int node, Note.Reading reading) {
    if (sources == null || majority == null || node < 1 || node > site.members) {
      return false;
    }
    majority.heard(node, reading.timeNs(), site.nowNs());
    if (reading.isAsking() && site.node != 0) {
      site.output.toMember(node, new Note.Reading(sources.wallNs().getAsLong(), false).encode());
    }
    return true;
  }

  /** Names a large difference between the clocks or to the log's time; empty if there is none. */
  public static String warning(Site site, LogEntry.@Nullable Clock log) {
    HostSetup.Deterministic sources = site.setup.deterministic();
    MajorityClock.Bounds bounds = sources == null ? null : sources.bounds(site.nowNs());
    if (sources == null || bounds == null) {
      return "";
    }
    if (bounds.latestNs() - bounds.earliestNs() > LARGE_NS) {
      return "the machines' clocks differ by %s; set the wrong clock"
          .formatted(words(bounds.latestNs() - bounds.earliestNs()));
    }
    long aheadNs = sources.wallNs().getAsLong() - bounds.latestNs();
    if (Math.abs(aheadNs) > LARGE_NS) {
      return "the clock of %s's machine is %s %s the majority's, and is ignored; set that clock"
          .formatted(
              site.switchName, words(Math.abs(aheadNs)), aheadNs > 0 ? "ahead of" : "behind");
    }
    return log == null || log.timeNs() - bounds.latestNs() <= LARGE_NS
        ? ""
        : "the servers' time is %s ahead of the clocks; if the clocks are right, a restart from files sets it back (`quorate live restart`)"
            .formatted(words(log.timeNs() - bounds.latestNs()));
  }

  private static String words(long spanNs) {
    double seconds = spanNs / 1e9;
    if (seconds >= 2 * DAY_SECONDS) {
      return Math.round(seconds / DAY_SECONDS) + " days";
    }
    return seconds >= 2 * HOUR_SECONDS
        ? Math.round(seconds / HOUR_SECONDS) + " hours"
        : Math.round(seconds) + " s";
  }
}
