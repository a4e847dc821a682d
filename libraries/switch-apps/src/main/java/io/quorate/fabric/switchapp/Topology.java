package io.quorate.fabric.switchapp;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The ports: the fabric's description combined with link states and VLANs. */
final class Topology {

  private final List<Port> ports;
  private final Map<String, Port> portsByName = new LinkedHashMap<>();
  private final Map<String, List<Port>> portsBySwitch = new LinkedHashMap<>();
  private final Set<String> hosts = new LinkedHashSet<>();

  Topology(Fabric fabric, List<Link> liveLinks, List<Port> published) {
    fabric.networkHosts().forEach(host -> hosts.add(host.name()));
    ports = readPorts(fabric, liveLinks, published);
    for (Port port : ports) {
      portsBySwitch.computeIfAbsent(port.switchName(), _ -> new ArrayList<>()).add(port);
      if (hosts.contains(port.peer())) {
        portsByName.merge(port.peer(), port, (one, other) -> inUse(fabric, one, other));
      }
      portsByName.putIfAbsent(port.switchName() + ":" + port.peer(), port);
      portsByName.put(port.switchName() + ":" + port.name(), port);
      portsByName.put(port.switchName() + ":" + port.number(), port);
    }
  }

  /** Of a host's two ports, one that is up; if both are, that of its first switch. */
  private static Port inUse(Fabric fabric, Port one, Port other) {
    if (one.up() != other.up()) {
      return one.up() ? one : other;
    }
    return fabric.host(one.peer()).attachedTo().equals(one.switchName()) ? one : other;
  }

  private List<Port> readPorts(Fabric fabric, List<Link> liveLinks, List<Port> published) {
    LinkPorts plugs = new LinkPorts(fabric);
    Set<String> live = new LinkedHashSet<>(liveLinks.stream().map(Link::name).toList());
    Set<String> hidden = new LinkedHashSet<>(fabric.hosts().stream().map(Host::name).toList());
    hidden.removeAll(hosts);
    Map<String, Port> byNumber = new LinkedHashMap<>();
    for (Switch each : fabric.switches()) {
      for (Switch.Port port : each.ports()) {
        Link link = plugs.link(each.name(), port.number());
        boolean edge = hosts.contains(port.peer()) || plugs.facesTunnel(each.name(), port.number());
        boolean up = link != null && live.contains(link.name());
        if (!hidden.contains(port.peer())) {
          byNumber.put(
              each.name() + ":" + port.number(),
              new Port(
                  each.name(), port.number(), port.name(), port.peer(), edge, up, 0, List.of()));
        }
      }
    }
    for (Port fact : published) {
      byNumber.computeIfPresent(
          fact.switchName() + ":" + fact.number(),
          (_, port) -> port.withVlans(fact.untagged(), fact.tagged()));
    }
    return List.copyOf(byNumber.values());
  }

  List<Port> ports() {
    return ports;
  }

  List<Port> ports(String switchName) {
    return List.copyOf(portsBySwitch.getOrDefault(switchName, List.of()));
  }

  Optional<Port> port(String switchName, int number) {
    return Optional.ofNullable(portsByName.get(switchName + ":" + number));
  }

  Port port(String name) {
    return find(portsByName, name, "port");
  }

  List<Integer> vlans() {
    SortedSet<Integer> vlans = new TreeSet<>();
    for (Port port : ports) {
      vlans.add(port.untagged());
      vlans.addAll(port.tagged());
    }
    return List.copyOf(vlans);
  }

  static <T> T find(Map<String, T> known, String name, String what) {
    T found = known.get(name);
    if (found == null) {
      throw AppErrors.refusal(
          "there is no " + what + " " + Entry.quoted(name),
          Nearest.advice(name, known.keySet(), "the choices are"));
    }
    return found;
  }
}
