package io.quorate.fabric.apps;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Port;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What L2 needs to know of the fabric's links, apart from their state. Ports are named {@code
 * SWITCH:NUMBER}.
 *
 * @param trunks the links between switches, by name
 * @param farEnds the other end of each port that leads to a switch
 * @param parallel for a port with others to the same neighbour, all of them in ascending order
 * @param dualHomed the hosts with links to two switches
 */
record Cabling(
    Map<String, Trunk> trunks,
    Map<String, String> farEnds,
    Map<String, List<String>> parallel,
    List<String> dualHomed) {

  /** A link between switches, and the ports at its ends. */
  record Trunk(String a, String b, boolean backup) {

    /** True if both ends carry the VLAN, and agree on its tag. */
    boolean carries(FabricView now, int vlan) {
      Port one = now.port(a);
      Port other = now.port(b);
      return one.carries(vlan)
          && other.carries(vlan)
          && one.stripsTag(vlan) == other.stripsTag(vlan);
    }
  }

  private record Neighbour(String ofSwitch, String name, boolean backup) {}

  static Cabling of(FabricView now) {
    return now.shared(Cabling::read, 0);
  }

  private static Cabling read(FabricView now, int unused) {
    Fabric fabric = now.fabric();
    LinkPorts plugs = new LinkPorts(fabric);
    Set<String> switches =
        new LinkedHashSet<>(fabric.switches().stream().map(Switch::name).toList());
    Cabling cabling =
        new Cabling(
            new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>(), new ArrayList<>());
    Map<Neighbour, List<String>> ports = new LinkedHashMap<>();
    Map<String, String> switchOfHost = new LinkedHashMap<>();
    for (Link link : fabric.links()) {
      boolean tunnel =
          Stream.of(link.a(), link.b())
              .anyMatch(end -> plugs.facesTunnel(end, plugs.port(link, end)));
      for (String node : List.of(link.a(), link.b())) {
        String peer = LinkPorts.peer(link, node);
        if (switches.contains(node) && !tunnel) {
          ports
              .computeIfAbsent(new Neighbour(node, peer, link.backup()), _ -> new ArrayList<>())
              .add(node + ":" + plugs.port(link, node));
        } else if (!tunnel && !switchOfHost.computeIfAbsent(node, _ -> peer).equals(peer)) {
          cabling.dualHomed.add(node);
        }
      }
      if (switches.contains(link.a()) && switches.contains(link.b())) {
        String a = link.a() + ":" + plugs.port(link, link.a());
        String b = link.b() + ":" + plugs.port(link, link.b());
        cabling.trunks.put(link.name(), new Trunk(a, b, link.backup()));
        cabling.farEnds.put(a, b);
        cabling.farEnds.put(b, a);
      }
    }
    ports.values().stream()
        .filter(all -> all.size() > 1)
        .forEach(all -> all.forEach(port -> cabling.parallel.put(port, all)));
    return cabling;
  }

  /** The trunks that are up, the one that has been up longest first. */
  static List<Trunk> liveTrunks(FabricView now) {
    return now.shared(Cabling::readLiveTrunks, 0);
  }

  private static List<Trunk> readLiveTrunks(FabricView now, int unused) {
    Map<String, Trunk> trunks = of(now).trunks();
    return now.liveLinks().stream()
        .map(link -> trunks.get(link.name()))
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * The ports that act as one link with this one, up or not: those to the same neighbour with the
   * same VLANs. The first stands for all.
   */
  static List<Port> aggregate(FabricView now, Port port) {
    Cabling cabling = of(now);
    List<String> parallel = cabling.parallel.get(name(port));
    if (parallel == null) {
      return List.of(port);
    }
    return parallel.stream()
        .map(now::port)
        .filter(other ->
            sameVlans(port, other)
                && sameVlans(cabling.farEnd(now, port), cabling.farEnd(now, other)))
        .toList();
  }

  /** The port itself if it leads to a host. */
  private Port farEnd(FabricView now, Port port) {
    return now.port(farEnds.getOrDefault(name(port), name(port)));
  }

  private static boolean sameVlans(Port one, Port other) {
    return one.untagged() == other.untagged() && one.tagged().equals(other.tagged());
  }

  static String name(Port port) {
    return port.switchName() + ":" + port.number();
  }
}
