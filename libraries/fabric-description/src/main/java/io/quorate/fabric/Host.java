package io.quorate.fabric;

import io.quorate.fabric.packet.Ipv4Address;
import java.util.List;

/**
 * A host with one network interface.
 *
 * @param name unique among switches and hosts
 * @param role every host of a fabric without Paxos is a {@link Role#CLIENT}
 * @param attachedTo name of its switch; of two, the one that it prefers
 * @param ipv4 address; 0 for a host that gets it by DHCP
 * @param mac address, in the low 48 bits
 * @param group id of the Paxos group that orders what a service host is sent; a client may use all
 *     groups, and has {@link #EVERY}
 * @param prefixLength of its subnet; 0 where every address is on the link, as in a Paxos fabric
 * @param gateway address of its default router; 0 for none
 * @param listens ports on which it accepts TCP connections or echoes UDP datagrams
 * @param aliases further addresses on which it answers, as for the networks behind a router
 */
public record Host(
    String name,
    Role role,
    String attachedTo,
    int ipv4,
    long mac,
    int group,
    int prefixLength,
    int gateway,
    List<TransportPort> listens,
    List<Integer> aliases) {

  /** The group of a client. */
  public static final int EVERY = -1;

  public Host {
    Checks.within("prefix length of host " + name, prefixLength, 0, 32);
    listens = List.copyOf(listens);
    aliases = List.copyOf(aliases);
  }

  /** A host with one address. */
  public Host(
      String name,
      Role role,
      String attachedTo,
      int ipv4,
      long mac,
      int group,
      int prefixLength,
      int gateway,
      List<TransportPort> listens) {
    this(name, role, attachedTo, ipv4, mac, group, prefixLength, gateway, listens, List.of());
  }

  /** A host of a Paxos fabric. */
  public Host(String name, Role role, String attachedTo, int ipv4, long mac, int group) {
    this(name, role, attachedTo, ipv4, mac, group, 0, 0, List.of());
  }

  /** A host of a fabric whose only group has the default id. */
  public Host(String name, Role role, String attachedTo, int ipv4, long mac) {
    this(name, role, attachedTo, ipv4, mac, role == Role.CLIENT ? EVERY : 1);
  }

  /** True if address, prefix and gateway come from a DHCP server. */
  public boolean usesDhcp() {
    return ipv4 == 0;
  }

  /** The address in dotted form, as a flow entry needs it. */
  public String ip() {
    return Ipv4Address.format(ipv4);
  }

  public Host withIpv4(int address) {
    return new Host(
        name, role, attachedTo, address, mac, group, prefixLength, gateway, listens, aliases);
  }

  Host on(String otherSwitch) {
    return new Host(
        name, role, otherSwitch, ipv4, mac, group, prefixLength, gateway, listens, aliases);
  }

  Host of(int otherGroup) {
    return new Host(
        name, role, attachedTo, ipv4, mac, otherGroup, prefixLength, gateway, listens, aliases);
  }

  /** What a host has to do with the replicated services. */
  public enum Role {
    /** Sends requests to the service address. */
    CLIENT,
    /** Runs the replicated service. */
    SERVICE,
    /** An ordinary host in a fabric with Paxos, which neither uses nor runs a service. */
    PLAIN
  }
}
