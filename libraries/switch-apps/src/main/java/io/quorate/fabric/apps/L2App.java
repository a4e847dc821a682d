package io.quorate.fabric.apps;

import static io.quorate.fabric.apps.L2Stage.AGGREGATE;
import static io.quorate.fabric.apps.L2Stage.DISPATCH;
import static io.quorate.fabric.apps.L2Stage.FIND_PORT;
import static io.quorate.fabric.apps.L2Stage.FLOOD_LINK;
import static io.quorate.fabric.apps.L2Stage.FORWARD;
import static io.quorate.fabric.apps.L2Stage.LEARN;
import static io.quorate.fabric.apps.L2Stage.OUTPUT;
import static io.quorate.fabric.apps.L2Stage.PICK_LINK;
import static io.quorate.fabric.apps.L2Stage.SPREAD_ARP;

import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.switchapp.Default;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Range;
import io.quorate.fabric.switchapp.Register;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/**
 * A learning bridge that needs no controller: the switch learns by the {@code learn} action. A
 * later app forwards a frame by a lookup in this table.
 */
public class L2App implements SwitchApp<L2App.Config> {

  /**
   * The limits of learning, and the choice of paths.
   *
   * @param addresses how many addresses a host's port may learn
   * @param forget how long an address is kept after its last frame
   * @param shortestPaths whether IPv4 between the file's hosts is spread over all shortest paths
   */
  public record Config(
      @Range(min = 1, max = 50_000) @Default("1000") int addresses,
      @Range(min = 1, max = 65_535) @Default("300s") Duration forget,
      @Default("no") boolean shortestPaths) {}

  /** Differs from the bases with which switches choose a path, so the choices are independent. */
  private static final int AGGREGATE_BASIS = 0xffff;

  @Override
  public List<String> names() {
    return List.of("L2");
  }

  @Override
  public String owns() {
    return "the port of each Ethernet address";
  }

  @Override
  public void entries(Table own, SwitchView now, Config config) {
    // Every switch has this address, so it is neither learned nor forwarded to.
    own.add(300, LEARN.in(own) + ",dl_src=" + FabricView.MAC, FORWARD.run(own));
    own.add(200, FORWARD.in(own) + ",dl_dst=" + FabricView.MAC, "drop");
    own.add(100, FORWARD.in(own), FIND_PORT.run(own), OUTPUT.run(own), FORWARD.set(own));
    own.add(100, FIND_PORT.in(own), nothing(own));
    for (L2Stage other : List.of(LEARN, OUTPUT, SPREAD_ARP)) {
      own.add(100, other.in(own), "drop");
    }
    // Only DISPATCH reaches the gotos, and this entry below them.
    own.add(0, "", FORWARD.run(own));
    own.forEachPort(port -> addPort(own, now, port, config));
    own.piece(() -> now.vlans().forEach(vlan -> own.piece(() -> flood(own, now, vlan))));
    if (config.shortestPaths()) {
      own.piece(() -> ShortestPaths.addEntries(own, now));
    }
  }

  /** Passes on only what a later app wants. A lookup from there forwards the frame. */
  @Override
  public void addGotos(Table own, SwitchView now, Config config) {
    own.refuseUnusedGotos();
    own.addWantedGotos(FORWARD.set(own));
  }

  private static void addPort(Table own, SwitchView now, Port port, Config config) {
    List<Port> aggregate = Cabling.aggregate(now, port);
    String from = LEARN.in(own) + ",in_port=" + port.number();
    String learn = learn(own, now, aggregate, config);
    own.add(210, from + ",arp", learn, "clone(" + SPREAD_ARP.run(own) + ")", DISPATCH.run(own));
    own.add(200, from, learn, DISPATCH.run(own));
    if (!port.edge()
        && Gotos.after(now, own.number()).stream().anyMatch(app -> app.isCalled("DNAT"))) {
      // The client's switch must restore a reply that another switch has routed.
      own.add(310, from + ",ip,dl_src=" + FabricView.MAC, DISPATCH.run(own));
    }
    if (aggregate.getFirst().number() == port.number()) {
      output(own, aggregate);
    }
  }

  /** The scope flushes a port's addresses when its state, its VLANs or a tree changes. */
  private static String learn(Table own, SwitchView now, List<Port> aggregate, Config config) {
    Port port = aggregate.getFirst();
    long hosts = port.edge() ? 1 : Math.max(1, now.fabric().hosts().size());
    String state =
        port.edge()
            ? aggregate.stream().anyMatch(Port::up)
                + " "
                + port.untagged()
                + " "
                + port.tagged()
                + (Cabling.of(now).dualHomed().contains(port.peer())
                    ? " " + now.port(port.peer()).switchName()
                    : "")
            : now.shared(L2App::stateOfPaths, 0);
    return own.learn(
        port.number() + " " + state,
        "priority=200,hard_timeout=" + config.forget().toSeconds(),
        "limit=" + Math.min(Pipeline.FLOWS_MAX / 2, hosts * config.addresses()),
        FIND_PORT.in(own),
        "NXM_OF_VLAN_TCI[0..11],NXM_OF_ETH_DST[]=NXM_OF_ETH_SRC[]",
        "load:" + port.number() + "->" + L2Stage.port(own) + "[]");
  }

  /** The trees, and where the hosts with links to two switches are. */
  private static String stateOfPaths(FabricView now, int unused) {
    return now.vlans().stream().map(vlan -> SpanningTree.of(now, vlan).ends()).distinct().toList()
        + " "
        + Cabling.of(now).dualHomed().stream().map(host -> now.port(host).switchName()).toList();
  }

  private static void output(Table own, List<Port> aggregate) {
    Port port = aggregate.getFirst();
    String to = OUTPUT.in(own) + "," + L2Stage.port(own).is(port.number());
    if (!port.edge()) {
      own.add(320, to + ",arp", nothing(own)); // SPREAD_ARP has sent it.
    }
    if (port.untagged() != 0) {
      own.add(
          310,
          to + "," + Vlans.match(port.untagged()),
          "clone(pop_vlan," + send(own, aggregate) + ")");
    }
    own.add(300, to, send(own, aggregate));
    if (aggregate.size() > 1) {
      addAggregate(own, aggregate);
    }
    if (!port.edge()) {
      own.add(300, floodsTo(own, port), send(own, aggregate));
    }
  }

  /**
   * A hash picks a link, and a fast-failover group the next one if that is not live. A frame never
   * returns by a parallel link. A select group would not do: Open vSwitch recirculates for its
   * hash, and then skips the outputs that follow in a flood.
   */
  private static void addAggregate(Table own, List<Port> aggregate) {
    int first = aggregate.getFirst().number();
    Register choice = L2Stage.port(own);
    String to = AGGREGATE.in(own) + "," + choice.is(first);
    own.add(
        300,
        to,
        ShortestPaths.hash(AGGREGATE_BASIS, aggregate.size(), choice + "[16..31]"),
        PICK_LINK.run(own));
    List<Port> order = new ArrayList<>(aggregate);
    for (int i = 0; i < aggregate.size(); i++) {
      int id = L2Stage.register(own).number() << Short.SIZE | order.getFirst().number();
      StringBuilder group = new StringBuilder("group_id=" + id + ",type=ff");
      order.forEach(port ->
          group.append(",bucket=watch_port:%1$s,actions=output:%1$s".formatted(port.number())));
      own.addGroup(group.toString());
      own.add(300, PICK_LINK.in(own) + "," + choice.is(i << Short.SIZE | first), "group:" + id);
      own.add(310, to + ",in_port=" + order.getFirst().number(), nothing(own));
      Collections.rotate(order, -1);
    }
  }

  private static String floodsTo(Table own, Port first) {
    return FLOOD_LINK.in(own) + "," + L2Stage.port(own).is(first.number());
  }

  private static String send(Table own, List<Port> aggregate) {
    return aggregate.size() == 1
        ? "output:" + aggregate.getFirst().number()
        : sendBy(AGGREGATE, own, aggregate);
  }

  private static String sendBy(L2Stage stage, Table own, List<Port> aggregate) {
    int first = aggregate.getFirst().number();
    return "clone(" + L2Stage.port(own).set(first) + "," + stage.run(own) + ")";
  }

  /**
   * Both directions have an entry that drops, so that a link stays closed until the controller
   * removes them, even if the switch at its other end has missed an update.
   */
  private static void close(Table own, Port port, int vlan) {
    String inVlan = vlan == 0 ? "" : Vlans.match(vlan);
    own.add(400, Table.join(LEARN.in(own), "in_port=" + port.number(), inVlan), "drop");
    own.add(
        400,
        Table.join(floodsTo(own, port), port.stripsTag(vlan) ? Vlans.UNTAGGED : inVlan),
        "drop");
  }

  /**
   * ARP frames go to all switches, even if the first one answers them. Otherwise the others would
   * never learn a host that talks only to its gateway, and would flood all that they route to it.
   */
  private static void flood(Table own, SwitchView now, int vlan) {
    SpanningTree tree = SpanningTree.of(now, vlan);
    String inVlan = vlan == 0 ? "" : "," + Vlans.match(vlan);
    List<List<Port>> all = new ArrayList<>();
    for (Port port : now.ports()) {
      if (tree.forwards(port)) {
        List<Port> aggregate = Cabling.aggregate(now, port);
        if (aggregate.getFirst().number() == port.number()) {
          all.add(aggregate);
        }
      } else if (port.carries(vlan)) {
        close(own, port, vlan);
      }
    }
    own.add(
        200,
        SPREAD_ARP.in(own) + inVlan,
        outputs(own, all.stream().filter(each -> !each.getFirst().edge()).toList(), vlan));
    own.add(
        210,
        OUTPUT.in(own) + inVlan + ",arp",
        outputs(own, all.stream().filter(each -> each.getFirst().edge()).toList(), vlan));
    own.add(
        200,
        OUTPUT.in(own) + inVlan,
        outputs(own, all, vlan),
        now.facts(L3App.Gateway.class).isEmpty() ? "" : SharedBits.FLOODED.set(own, 1));
  }

  private static String outputs(Table own, List<List<Port>> aggregates, int vlan) {
    if (aggregates.isEmpty()) {
      return nothing(own);
    }
    StringJoiner unchanged = new StringJoiner(",");
    StringJoiner stripped = new StringJoiner(",", "clone(pop_vlan,", ")").setEmptyValue("");
    for (List<Port> each : aggregates) {
      Port first = each.getFirst();
      (first.stripsTag(vlan) ? stripped : unchanged)
          .add(first.edge() ? send(own, each) : sendBy(FLOOD_LINK, own, each));
    }
    return Table.join(unchanged.toString(), stripped.toString());
  }

  /** Ends a search without {@code drop}, which a sampler would take for the frame's end. */
  private static String nothing(Table own) {
    return L2Stage.port(own).set(0);
  }
}
