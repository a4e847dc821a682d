package io.quorate.ovs.mininet;

import java.util.List;
import java.util.stream.Stream;

/**
 * The roles that the user has named. What is empty is chosen.
 *
 * @param switches that run a voting replica
 * @param standby switches whose replicas have no role until the group is changed
 * @param ingress further switches, at which clients come in
 * @param leader the one of the switches that leads at first
 * @param clients hosts that may use the service
 * @param hosts that are to run the service
 */
public record RoleOptions(
    List<String> switches,
    List<String> standby,
    List<String> ingress,
    String leader,
    List<String> clients,
    List<String> hosts) {

  /** Those with a replica, and those of the clients. */
  public List<String> namedSwitches() {
    return Stream.of(switches, standby, ingress).flatMap(List::stream).toList();
  }

  /** The same, with other voters. */
  public RoleOptions withSwitches(List<String> voters) {
    return new RoleOptions(voters, standby, ingress, leader, clients, hosts);
  }

  /** The same switches, with other hosts. */
  public RoleOptions withHosts(List<String> otherClients, List<String> otherHosts) {
    return new RoleOptions(switches, standby, ingress, leader, otherClients, otherHosts);
  }
}
