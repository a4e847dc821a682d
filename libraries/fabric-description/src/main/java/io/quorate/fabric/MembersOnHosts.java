package io.quorate.fabric;

import io.quorate.base.file.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Turns the hosts that a file names as members into {@link MemberHost}s.
 *
 * <pre>
 *   as written   S1 ──a── h1       as run   S1 ──a── h1 ──0── h1-server
 * </pre>
 */
final class MembersOnHosts {

  private static final String SERVER = "-server";
  private static final int NAME_CHARS_MAX = 32;

  final List<Switch> switches;
  final List<Host> hosts;
  final List<Link> links;

  MembersOnHosts(List<Switch> switches, List<Host> hosts, List<Link> links) {
    this.switches = new ArrayList<>(switches);
    this.hosts = new ArrayList<>(hosts);
    this.links = new ArrayList<>(links);
  }

  /** Does nothing if the member is a switch, or has its place already. */
  void place(String member, List<Tenant> services, Nodes nodes) {
    int at = hosts.stream().map(Host::name).toList().indexOf(member);
    if (at < 0) {
      return;
    }
    Host host = hosts.remove(at);
    links.replaceAll(link ->
        link.a().equals(member) || link.b().equals(member)
            ? LinkFields.of(link).ofMember().link(link.name(), link.a(), link.b(), false, 0)
            : link);
    List<Switch.Port> ports = new ArrayList<>(List.of(new Switch.Port(1, host.attachedTo())));
    if (hasServer(host, services)) {
      String server = serverName(member, nodes);
      ports.add(new Switch.Port(2, server));
      hosts.add(at, new Host(server, host.role(), member, host.ipv4(), host.mac(), host.group()));
      links.add(MemberHost.NO_DISTANCE.link(server + "-" + member, server, member, false, 0));
    }
    switches.add(new Switch(member, ports, true, null));
  }

  private static boolean hasServer(Host host, List<Tenant> services) {
    return host.role() == Host.Role.SERVICE
        && services.stream()
            .anyMatch(each ->
                each.group().id() == host.group()
                    && each.service().delivery() == Service.Delivery.PACKETS);
  }

  private String serverName(String member, Nodes nodes) {
    String name = member + SERVER;
    boolean isTaken =
        Stream.concat(switches.stream().map(Switch::name), hosts.stream().map(Host::name))
            .anyMatch(name::equalsIgnoreCase);
    if (isTaken || name.length() > NAME_CHARS_MAX) {
      throw nodes
          .where(member)
          .bad(
              "the server on this member would be called %s, which is %s"
                  .formatted(Entry.quoted(name), isTaken ? "taken" : "too long"),
              "give the host another name");
    }
    return name;
  }

  /** A run of release 0.8.0 has saved its baseline's hosts without the key {@code host}. */
  void markAsHost(String member) {
    switches.replaceAll(each ->
        each.name().equals(member)
            ? new Switch(member, each.ports(), true, each.position())
            : each);
  }
}
