package io.quorate.ovs.run;

import io.quorate.fabric.hosts.supervision.HostStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the hosts that lag at the end of a run. The user's own clients may never stop, so a host
 * owes only the packets that had been ordered when the wait began.
 */
final class HostCatchUp {
  private final long owed;
  private final Map<String, Long> furthest = new HashMap<>();

  HostCatchUp(List<HostStatus> all) {
    this.owed = all.stream().mapToLong(each -> each.packets() + each.behind()).max().orElse(0);
  }

  /** Records the host's position. Returns true if the host has handled more of the owed packets. */
  boolean advance(HostStatus host) {
    long before = furthest.getOrDefault(host.name(), -1L);
    return furthest.merge(host.name(), Math.min(owed, host.packets()), Math::max) > before;
  }

  /** True if the host counts, and lags only by packets that came after the wait began. */
  boolean servesNewPackets(HostStatus host) {
    return host.state() == HostStatus.State.IN_STEP && host.packets() > owed;
  }
}
