package io.quorate.openflow.ovsdb;

import java.util.List;
import java.util.Map;

/**
 * A bridge to create.
 *
 * @param name also that of its own port, at most 15 characters
 * @param datapathType {@code netdev} for the userspace datapath, {@code dummy} in tests
 * @param failMode {@code secure}: without a controller it does what its flows say
 * @param protocols versions of OpenFlow, as {@code OpenFlow13}
 * @param externalIds for the program that manages the bridge
 * @param otherConfig see ovs-vswitchd.conf.db(5)
 */
public record BridgeSpec(
    String name,
    String datapathType,
    String failMode,
    List<String> protocols,
    Map<String, String> externalIds,
    Map<String, String> otherConfig) {

  public BridgeSpec {
    protocols = List.copyOf(protocols);
    externalIds = Map.copyOf(externalIds);
    otherConfig = Map.copyOf(otherConfig);
  }
}
