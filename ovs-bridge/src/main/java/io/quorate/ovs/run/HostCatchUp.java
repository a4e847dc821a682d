package io.quorate.ovs.run;

import io.quorate.hosts.supervision.HostStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the progress of the hosts that lag at the end of a run. The user's clients may never stop
 * sending, so a host must process only the packets that were ordered before the wait began.
 */
final class HostCatchUp {
  private final long owed;
  private final Map<String, Long> furthest = new HashMap<>();

  HostCatchUp(List<HostStatus> all) {
    this.owed = all.stream().mapToLong(each -> each.packets() + each.behind()).max().orElse(0);
  }

  /**
   * Records how many packets a lagging host has processed. Returns true if the host has made
   * progress on the packets that were ordered before the wait for lagging hosts began.
   */
  boolean advance(HostStatus host) {
    long before = furthest.getOrDefault(host.name(), -1L);
    return furthest.merge(host.name(), Math.min(owed, host.packets()), Math::max) > before;
  }

  /**
   * True if a host is in step and has processed all packets that were ordered before the wait for
   * lagging hosts began. Such a host is only busy with newer packets, which is not a failure.
   */
  boolean servesNewPackets(HostStatus host) {
    return host.state() == HostStatus.State.IN_STEP && host.packets() > owed;
  }
}
