package io.quorate.ovs.xdp;

import io.quorate.fabric.flow.Flow;
import java.util.List;

/**
 * What the tables do with the frames of a {@link CacheKey}: they send each to one port.
 *
 * @param vlan the id of the tag with which it leaves; 0 for none
 * @param destination its new Ethernet destination, or {@link #UNCHANGED}
 * @param flows the entries that count it
 */
record CachedAction(int port, int vlan, long destination, List<Flow.Key> flows) {

  static final long UNCHANGED = -1;

  CachedAction {
    flows = List.copyOf(flows);
  }
}
