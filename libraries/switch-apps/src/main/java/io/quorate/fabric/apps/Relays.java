package io.quorate.fabric.apps;

import io.quorate.fabric.apps.L3App.Gateway;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The way to the switches that can route out of one gateway: those that its VLAN reaches, or the
 * one that does its source NAT. Any other switch passes a packet on unrouted, in a VLAN of the same
 * tenant.
 *
 * @param hops by the name of the switch that relays
 */
record Relays(SortedSet<String> ends, Map<String, Hop> hops) {

  record Goal(Router router, Gateway gateway) {}

  record Hop(int port, int vlan, boolean untagged, int distance) {}

  /** Both ends of a link between switches. */
  private record Trunk(Port near, Port far) {
    boolean carries(int vlan) {
      return near.carries(vlan) && far.carries(vlan) && near.stripsTag(vlan) == far.stripsTag(vlan);
    }
  }

  /** What a host's port changes only if it is the first or last of a VLAN on its switch. */
  private record Layout(
      Map<String, List<Trunk>> trunks, Map<Integer, SortedSet<String>> switchesWithHosts) {

    static Layout of(FabricView now, List<Integer> vlans) {
      Map<String, List<Trunk>> trunks = new LinkedHashMap<>();
      Map<Integer, SortedSet<String>> switches = new LinkedHashMap<>();
      vlans.forEach(vlan -> switches.put(vlan, new TreeSet<>()));
      Cabling cabling = Cabling.of(now);
      for (Port port : now.allPorts()) {
        if (port.edge()) {
          switches.getOrDefault(port.untagged(), new TreeSet<>()).add(port.switchName());
          port.tagged()
              .forEach(vlan -> switches.getOrDefault(vlan, new TreeSet<>()).add(port.switchName()));
        } else {
          String far = cabling.farEnds().getOrDefault(Cabling.name(port), Cabling.name(port));
          trunks
              .computeIfAbsent(port.switchName(), _ -> new ArrayList<>())
              .add(new Trunk(port, now.port(far)));
        }
      }
      return new Layout(trunks, switches);
    }

    SortedSet<String> withHosts(int vlan) {
      return switchesWithHosts.getOrDefault(vlan, new TreeSet<>());
    }

    /** Breadth first; {@code vlanOf} is empty for a link that cannot be used. */
    Map<String, Hop> toward(SortedSet<String> ends, Function<Trunk, OptionalInt> vlanOf) {
      Map<String, Hop> hops = new LinkedHashMap<>();
      ArrayDeque<String> open = new ArrayDeque<>(ends);
      while (!open.isEmpty()) {
        String at = open.remove();
        int distance = hops.containsKey(at) ? hops.get(at).distance() + 1 : 1;
        for (Trunk trunk : trunks.getOrDefault(at, List.of())) {
          Port far = trunk.far();
          if (!ends.contains(far.switchName()) && !hops.containsKey(far.switchName())) {
            vlanOf
                .apply(trunk)
                .ifPresent(vlan -> {
                  hops.put(
                      far.switchName(), new Hop(far.number(), vlan, far.stripsTag(vlan), distance));
                  open.add(far.switchName());
                });
          }
        }
      }
      return hops;
    }

    /** These switches, and those that they reach over the links that {@code vlanOf} accepts. */
    SortedSet<String> around(SortedSet<String> start, Function<Trunk, OptionalInt> vlanOf) {
      SortedSet<String> reached = new TreeSet<>(start);
      reached.addAll(toward(start, vlanOf).keySet());
      return reached;
    }
  }

  /**
   * The match for the switches' own addresses: {@link FabricView#MAC} and every {@link #source}.
   */
  static final String OWN_ADDRESSES = "02:7b:00:00:00:00/ff:ff:ff:ff:fe:00";

  private static final long SOURCE = 0x027b_0000_0100L;
  private static final int DISTANCE_MAX = 0xff;

  /**
   * The source address of a packet that is yet to be routed and does not come straight from its
   * sender. It tells how far the last switch was from the goal, and is 0 for none.
   */
  static Mac source(int distance) {
    return new Mac(SOURCE + Math.min(distance, DISTANCE_MAX));
  }

  static boolean isSource(Mac mac) {
    return (mac.bits() & ~DISTANCE_MAX) == SOURCE;
  }

  static Relays of(FabricView now, Goal goal) {
    Layout layout = layout(now);
    int own = goal.gateway().vlan();
    SortedSet<String> ends =
        goal.gateway().snat()
            ? natSwitches(now, goal)
            : layout.around(
                layout.withHosts(own),
                trunk -> trunk.near().up() ? carried(trunk, List.of(own)) : OptionalInt.empty());
    List<Integer> vlans = goal.router().insideVlans();
    Map<Integer, SpanningTree> trees = new LinkedHashMap<>();
    return new Relays(
        ends,
        layout.toward(
            ends,
            trunk ->
                vlans.stream()
                    .filter(_ -> trunk.near().up()) // A tree holds all of the parallel links.
                    .filter(vlan ->
                        trees
                            .computeIfAbsent(vlan, _ -> now.shared(SpanningTree::of, vlan))
                            .forwards(trunk.near()))
                    .mapToInt(vlan -> vlan)
                    .findFirst()));
  }

  /**
   * Refuses trunks that cut a gateway's VLAN in two or hide its source NAT, even if all links are
   * up. Other VLANs that cannot reach it get a warning: two sites may each route their own.
   */
  static void requireWay(FabricView now, Goal goal, Consumer<String> warn) {
    Layout layout = layout(now);
    Gateway gateway = goal.gateway();
    SortedSet<String> ends =
        gateway.snat() ? natSwitches(now, goal) : layout.withHosts(gateway.vlan());
    if (gateway.snat() && ends.size() != 1) {
      throw new IllegalArgumentException(
          "the outside of %s has hosts on %s; source NAT needs them on exactly one switch"
              .formatted(
                  gateway.address(), ends.isEmpty() ? "no switch" : String.join(" and ", ends)));
    }
    if (ends.isEmpty()) {
      return;
    }
    SortedSet<String> first = new TreeSet<>(List.of(ends.getFirst()));
    SortedSet<String> inVlan = reach(layout, first, List.of(gateway.vlan()), ends, Relays::refuse);
    SortedSet<String> senders = new TreeSet<>();
    goal.router().insideVlans().forEach(vlan -> senders.addAll(layout.withHosts(vlan)));
    Consumer<String> blocked = gateway.snat() ? Relays::refuse : warn;
    var _ =
        reach(
            layout, gateway.snat() ? first : inVlan, goal.router().insideVlans(), senders, blocked);
  }

  private static void refuse(String why) {
    throw new IllegalArgumentException(why);
  }

  /** The switches that these VLANs reach; reports each link between them and a wanted one. */
  private static SortedSet<String> reach(
      Layout layout,
      SortedSet<String> start,
      List<Integer> vlans,
      SortedSet<String> wanted,
      Consumer<String> blocked) {
    SortedSet<String> reached = layout.around(start, trunk -> carried(trunk, vlans));
    SortedSet<String> missed = new TreeSet<>(wanted);
    missed.removeAll(reached);
    for (Map.Entry<String, Hop> each : layout.toward(missed, _ -> OptionalInt.of(0)).entrySet()) {
      for (Trunk trunk : layout.trunks().getOrDefault(each.getKey(), List.of())) {
        if (reached.contains(each.getKey()) && trunk.near().number() == each.getValue().port()) {
          blocked.accept(
              "routed packets cannot cross the link %s-%s, which does not carry VLAN %s; add it to that trunk"
                  .formatted(
                      each.getKey(),
                      trunk.far().switchName(),
                      String.join(" or ", vlans.stream().map(Object::toString).toList())));
        }
      }
    }
    return reached;
  }

  private static Layout layout(FabricView now) {
    return now.shared(
        Layout::of, now.facts(Gateway.class).stream().map(Gateway::vlan).distinct().toList());
  }

  private static OptionalInt carried(Trunk trunk, List<Integer> vlans) {
    return vlans.stream().filter(trunk::carries).mapToInt(vlan -> vlan).findFirst();
  }

  private static SortedSet<String> natSwitches(FabricView now, Goal goal) {
    SortedSet<String> names = new TreeSet<>();
    goal.router().portsOutside(now, goal.gateway()).forEach(port -> names.add(port.switchName()));
    return names;
  }

  /** A packet must come nearer with each hop, so it cannot loop while switches disagree. */
  void addEntries(Table own, String switchName, String match) {
    Hop hop = Objects.requireNonNull(hops.get(switchName));
    for (int distance = 1; distance <= hop.distance(); distance++) {
      own.add(210, match + ",dl_src=" + source(distance), "drop");
    }
    own.add(
        200,
        match,
        "set_field:" + source(hop.distance()) + "->eth_src",
        "set_field:" + FabricView.MAC + "->eth_dst",
        hop.untagged() ? "pop_vlan" : Vlans.set(hop.vlan()),
        "output:" + hop.port());
  }
}
