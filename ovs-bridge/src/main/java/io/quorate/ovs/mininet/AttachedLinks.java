package io.quorate.ovs.mininet;

import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.ovs.mininet.Mininet.FoundHost;
import io.quorate.ovs.mininet.Mininet.Port;
import io.quorate.ovs.mininet.Mininet.Trunk;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The interfaces with which the links of a discovered network end. */
public final class AttachedLinks {

  /** The interface from which a node sends on a link; {@code atHost} if not beside the switches. */
  record End(String node, boolean atHost, NetworkInterface device) {

    /** The host in whose namespace the interface is; empty for that of the switches. */
    String host() {
      return atHost ? node : "";
    }
  }

  private final Map<String, List<End>> ends = new LinkedHashMap<>();
  private final Map<String, Trunk> trunks = new LinkedHashMap<>();
  private final Map<String, NetworkInterface> hostPorts = new LinkedHashMap<>();

  AttachedLinks(Discovery discovery) {
    Mininet found = discovery.found();
    LinkPorts plugs = new LinkPorts(discovery.fabric());
    List<String> added = AttachedVariant.addedNodes(discovery.fabric());
    for (Link link : discovery.fabric().switchLinks()) {
      if (added.contains(link.a())) {
        continue;
      }
      Trunk trunk =
          discovery.trunks().stream()
              .filter(each -> each.a().switchName().equals(link.a()))
              .filter(each -> found.planned(each.a()) == plugs.port(link, link.a()))
              .findFirst()
              .orElseThrow();
      trunks.put(link.name(), trunk);
      List<End> both = new ArrayList<>();
      for (Port port : List.of(trunk.a(), trunk.b())) {
        found.end(port).ifPresent(device -> both.add(new End(port.switchName(), false, device)));
      }
      ends.put(link.name(), both);
    }
    for (FoundHost host : discovery.usedHosts()) {
      Port entry = discovery.roles().portOf(host);
      hostPorts.put(host.name(), found.end(entry).orElseThrow());
      Port own = host.port();
      ends.put(
          Objects.requireNonNull(plugs.link(host.name(), 1)).name(),
          own == null
              ? List.of()
              : List.of(
                  new End(host.name(), true, host.end()),
                  new End(entry.switchName(), false, found.end(own).orElseThrow())));
    }
  }

  /** Adds a link that a baseline has built, with its ends in the order of its nodes. */
  void add(Link link, End a, End b) {
    ends.put(link.name(), List.of(a, b));
    if (a.atHost) {
      hostPorts.put(a.node, b.device);
    }
  }

  /** In the order of the link's nodes; none for a patch, or a client that is wired to a router. */
  List<End> bothEnds(String link) {
    return Objects.requireNonNull(ends.get(link), link);
  }

  /** The ends that are ports of switches: two, one for a link to a host, or none as above. */
  public List<NetworkInterface> ends(String link) {
    return bothEnds(link).stream().filter(end -> !end.atHost).map(End::device).toList();
  }

  /** By name, the links between switches. */
  Map<String, Trunk> trunks() {
    return trunks;
  }

  /** The interfaces with which the fabric's links end at a switch. */
  List<String> portsOf(String switchName) {
    return ends.values().stream()
        .flatMap(List::stream)
        .filter(end -> !end.atHost && end.node.equals(switchName))
        .map(end -> end.device.name())
        .distinct()
        .toList();
  }

  /** The port by which a host's packets enter the fabric: its own, or its router's. */
  public NetworkInterface portOf(String host) {
    return Objects.requireNonNull(hostPorts.get(host), host);
  }

  static void set(Shell shell, Path namespace, String name, boolean up) {
    // The user may have deleted the link meanwhile.
    var _ = shell.attemptIn(namespace, "", "ip link set dev " + name + (up ? " up" : " down"));
  }
}
