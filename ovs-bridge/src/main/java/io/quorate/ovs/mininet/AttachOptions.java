package io.quorate.ovs.mininet;

import io.quorate.paxos.Durability;
import java.nio.file.Path;
import java.util.List;

/**
 * Options for attaching to an existing network. Switches, hosts and addresses that are left empty
 * are chosen.
 *
 * @param runDirectory where the attachment's state is kept; must not exist yet
 * @param ovsDirectory run directory of the Open vSwitch: its database's socket is there, and a
 *     socket for each bridge
 * @param switches that run a voting replica, by the names of their bridges
 * @param standby switches whose replicas have no role until the group is changed
 * @param ingress further switches, at which clients come in
 * @param leader the one of the switches that leads at first
 * @param clients hosts that may use the service
 * @param hosts that are to run the service
 * @param serviceAddress IPv4 address that clients send to; no host has it
 * @param servicePort its UDP port
 * @param durability what a replica at least still knows after a crash
 * @param electionNs the shortest election timeout; 0 to derive it from the links
 * @param cache false sends all frames through the switches
 * @param variant the baseline, and the delay that is added to the links
 */
public record AttachOptions(
    Path runDirectory,
    Path ovsDirectory,
    List<String> switches,
    List<String> standby,
    List<String> ingress,
    String leader,
    List<String> clients,
    List<String> hosts,
    String serviceAddress,
    int servicePort,
    Durability durability,
    long electionNs,
    boolean cache,
    AttachedVariant variant) {

  private static final String OVS_VARIABLE = "OVS_RUNDIR";

  private static final Path OVS_DIRECTORY = Path.of("/var/run/openvswitch");

  public AttachOptions {
    switches = List.copyOf(switches);
    standby = List.copyOf(standby);
    ingress = List.copyOf(ingress);
    clients = List.copyOf(clients);
    hosts = List.copyOf(hosts);
  }

  RoleOptions roles() {
    return new RoleOptions(switches, standby, ingress, leader, clients, hosts);
  }

  List<String> namedSwitches() {
    return roles().namedSwitches();
  }

  /** Where Open vSwitch runs, as its own programs find it. */
  public static Path defaultOvsDirectory() {
    String named = System.getenv(OVS_VARIABLE);
    return named == null || named.isEmpty() ? OVS_DIRECTORY : Path.of(named);
  }
}
