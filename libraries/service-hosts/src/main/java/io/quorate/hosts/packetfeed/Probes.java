package io.quorate.hosts.packetfeed;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Icmp;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Site;

/**
 * Finds out when all earlier frames have left a host's link. The link keeps its order, so a probe
 * arrives after those frames. A probe is an ICMP echo reply, which the host's kernel counts and
 * does not answer.
 */
final class Probes {

  /** One look sends at most so many probes. */
  private static final int BURST_MAX = 64;

  /** A count that lacks more probes than these has begun anew. */
  private static final int UNDER_WAY_MAX = 64 * BURST_MAX;

  private final Site site;
  private final Host host;
  private final HostRegisters registers;

  /** The most that the host's count can reach without a new probe; -1 before the first look. */
  private long before = -1;

  /** True if an earlier inspection has shown that a ping sent after the requests has arrived. */
  private boolean wasSeen;

  /** The last request that was sent before the latest probe. */
  private long probedAt;

  /** Since when the link has no request for a former server; the longest while it may have one. */
  private long drainedNs = Long.MIN_VALUE;

  /** The host's count of probes since a new one has ended that wait, or -1; and its last change. */
  private long arrived;

  private long arrivedNs;

  Probes(Feed feed) {
    this.site = feed.site;
    this.host = feed.host;
    this.registers = feed.registers;
    mayBeUnderWay();
  }

  /** Probes may have followed the requests that were sent so far. */
  void mayBeUnderWay() {
    probedAt = registers.get(HostRegisters.Field.SENT_NUMBER);
  }

  /** The server had read this request before a look. The probes before it have come or are lost. */
  void passedBy(long request) {
    if (request > probedAt) {
      writeOff();
    }
  }

  /** Only the probes that are sent from now on are new. */
  void begin() {
    before = -1;
    wasSeen = false;
  }

  /**
   * True if requests that the host has not received are certainly lost: two inspections have shown
   * that a later ping has arrived. One is not enough, as it reads the counters at different times.
   */
  boolean confirmLoss(HostKeeper.Look look) {
    boolean hasArrived = haveArrived(look);
    boolean isSecond = hasArrived && wasSeen;
    wasSeen |= hasArrived;
    return isSecond;
  }

  /** A former server's requests may be under way. A new server would run them twice. */
  void beginDrain() {
    drainedNs = Long.MAX_VALUE;
    arrivedNs = Long.MAX_VALUE;
    arrived = -1;
    begin();
  }

  /**
   * Returns since when the link is empty; the longest if that is not known. The link is empty when
   * new probes have arrived and no further ones follow, or when the latest reply would have come.
   */
  long drainedNs(HostKeeper.Look look, long askedNs, long sentNs) {
    if (drainedNs != Long.MAX_VALUE) {
      return drainedNs;
    }
    if (haveArrived(look) && look.probes() != arrived) {
      arrived = look.probes();
      arrivedNs = site.nowNs();
    }
    if (askedNs - site.patienceNs >= arrivedNs || askedNs - site.lateNs >= sentNs) {
      drainedNs = askedNs;
      writeOff();
    }
    return drainedNs;
  }

  /** True if the look shows a new probe. Otherwise sends further probes. */
  private boolean haveArrived(HostKeeper.Look look) {
    long count = look.probes();
    if (before >= 0 && count > before) {
      return true;
    }
    long expected = Math.clamp(registers.expectedProbes(), count, count + UNDER_WAY_MAX);
    before = before < 0 ? expected : Math.min(before, expected);
    // Earlier probes may be late or lost, so the new ones must outnumber them.
    long needed = Math.min(before - count + 1, BURST_MAX);
    mayBeUnderWay();
    registers.setExpectedProbes(expected + needed);
    for (long sent = 0; sent < needed; sent++) {
      send();
    }
    return false;
  }

  /** Takes all probes that have not arrived for lost. */
  private void writeOff() {
    registers.setExpectedProbes(0);
  }

  private void send() {
    Service service = site.fabric.service();
    byte[] probe =
        Icmp.echoRequest(host.mac(), service.mac(), service.ipv4(), host.ipv4(), 1, 0, new byte[0]);
    Icmp.setType(probe, Icmp.at(probe), Icmp.ECHO_REPLY);
    var _ = site.output.toHost(host, probe); // The next look sends another.
  }
}
