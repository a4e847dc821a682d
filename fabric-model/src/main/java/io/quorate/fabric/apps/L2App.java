package io.quorate.fabric.apps;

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
import java.util.List;
import java.util.StringJoiner;

/**
 * A learning bridge that needs no controller: the switch learns by the {@code learn} action. A
 * later app forwards a frame by a lookup in this table.
 */
public class L2App implements SwitchApp<L2App.Config> {

  /**
   * The limits of learning.
   *
   * @param addresses how many addresses a host's port may learn
   * @param forget how long an address is kept after its last frame
   */
  public record Config(
      @Range(min = 1, max = 50_000) @Default("1000") int addresses,
      @Range(min = 1, max = 65_535) @Default("300s") Duration forget) {}

  /**
   * The bit of {@code metadata} that tells an app, after its lookup, that the frame was flooded.
   */
  static final String FLOODED = "0x8000000000000000/0x8000000000000000";

  // A frame passes the table several times; a register holds the stage.
  private static final int LEARN = 0;
  private static final int DISPATCH = 1;
  private static final int FORWARD = 2;
  private static final int FIND_PORT = 3;
  private static final int OUTPUT = 4;
  private static final int SPREAD_ARP = 5;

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
    List<SpanningTree> trees =
        now.vlans().stream().map(vlan -> SpanningTree.of(now, vlan)).toList();
    Register stage = stage(own);
    for (Port port : now.ports()) {
      String from = stage.is(LEARN) + ",in_port=" + port.number();
      String learn = learn(own, now, port, trees, config);
      own.add(210, from + ",arp", learn, "clone(" + run(own, SPREAD_ARP) + ")", run(own, DISPATCH));
      own.add(200, from, learn, run(own, DISPATCH));
      output(own, port);
    }
    trees.forEach(tree -> flood(own, now.ports(), tree));
    // Every switch has this address, so it is neither learned nor forwarded to.
    own.add(300, stage.is(LEARN) + ",dl_src=" + FabricView.MAC, run(own, FORWARD));
    own.add(200, stage.is(FORWARD) + ",dl_dst=" + FabricView.MAC, "drop");
    own.add(100, stage.is(FORWARD), run(own, FIND_PORT), run(own, OUTPUT), stage.set(FORWARD));
    own.add(100, stage.is(FIND_PORT), outPort(own).set(0));
    for (int other : List.of(LEARN, OUTPUT, SPREAD_ARP)) {
      own.add(100, stage.is(other), "drop");
    }
    // Only DISPATCH reaches the gotos, and this entry below them.
    own.add(0, "", run(own, FORWARD));
  }

  /** Passes on only what a later app wants. A lookup from there forwards the frame. */
  @Override
  public void addGotos(Table own, SwitchView now, Config config) {
    own.refuseUnusedGotos();
    own.addWantedGotos(stage(own).set(FORWARD));
  }

  /** The scope flushes a port's addresses when its state, its VLANs or a tree changes. */
  private static String learn(
      Table own, SwitchView now, Port port, List<SpanningTree> trees, Config config) {
    long hosts = port.edge() ? 1 : Math.max(1, now.fabric().hosts().size());
    String state =
        port.edge()
            ? port.up() + " " + port.untagged() + " " + port.tagged()
            : trees.stream().map(SpanningTree::ends).distinct().toList().toString();
    return own.learn(
        port.number() + " " + state,
        "priority=200,hard_timeout=" + config.forget().toSeconds(),
        "limit=" + Math.min(Pipeline.FLOWS_MAX / 2, hosts * config.addresses()),
        stage(own).is(FIND_PORT),
        "NXM_OF_VLAN_TCI[0..11],NXM_OF_ETH_DST[]=NXM_OF_ETH_SRC[]",
        "load:" + port.number() + "->" + outPort(own) + "[]");
  }

  private static void output(Table own, Port port) {
    String to = stage(own).is(OUTPUT) + "," + outPort(own).is(port.number());
    if (!port.edge()) {
      own.add(320, to + ",arp", nothing(own)); // SPREAD_ARP has sent it.
    }
    if (port.untagged() != 0) {
      own.add(
          310,
          to + "," + Vlans.match(port.untagged()),
          "clone(pop_vlan,output:" + port.number() + ")");
    }
    own.add(300, to, "output:" + port.number());
  }

  /**
   * ARP frames go to all switches, even if the first one answers them. Otherwise the others would
   * never learn a host that talks only to its gateway, and would flood all that they route to it.
   */
  private static void flood(Table own, List<Port> ports, SpanningTree tree) {
    Register stage = stage(own);
    int vlan = tree.vlan();
    String inVlan = vlan == 0 ? "" : "," + Vlans.match(vlan);
    for (Port port : ports) {
      if (port.carries(vlan) && !tree.forwards(port)) {
        own.add(400, stage.is(LEARN) + ",in_port=" + port.number() + inVlan, "drop");
      }
    }
    List<Port> all = ports.stream().filter(tree::forwards).toList();
    own.add(
        200,
        stage.is(SPREAD_ARP) + inVlan,
        outputs(own, all.stream().filter(port -> !port.edge()).toList(), vlan));
    own.add(
        210,
        stage.is(OUTPUT) + inVlan + ",arp",
        outputs(own, all.stream().filter(Port::edge).toList(), vlan));
    own.add(
        200,
        stage.is(OUTPUT) + inVlan,
        outputs(own, all, vlan),
        "set_field:" + FLOODED + "->metadata");
  }

  private static String outputs(Table own, List<Port> ports, int vlan) {
    if (ports.isEmpty()) {
      return nothing(own);
    }
    StringJoiner unchanged = new StringJoiner(",");
    StringJoiner stripped = new StringJoiner(",", "clone(pop_vlan,", ")").setEmptyValue("");
    ports.forEach(
        port -> (port.stripsTag(vlan) ? stripped : unchanged).add("output:" + port.number()));
    return Table.join(unchanged.toString(), stripped.toString());
  }

  /** Ends a search without {@code drop}, which a sampler would take for the frame's end. */
  private static String nothing(Table own) {
    return outPort(own).set(0);
  }

  private static String run(Table own, int stage) {
    return stage(own).set(stage) + "," + own.resubmit();
  }

  private static Register stage(Table own) {
    return own.register("stage");
  }

  private static Register outPort(Table own) {
    return own.register("port");
  }
}
