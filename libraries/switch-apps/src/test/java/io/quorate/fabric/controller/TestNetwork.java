package io.quorate.fabric.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Switch;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.switchapp.FabricView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Real flow pipelines and a controller, wired without latency. Hosts only collect frames. */
public final class TestNetwork {

  /** Three switches in a triangle; VLAN 30 is not routed. */
  public static final String CAMPUS =
      """
      fabric: test
      switches: [A, B, C]
      links: [{between: [A, B]}, {between: [B, C]}, {between: [A, C]}]
      hosts:
        - {host: a1, on: A, ip: 10.0.1.11/24}
        - {host: b1, on: B, ip: 10.0.1.12/24}
        - {host: c1, on: C, ip: 10.0.1.100/24}
        - {host: b2, on: B, ip: 10.0.2.12/24}
        - {host: c2, on: C, ip: 10.0.2.13/24}
        - {host: guest, on: A, ip: 10.0.3.11/24}
        - {host: trunk, on: B, ip: 10.0.2.50/24}
        - {host: laptop, on: A, ip: dhcp}
      pipeline:
        classifier: {table: 0, goto: VLAN}
        VLAN:
          table: 10
          goto: [DHCP, DNAT]
          config:
            access: {a1: 10, b1: 10, c1: 10, laptop: 10, b2: 20, c2: 20, guest: 30}
            trunk: {trunk: [20]}
        DHCP:
          table: 12
          goto: L2
          config:
            lease: 600s
            dns: 10.0.2.12
            pools: [{server: 10.0.1.1/24, vlan: 10, range: 10.0.1.100-10.0.1.102}]
        DNAT:
          table: 14
          goto: L2
          config:
            forward: [{protocol: udp, from: "10.0.2.100:53", to: "10.0.2.13:5353"}]
        L2: {table: 16, goto: [ARP, L3], config: {addresses: 3}}
        ARP: {table: 18}
        L3:
          table: 20
          lookup: L2
          config:
            errors-per-second: 5
            gateways: [{address: 10.0.1.1/24, vlan: 10}, {address: 10.0.2.1/24, vlan: 20}]
            routes: [{to: 172.16.0.0/12, via: 10.0.2.12}, {to: 172.16.5.0/24, via: 10.0.2.13}]
      """;

  public static final long ROUTER = FabricView.MAC.bits();
  private static final int STEPS_MAX = 1000;

  public final Fabric fabric;
  public final Controller controller;
  public final List<String> problems = new ArrayList<>();
  public final List<String> warnings = new ArrayList<>();

  /** The switches whose channel to the controller is cut. */
  public final Set<String> cut = new TreeSet<>();

  private final Map<String, Pipeline> pipelines = new TreeMap<>();
  private final Map<String, List<byte[]>> received = new TreeMap<>();
  private final Set<List<String>> down = new LinkedHashSet<>();
  private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
  private long nowNs;

  public TestNetwork(String text) {
    this(parse(text), SwitchApps.shipped(), Store.inMemory());
  }

  public TestNetwork(Fabric fabric, SwitchApps apps, Store store) {
    this.fabric = fabric;
    this.controller = new Controller(fabric, apps, store, 0);
    controller.enableCommands();
    for (Switch each : fabric.switches()) {
      Pipeline pipeline = new Pipeline(new Wires(each.name()));
      pipelines.put(each.name(), pipeline);
      controller.sync(each.name(), FlowBook.Entries.NONE).applyTo(pipeline, 0);
    }
  }

  public static Fabric parse(String text) {
    return FabricFile.parse(new TextFile("x.yaml", text));
  }

  public static String campusWith(String old, String replacement) {
    assertThat(CAMPUS).contains(old);
    return CAMPUS.replace(old, replacement);
  }

  /** The campus with one more app, in table 15 between DNAT and L2. */
  public static String campusWithApp(String name, String keys) {
    return campusWith("table: 14\n    goto: L2", "table: 14\n    goto: " + name)
        + "  "
        + name
        + ": {table: 15, goto: L2, "
        + keys
        + "}\n";
  }

  public long mac(String host) {
    return TestFabrics.host(fabric, host).mac();
  }

  /** The address of a host, or a dotted one. */
  public int ip(String name) {
    return name.contains(".") ? Ipv4Address.parse(name) : TestFabrics.host(fabric, name).ipv4();
  }

  public Pipeline pipeline(String name) {
    return Objects.requireNonNull(pipelines.get(name));
  }

  public List<Flow> learned(String name, int table) {
    return FlowBook.Entries.of(pipeline(name)).flows().stream()
        .filter(flow -> Controller.isLearned(flow) && flow.table() == table)
        .toList();
  }

  /** A datagram from port 4000. */
  public byte[] udp(String from, long nextHop, String to, int port) {
    return Udp.frame(nextHop, mac(from), ip(from), ip(to), 4000, port, new byte[] {1, 2, 3});
  }

  /** Returns the hosts that received something, once for each frame. */
  public List<String> send(String host, byte[] frame) {
    cross(host, TestFabrics.host(fabric, host).attachedTo(), frame);
    return settle();
  }

  public List<String> unicast(String from, String to) {
    return send(from, udp(from, mac(to), to, 9));
  }

  public List<String> broadcast(String from) {
    return send(from, udp(from, MacAddress.BROADCAST, "255.255.255.255", 9));
  }

  /** The one frame that the host received in the last step. */
  public byte[] frameAt(String host) {
    List<byte[]> frames = received.getOrDefault(host, List.of());
    assertThat(frames).as("frames at " + host).hasSize(1);
    return frames.getFirst();
  }

  public List<String> pass(int seconds) {
    nowNs += seconds * 1_000_000_000L;
    pipelines.values().forEach(each -> each.expire(nowNs));
    return controller.nextDeadlineNs() <= nowNs ? apply(controller.advance(nowNs)) : List.of();
  }

  public void link(String a, String b, boolean up) {
    for (List<String> ends : List.of(List.of(a, b), List.of(b, a))) {
      var _ = up ? down.remove(ends) : down.add(ends);
      String node = ends.getFirst();
      if (pipelines.containsKey(node) && !cut.contains(node)) {
        apply(controller.portStatus(node, port(node, ends.getLast()), up, nowNs));
      }
    }
  }

  public List<String> apply(Output output) {
    carryOut(output);
    return settle();
  }

  public int port(String name, String peer) {
    return portsOf(name)
        .filter(port -> port.peer().equals(peer))
        .findFirst()
        .orElseThrow()
        .number();
  }

  private Stream<Switch.Port> portsOf(String name) {
    return TestFabrics.switchNamed(fabric, name).ports().stream();
  }

  private List<String> settle() {
    received.clear();
    for (int step = 0; !queue.isEmpty(); step++) {
      assertThat(step).as("a frame loops").isLessThan(STEPS_MAX);
      queue.remove().run();
    }
    return received.entrySet().stream()
        .flatMap(each -> each.getValue().stream().map(_ -> each.getKey()))
        .toList();
  }

  private void carryOut(Output output) {
    problems.addAll(output.problems());
    warnings.addAll(output.warnings());
    output.updates().stream()
        .filter(each -> !cut.contains(each.switchName()))
        .forEach(each -> each.applyTo(pipeline(each.switchName()), nowNs));
    controller.takeCommands().stream()
        .filter(each -> !cut.contains(each.switchName()))
        .forEach(each -> queue.add(() -> carryOut(each)));
    output.packetOuts().stream()
        .filter(each -> !cut.contains(each.switchName()))
        .forEach(each -> new Wires(each.switchName()).output(each.port(), each.frame()));
  }

  private void carryOut(Command command) {
    switch (command) {
      case Command.Resubmit(String name, int inPort, TunnelKey tunnel, int table, byte[] frame) ->
          pipeline(name).process(frame, inPort, tunnel, table, nowNs);
      case Command.FlushZone(String name, int zone) -> pipeline(name).flushConnections(zone);
    }
  }

  private void cross(String from, String to, byte[] frame) {
    if (down.contains(List.of(from, to))) {
      return;
    }
    queue.add(
        pipelines.containsKey(to)
            ? () -> pipeline(to).process(frame, port(to, from), nowNs)
            : () -> received.computeIfAbsent(to, _ -> new ArrayList<>()).add(frame));
  }

  private final class Wires implements Datapath {
    private final String name;

    Wires(String name) {
      this.name = name;
    }

    @Override
    public void output(int number, byte[] frame) {
      portsOf(name)
          .filter(port -> port.number() == number)
          .forEach(port -> cross(name, port.peer(), frame));
    }

    @Override
    public void toController(byte[] frame, PacketIn about) {
      if (!cut.contains(name)) {
        queue.add(
            () -> carryOut(controller.packetIn(name, about.inPort(), about.table(), frame, nowNs)));
      }
    }

    @Override
    public Verdict run(int program, Frame frame, int inPort) {
      throw new AssertionError("a plain network has no programs");
    }

    @Override
    public boolean isLive(int port) {
      return true;
    }

    @Override
    public int[] ports() {
      return portsOf(name).mapToInt(Switch.Port::number).toArray();
    }
  }
}
