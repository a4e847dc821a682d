package io.quorate.fabric.hosts;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Icmp;

/**
 * Tells whether requests that a host lacks are lost, or only late. It sends a probe after them on
 * the same way: an ICMP echo reply, which the host's kernel counts and does not answer.
 */
final class LossCheck {

  /** More probes than these are not under way at once. */
  private static final int UNDER_WAY_MAX = 64;

  private final Site site;
  private final Host host;

  /** The most that the host's count can reach without a probe after the requests; else -1. */
  private long before = -1;

  /** The count at which all probes have arrived that were sent since the last proven loss. */
  private long expected;

  /** True if an earlier look has already shown the probe. */
  private boolean hasArrived;

  LossCheck(Site site, Host host) {
    this.site = site;
    this.host = host;
  }

  /** Call when a request is sent, or a look does not miss any. */
  void reset() {
    before = -1;
    hasArrived = false;
  }

  /**
   * Takes a look that misses requests. They are lost if two such looks have shown the probe, since
   * one look does not read all of the kernel's figures at the same moment.
   */
  boolean isLost(HostKeeper.Look look) {
    if (before >= 0 && look.probes() > before) {
      boolean isSecond = hasArrived;
      hasArrived = true;
      expected = isSecond ? 0 : expected;
      return isSecond;
    }
    expected = Math.clamp(expected, look.probes(), look.probes() + UNDER_WAY_MAX);
    before = before < 0 ? expected : Math.min(before, expected);
    // Earlier probes may be late or lost, so the new ones must outnumber them.
    for (long count = look.probes(); count <= before; count++) {
      probe(site, host);
      expected++;
    }
    return false;
  }

  static void probe(Site site, Host host) {
    Service service = site.fabric.service();
    byte[] probe =
        Icmp.echoRequest(host.mac(), service.mac(), service.ipv4(), host.ipv4(), 1, 0, new byte[0]);
    Icmp.setType(probe, Icmp.at(probe), Icmp.ECHO_REPLY);
    var _ = site.output.toHost(host, probe); // The next look sends another.
  }
}
