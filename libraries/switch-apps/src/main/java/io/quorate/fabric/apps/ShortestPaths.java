package io.quorate.fabric.apps;

import static io.quorate.fabric.apps.L2Stage.DISPATCH;
import static io.quorate.fabric.apps.L2Stage.FORWARD;
import static io.quorate.fabric.apps.L2Stage.HASH;
import static io.quorate.fabric.apps.L2Stage.LEARN;
import static io.quorate.fabric.apps.L2Stage.NEXT_HOP;
import static io.quorate.fabric.apps.L2Stage.OUTPUT;

import io.quorate.fabric.Host;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Register;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Spreads IPv4 between the file's hosts over equal-cost paths. The first switch replaces the
 * Ethernet destination with a <em>locator</em>, which names the last switch and its port, and the
 * last switch restores it, and shows the frame to the apps that follow L2.
 *
 * <p>Ethernet has no hop count, so no loop may form while switches disagree on which links are up.
 * A frame with a locator therefore moves only to a switch that is nearer when <em>all</em> links
 * are up. Where no such path is left, the first switch leaves the frame to the spanning tree.
 */
final class ShortestPaths {
  private static final long LOCATORS = 0x027b_8000_0000L;
  private static final String ANY_LOCATOR = "dl_dst=" + new Mac(LOCATORS) + "/ff:ff:80:00:00:00";

  /** The frame came from one of the file's hosts on this switch. */
  private static final int FROM_HOST = 1;

  /** The frame came with a locator that names this switch. */
  private static final int FROM_PATH = 2;

  private record Destination(int vlan, String switchName) {}

  private record Hop(Port out, boolean up) {}

  private final Table own;
  private final SwitchView now;
  private final Map<String, Integer> switchNumbers = new LinkedHashMap<>();

  /** {@link #FROM_HOST}, {@link #FROM_PATH} or 0. */
  private final Register origin;

  private ShortestPaths(Table own, SwitchView now) {
    this.own = own;
    this.now = now;
    this.origin = own.register("origin");
    now.fabric().switches().forEach(each -> switchNumbers.put(each.name(), switchNumbers.size()));
  }

  static void addEntries(Table own, SwitchView now) {
    ShortestPaths paths = new ShortestPaths(own, now);
    own.add(490, LEARN.in(own) + "," + ANY_LOCATOR, "drop");
    own.add(100, HASH.in(own), "drop");
    own.forEachPort(paths::addTransit);
    for (int vlan : now.vlans()) {
      paths
          .switchNumbers
          .keySet()
          .forEach(name -> own.piece(() -> paths.addNextHops(new Destination(vlan, name))));
    }
    now.fabric().networkHosts().forEach(host -> own.piece(() -> paths.addHost(host)));
  }

  /** Links outside the spanning tree take these frames too, and nothing is learned from them. */
  private void addTransit(Port port) {
    if (!port.edge()) {
      own.add(500, LEARN.in(own) + ",in_port=" + port.number() + "," + ANY_LOCATOR, HASH.run(own));
    }
  }

  /** Each switch hashes differently, or the second choice on a path would repeat the first. */
  private void addNextHops(Destination to) {
    List<Integer> ports = nextHops(to);
    if (ports.isEmpty()) {
      return;
    }
    Register choice = L2Stage.port(own);
    String match =
        Table.join(
            inVlan(to.vlan()), "dl_dst=" + locator(to.switchName(), 0) + "/ff:ff:ff:ff:00:00");
    own.add(
        200,
        HASH.in(own) + "," + match,
        hash(switchNumbers.getOrDefault(now.name(), 0), ports.size(), choice + "[]"),
        NEXT_HOP.run(own));
    for (int i = 0; i < ports.size(); i++) {
      own.add(
          200,
          Table.join(NEXT_HOP.in(own), match, choice.is(i)),
          choice.set(ports.get(i)),
          OUTPUT.run(own));
    }
  }

  /** The action that writes a number below {@code choices}, the same for a whole connection. */
  static String hash(int basis, int choices, String field) {
    return "multipath(symmetric_l3l4+udp," + basis + ",hrw," + choices + ",0," + field + ")";
  }

  private void addHost(Host host) {
    List<Port> aggregate = Cabling.aggregate(now, now.port(host.name()));
    Port port = aggregate.getFirst();
    Mac mac = new Mac(host.mac());
    Mac locator = locator(port.switchName(), port.number());
    boolean local = port.switchName().equals(now.name());
    for (int vlan : Stream.concat(Stream.of(port.untagged()), port.tagged().stream()).toList()) {
      if (local) {
        own.add(
            210,
            Table.join(HASH.in(own), inVlan(vlan), "dl_dst=" + locator),
            "set_field:" + mac + "->eth_dst",
            origin.set(FROM_PATH),
            DISPATCH.run(own));
        own.add(
            150,
            Table.join(FORWARD.in(own), origin.is(FROM_PATH), inVlan(vlan), "dl_dst=" + mac),
            L2Stage.port(own).set(port.number()),
            OUTPUT.run(own),
            FORWARD.set(own));
      } else if (!nextHops(new Destination(vlan, port.switchName())).isEmpty()) {
        own.add(
            150,
            Table.join(FORWARD.in(own), origin.is(FROM_HOST), inVlan(vlan), "dl_dst=" + mac),
            "clone(set_field:" + locator + "->eth_dst," + HASH.run(own) + ")");
      }
    }
    // Other senders stay on the tree, on which the answers to them depend for learning.
    for (Port each : local ? aggregate : List.<Port>of()) {
      own.add(
          220,
          Table.join(LEARN.in(own), origin.is(0), "ip,in_port=" + each.number(), "dl_src=" + mac),
          origin.set(FROM_HOST),
          own.resubmit());
    }
  }

  private Mac locator(String switchName, int port) {
    return new Mac(
        LOCATORS | (long) switchNumbers.getOrDefault(switchName, 0) << Short.SIZE | port);
  }

  private static String inVlan(int vlan) {
    return vlan == 0 ? "" : Vlans.match(vlan);
  }

  private List<Integer> nextHops(Destination to) {
    return now.shared(ShortestPaths::nextHopsOfAll, to).getOrDefault(now.name(), List.of());
  }

  /** By switch, the ports that begin a shortest path whose links are all up. */
  private static Map<String, List<Integer>> nextHopsOfAll(FabricView now, Destination to) {
    Map<String, List<Hop>> towards = now.shared(ShortestPaths::hopsTowards, to.vlan());
    Map<String, Integer> distances = new LinkedHashMap<>();
    Map<String, List<Integer>> ports = new LinkedHashMap<>();
    ArrayDeque<String> border = new ArrayDeque<>(List.of(to.switchName()));
    distances.put(to.switchName(), 0);
    for (String near = border.poll(); near != null; near = border.poll()) {
      int distance = distances.getOrDefault(near, 0) + 1;
      boolean reaches = distance == 1 || ports.containsKey(near);
      for (Hop hop : towards.getOrDefault(near, List.of())) {
        String far = hop.out().switchName();
        Integer known = distances.putIfAbsent(far, distance);
        if (known == null) {
          border.add(far);
        }
        if (reaches && hop.up() && (known == null || known == distance)) {
          ports.computeIfAbsent(far, _ -> new ArrayList<>()).add(hop.out().number());
        }
      }
    }
    return ports;
  }

  /** By switch, its neighbours' ports to it. Parallel links give a port once for each. */
  private static Map<String, List<Hop>> hopsTowards(FabricView now, int vlan) {
    Map<String, List<Hop>> hops = new LinkedHashMap<>();
    for (Cabling.Trunk trunk : Cabling.of(now).trunks().values()) {
      if (!trunk.backup() && trunk.carries(now, vlan)) {
        for (Port end : List.of(now.port(trunk.a()), now.port(trunk.b()))) {
          hops.computeIfAbsent(end.peer(), _ -> new ArrayList<>())
              .add(new Hop(Cabling.aggregate(now, end).getFirst(), end.up()));
        }
      }
    }
    return hops;
  }
}
