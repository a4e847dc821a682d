package io.quorate.fabric.hosts.packetfeed;

import io.quorate.fabric.hosts.driver.HostKeeper;

/** Tells by {@link Probes} whether requests that a host lacks are lost, or only late. */
final class LossCheck {

  private final Probes probes;

  /** True if an earlier look has already shown the probe. */
  private boolean hasArrived;

  LossCheck(Probes probes) {
    this.probes = probes;
  }

  /** Call when a request is sent, or a look does not miss any. */
  void reset() {
    probes.begin();
    hasArrived = false;
  }

  /**
   * Takes a look that misses requests. They are lost if two such looks have shown the probe, since
   * one look does not read all of the kernel's figures at the same moment.
   */
  boolean isLost(HostKeeper.Look look) {
    if (!probes.haveArrived(look)) {
      return false;
    }
    boolean isSecond = hasArrived;
    hasArrived = true;
    if (isSecond) {
      probes.writeOff();
    }
    return isSecond;
  }
}
