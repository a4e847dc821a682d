package io.quorate.fabric.switchapp;

import java.util.List;

/**
 * A switch port. An app that publishes a port as a fact sets that port's VLANs for all apps.
 *
 * @param peer the name of the host or switch at the other end
 * @param edge true if the peer is a host, or the endpoint of a tunnel that runs over this port
 * @param up true if both ends of the link are up
 * @param untagged the VLAN whose frames have no tag on this port; 0 in a network without VLANs
 * @param tagged the other VLANs of the port
 */
public record Port(
    String switchName,
    int number,
    String name,
    String peer,
    boolean edge,
    boolean up,
    int untagged,
    List<Integer> tagged) {

  public Port {
    tagged = List.copyOf(tagged);
  }

  public Port withVlans(int newUntagged, List<Integer> newTagged) {
    return new Port(switchName, number, name, peer, edge, up, newUntagged, newTagged);
  }

  public boolean carries(int vlan) {
    return vlan == untagged || tagged.contains(vlan);
  }

  /** True if a frame of this VLAN, which has a tag inside the pipeline, must leave without it. */
  public boolean stripsTag(int vlan) {
    return vlan != 0 && vlan == untagged;
  }
}
