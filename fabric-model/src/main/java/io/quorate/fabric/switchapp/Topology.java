package io.quorate.fabric.switchapp;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.file.Entry;
import io.quorate.fabric.file.Nearest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Ports and hosts: the fabric's description combined with link states, VLANs and leases. */
final class Topology {

  private final List<Port> ports;
  private final Map<String, Port> portsByName = new LinkedHashMap<>();
  private final Map<String, List<Host>> hosts = new LinkedHashMap<>();

  Topology(Fabric fabric, List<Link> liveLinks, List<Port> published, List<AddressLease> leases) {
    fabric.hosts().forEach(host -> hosts.put(host.name(), new ArrayList<>()));
    ports = readPorts(fabric, liveLinks, published);
    for (Port port : ports) {
      if (port.edge()) {
        portsByName.put(port.peer(), port);
      }
      portsByName.putIfAbsent(port.switchName() + ":" + port.peer(), port);
      portsByName.put(port.switchName() + ":" + port.name(), port);
      portsByName.put(port.switchName() + ":" + port.number(), port);
    }
    for (Host host : fabric.hosts()) {
      Stream<Host> leased =
          leases.stream()
              .filter(lease -> lease.mac().bits() == host.mac())
              .map(lease -> host.withIpv4(lease.ip().bits()));
      hosts.put(host.name(), host.usesDhcp() ? leased.toList() : List.of(host));
    }
  }

  private List<Port> readPorts(Fabric fabric, List<Link> liveLinks, List<Port> published) {
    Set<List<String>> live = new LinkedHashSet<>();
    for (Link link : liveLinks) {
      live.add(List.of(link.a(), link.b()));
      live.add(List.of(link.b(), link.a()));
    }
    Map<List<String>, Port> byEnds = new LinkedHashMap<>();
    for (Switch each : fabric.switches()) {
      for (Switch.Port port : each.ports()) {
        List<String> ends = List.of(each.name(), port.peer());
        boolean edge = hosts.containsKey(port.peer());
        byEnds.put(
            ends,
            new Port(
                each.name(),
                port.number(),
                port.name(),
                port.peer(),
                edge,
                live.contains(ends),
                0,
                List.of()));
      }
    }
    for (Port fact : published) {
      byEnds.computeIfPresent(
          List.of(fact.switchName(), fact.peer()),
          (_, port) -> port.withVlans(fact.untagged(), fact.tagged()));
    }
    return List.copyOf(byEnds.values());
  }

  List<Port> ports() {
    return ports;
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

  List<Host> hosts() {
    return hosts(hosts.keySet());
  }

  List<Host> hosts(Collection<String> names) {
    return names.stream().distinct().flatMap(name -> find(hosts, name, "host").stream()).toList();
  }

  private static <T> T find(Map<String, T> known, String name, String what) {
    T found = known.get(name);
    if (found == null) {
      throw AppErrors.refusal(
          "there is no " + what + " " + Entry.quoted(name),
          Nearest.advice(name, known.keySet(), "the choices are"));
    }
    return found;
  }
}
