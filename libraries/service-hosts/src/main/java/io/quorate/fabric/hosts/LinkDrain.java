package io.quorate.fabric.hosts;

import io.quorate.fabric.Host;

/**
 * Waits until the requests for a former server have left the host's link. A new server would run
 * such a request before its replay, and then once more.
 *
 * <p>The link keeps its order, so a {@linkplain LossCheck#probe probe} arrives after those
 * requests. Older probes may be under way too, so the wait ends only when probes have stopped
 * arriving. If no probe arrives, the wait ends after the time that the latest reply may take.
 */
final class LinkDrain {

  private static final long NOT_YET = Long.MAX_VALUE;

  private final Site site;
  private final Host host;
  private final HostPort port;
  private long drainedNs = Long.MIN_VALUE;

  /** The host's count of probes, or -1 before the first look; and when the count last changed. */
  private long probes;

  private long arrivedNs;

  LinkDrain(Site site, Host host, HostPort port) {
    this.site = site;
    this.host = host;
    this.port = port;
  }

  void begin() {
    drainedNs = NOT_YET;
    arrivedNs = NOT_YET;
    probes = -1;
  }

  /** Takes a look, and returns since when the link is empty; the longest if that is not known. */
  long drainedNs(HostKeeper.Look look, long askedNs) {
    if (drainedNs != NOT_YET) {
      return drainedNs;
    }
    if (probes >= 0 && look.probes() != probes) {
      arrivedNs = site.nowNs();
    }
    probes = look.probes();
    if (askedNs - site.patienceNs >= arrivedNs || askedNs - site.lateNs >= port.sentNs()) {
      drainedNs = askedNs;
    } else if (arrivedNs == NOT_YET) {
      LossCheck.probe(site, host);
    }
    return drainedNs;
  }
}
