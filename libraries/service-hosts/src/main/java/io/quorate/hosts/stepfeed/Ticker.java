package io.quorate.hosts.stepfeed;

import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.site.UrgentProposal;

/**
 * Proposes a member's ticks: the first, which gives the log its seed and its revision, and one
 * whenever a timer of a local server is due and no request has moved the log's clock. Members wait
 * for each other in the order of their ids, so that one tick is usually enough.
 */
public final class Ticker {

  private static final long GAP_MIN_NS = Site.MS;
  private static final long GAP_MAX_NS = 60_000 * Site.MS;

  /** A timer is late by at most this part of the time for which its server has been idle. */
  private static final int IDLE_PARTS = 16;

  private static final int TURNS_PER_PATIENCE = 10;
  private static final int RETRY_PATIENCES_MAX = 10;

  private final Site site;
  private final UrgentProposal urgent;
  private final HostSetup.Deterministic sources;
  private final OrderedPackets packets;
  private final long turnNs;

  /** The log's last step. */
  private long number = -1;

  /** The log's time, and when this member first saw it. Requests may leave it as it is. */
  private long seenTimeNs;

  private long seenNs;

  /** No further tick is proposed before this time, unless the log gets a step. */
  private long againNs;

  private long retryNs;

  public Ticker(
      Site site, UrgentProposal urgent, HostSetup.Deterministic sources, OrderedPackets packets) {
    this.site = site;
    this.urgent = urgent;
    this.sources = sources;
    this.packets = packets;
    this.turnNs = site.patienceNs / TURNS_PER_PATIENCE;
  }

  /**
   * When a server that has had the whole log needs a tick; the longest for never. All times are the
   * log's.
   *
   * @param activeNs when it last got a request, sent a datagram or was busy
   */
  static long dueNs(long timeNs, long timerNs, long activeNs) {
    long gapNs = Math.clamp((timeNs - activeNs) / IDLE_PARTS, GAP_MIN_NS, GAP_MAX_NS);
    return Math.max(timerNs, timeNs + gapNs);
  }

  /** Takes the earliest {@link #dueNs} of the local servers; returns when to call again. */
  public long pump(long wantedNs) {
    long nowNs = site.nowNs();
    if (number != packets.log.requests()) {
      number = packets.log.requests();
      againNs = nowNs;
      retryNs = turnNs;
    }
    LogEntry.Clock clock = packets.log.clock();
    if (clock != null && clock.timeNs() != seenTimeNs) {
      seenTimeNs = clock.timeNs();
      seenNs = nowNs;
      if (sources.majority() != null) {
        sources.majority().logged(seenTimeNs, nowNs);
      }
    }
    if (packets.hasGap()
        || packets.log.restart() != null
        || (clock != null && wantedNs == Long.MAX_VALUE)) {
      return Long.MAX_VALUE;
    }
    if (clock == null && sources.bounds(nowNs) == null) {
      return nowNs + turnNs;
    }
    long timeNs = sources.stampNs(nowNs);
    if (clock != null) {
      // Timers keep their pace even if the log's time is ahead of this machine's.
      timeNs = Math.max(timeNs, clock.timeNs() + nowNs - seenNs);
      long leftNs = wantedNs - timeNs;
      if (leftNs > -(site.node - 1) * turnNs) {
        return nowNs + Math.min(leftNs, GAP_MAX_NS) + (site.node - 1) * turnNs;
      }
    }
    if (nowNs >= againNs) {
      if (clock == null
          ? urgent.propose(firstTick(timeNs))
          : site.output.propose(Stamps.tick(timeNs))) {
        retryNs = Math.min(2 * retryNs, RETRY_PATIENCES_MAX * site.patienceNs);
      }
      againNs = nowNs + retryNs;
    }
    return againNs;
  }

  private byte[] firstTick(long timeNs) {
    return Stamps.firstTick(
        new LogEntry.Clock(timeNs, sources.seeds().get(), sources.newRevision()));
  }
}
