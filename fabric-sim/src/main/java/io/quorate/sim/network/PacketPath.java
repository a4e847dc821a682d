package io.quorate.sim.network;

import io.quorate.fabric.flow.Lookup;
import java.util.List;

/**
 * Where a packet and its copies go.
 *
 * @param hops the sender first, then breadth first
 * @param receivers the hosts that accept a packet, which may be a switch's answer to the sender
 */
public record PacketPath(List<Hop> hops, List<String> receivers) {

  /**
   * A packet at a switch or host.
   *
   * @param from the neighbour that sent it; empty at the sender
   * @param packet as it arrives, in match syntax
   * @param lookups empty at a host
   * @param results what the node does with it, a phrase each
   */
  public record Hop(
      String node, String from, String packet, List<Lookup> lookups, List<String> results) {}
}
