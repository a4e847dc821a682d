package io.quorate.fabric.hosts.packetfeed;

import io.quorate.fabric.hosts.driver.HostKeeper;
import io.quorate.fabric.hosts.feed.HostPort;
import io.quorate.fabric.hosts.site.Site;

/**
 * Waits until the requests for a former server have left the host's link. A new server would run
 * such a request before its replay, and then once more.
 *
 * <p>The wait ends when new {@link Probes} have arrived, and no further probes follow. If no probe
 * arrives, the wait ends after the time that the latest reply may take.
 */
final class LinkDrain {

  private static final long NOT_YET = Long.MAX_VALUE;

  private final Site site;
  private final Probes probes;
  private final HostPort port;
  private long drainedNs = Long.MIN_VALUE;

  /** The host's count of probes since a new probe has arrived, or -1; and its last change. */
  private long count;

  private long arrivedNs;

  LinkDrain(Site site, Probes probes, HostPort port) {
    this.site = site;
    this.probes = probes;
    this.port = port;
  }

  void begin() {
    drainedNs = NOT_YET;
    arrivedNs = NOT_YET;
    count = -1;
    probes.begin();
  }

  /** Takes a look, and returns since when the link is empty; the longest if that is not known. */
  long drainedNs(HostKeeper.Look look, long askedNs) {
    if (drainedNs != NOT_YET) {
      return drainedNs;
    }
    if (probes.haveArrived(look) && look.probes() != count) {
      count = look.probes();
      arrivedNs = site.nowNs();
    }
    if (askedNs - site.patienceNs >= arrivedNs || askedNs - site.lateNs >= port.sentNs()) {
      drainedNs = askedNs;
      probes.writeOff();
    }
    return drainedNs;
  }
}
