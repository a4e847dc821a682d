package io.quorate.control.apps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Vxlan;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Table;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.Scope;
import io.quorate.openflow.SwitchAction;
import io.quorate.openflow.SwitchListener;
import io.quorate.openflow.SwitchSettings;
import io.quorate.openflow.SwitchTables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the scenarios again with Open vSwitch beside one pipeline. Both get the same entries and
 * frames, and must send the same; tunnel frames pass a real VXLAN port.
 */
@Tag("long")
@Tag("real")
final class RealBridgeTest {

  private static final int PORTS = 17;
  private static final long UNDERLAY_MAC = 0x0200_0000_7701L;
  private static final int PCAP_HEADER_BYTES = 24;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"s1", "s2"})
  void openVSwitchSendsWhatThePipelineSendsAndReadsBackItsEntries(String name) throws Exception {
    SwitchSettings settings = SwitchSettings.of(List.of(OpenFlowVersion.V13), Patience.LIMIT);
    try (DummyOvs ovs = DummyOvs.startWithTunnels(directory)) {
      build(ovs, new Cloud("s1", "s2", "s3").wires, name);
      try (OpenFlowSwitch bridge = OpenFlowSwitch.connect(ovs.bridgeSocket("br-int"), settings);
          OpenFlowSwitch underlay = OpenFlowSwitch.connect(ovs.bridgeSocket("br-phy"), settings)) {
        Shadow shadow = new Shadow(bridge, underlay);
        bridge.listen(shadow);
        // The pipeline's clock stands still, so the switch's meters must not refill either.
        ovs.control("time/stop");
        for (Method scenario : scenarios()) {
          ovs.tool("ovs-ofctl", "del-flows", "br-int");
          ovs.tool("ovs-ofctl", "-O", "OpenFlow13", "del-meters", "br-int");
          ovs.control("dpctl/flush-conntrack");
          CloudScenarios test =
              (CloudScenarios) scenario.getDeclaringClass().getDeclaredConstructor().newInstance();
          shadow.follow(test.cloud.wires.box(name), scenario.getName());
          scenario.invoke(test);
        }
        assertThat(shadow.differences).isEmpty();
        assertThat(shadow.frames).isGreaterThan(100);
      }
    }
  }

  private static List<Method> scenarios() {
    return Stream.of(
            LogicalSwitchingTest.class,
            LogicalRoutingTest.class,
            GatewayTest.class,
            SecurityGroupsTest.class)
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method ->
            method.isAnnotationPresent(Test.class) && !method.isAnnotationPresent(Tag.class))
        .sorted(Comparator.comparing(Method::getName))
        .toList();
  }

  private static IntStream ports() {
    return IntStream.concat(IntStream.rangeClosed(1, PORTS), IntStream.of(Wires.PHYSICAL));
  }

  private void build(DummyOvs ovs, Wires wires, String name) throws IOException {
    ovs.addBridge("br-int", ports().toArray());
    ovs.addBridge("br-phy", Wires.TUNNEL);
    StringBuilder command = new StringBuilder("ovs-vsctl add-port br-int vx -- set interface vx");
    command.append(
        " type=vxlan options:remote_ip=flow options:key=flow ofport_request=" + Wires.TUNNEL);
    command.append(" -- set bridge br-phy other-config:hwaddr=" + new Mac(UNDERLAY_MAC));
    command.append(" -- set interface br-phy-100 options:tx_pcap=100.pcap");
    // Cached datapath flows would follow a change only after a while.
    command.append(" -- set Open_vSwitch . other_config:flow-limit=0");
    ports()
        .forEach(n ->
            command.append(" -- set interface br-int-%d options:tx_pcap=%d.pcap".formatted(n, n)));
    ovs.tool(command.toString().split(" ", -1));
    ovs.tool("ovs-ofctl", "add-flow", "br-phy", "in_port=LOCAL,actions=output:" + Wires.TUNNEL);
    ovs.control("netdev-dummy/ip4addr", "br-phy", wires.box(name).address + "/24");
    ovs.control("ovs/route/add", "192.168.77.0/24", "br-phy");
    for (Wires.Box peer : wires.boxes.values()) {
      ovs.control("tnl/neigh/set", "br-phy", peer.address.toString(), "02:00:00:00:77:02");
    }
  }

  private final class Shadow implements Wires.Tap, SwitchListener {
    private final OpenFlowSwitch bridge;
    private final OpenFlowSwitch underlay;
    private final List<String> packetIns = new CopyOnWriteArrayList<>();
    private final List<String> differences = new ArrayList<>();
    private final Map<Integer, Integer> bytesRead = new TreeMap<>();
    private Wires.@Nullable Box box;
    private String scenario = "";
    private boolean behind;
    private int frames;

    Shadow(OpenFlowSwitch bridge, OpenFlowSwitch underlay) {
      this.bridge = bridge;
      this.underlay = underlay;
    }

    void follow(Wires.Box followed, String name) {
      box = followed;
      scenario = name;
      behind = true;
      followed.tap = this;
    }

    @Override
    public void updated(Update update) {
      behind = true;
      if (!update.staleCookies().isEmpty()) {
        bridge.apply(List.of(), update.staleCookies());
      }
    }

    @Override
    public void flushed(int zone) {
      bridge.flushConnections(zone);
    }

    private void catchUp() {
      Entries all = Objects.requireNonNull(box).entries();
      List<Flow> flows = all.flows().stream().filter(it -> !Table.isLearned(it.cookie())).toList();
      bridge.synchroniseOnce(
          SwitchTables.of(new Entries(all.groups(), flows, all.meters())),
          Scope.of(cookie -> !Table.isLearned(cookie), _ -> true, _ -> true));
      Set<Flow> missing = new LinkedHashSet<>(flows);
      bridge.readFlows().forEach(read -> read.flow().ifPresent(missing::remove));
      assertThat(missing).as("entries that read back differently").isEmpty();
      behind = false;
    }

    @Override
    public void processed(
        byte[] frame, int port, TunnelKey tunnel, int table, List<Wires.Out> outs) {
      if (behind) {
        catchUp();
      }
      frames++;
      inject(frame, port, tunnel, table);
      List<String> expected =
          outs.stream().map(it -> line(it.port(), it.tunnel(), it.frame())).sorted().toList();
      long awaited = outs.stream().filter(out -> out.port() == Ports.CONTROLLER).count();
      try {
        DummyOvs.await(
            scenario + ": no packet-in for " + PacketText.of(frame),
            () -> packetIns.size() >= awaited);
        List<String> sent = takeSent();
        if (!sent.equals(expected)) {
          differences.add(
              "%s: %s by port %d gives %s, not %s"
                  .formatted(scenario, PacketText.of(frame), port, sent, expected));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** The switch has sent all its frames when it confirms a packet-out. */
    private void inject(byte[] frame, int port, TunnelKey tunnel, int table) {
      if (port == Wires.TUNNEL && table == 0) {
        byte[] outer =
            Vxlan.frame(2, tunnel.source(), tunnel.destination(), (int) tunnel.id(), frame);
        Ethernet.setDestination(outer, UNDERLAY_MAC);
        underlay.packetOut(outer, port, SwitchAction.of(List.of(new Action.Output(Ports.LOCAL))));
      } else {
        bridge.packetOut(
            frame,
            port,
            SwitchAction.of(new Command.Resubmit("", port, tunnel, table, frame).actions()));
      }
      bridge.features();
    }

    @Override
    public void packetIn(SwitchListener.PacketIn packet) {
      packetIns.add(line(Ports.CONTROLLER, packet.tunnel(), packet.frame().toArray()));
    }

    private List<String> takeSent() throws IOException {
      List<String> sent = new ArrayList<>(packetIns);
      packetIns.clear();
      for (int port : IntStream.concat(ports(), IntStream.of(Wires.TUNNEL)).toArray()) {
        ByteBuffer capture =
            ByteBuffer.wrap(Files.readAllBytes(directory.resolve(port + ".pcap")))
                .order(ByteOrder.nativeOrder());
        capture.position(bytesRead.getOrDefault(port, PCAP_HEADER_BYTES));
        while (capture.hasRemaining()) {
          byte[] frame = new byte[capture.position(capture.position() + 12).getInt()];
          capture.get(frame);
          sent.add(port == Wires.TUNNEL ? tunnelLine(frame) : line(port, TunnelKey.NONE, frame));
        }
        bytesRead.put(port, capture.position());
      }
      return sent.stream().sorted().toList();
    }
  }

  private static String tunnelLine(byte[] outer) {
    int at = Vxlan.at(outer);
    TunnelKey key = new TunnelKey(Vxlan.vni(outer, at), 0, Ipv4.destination(outer, Ipv4.at(outer)));
    return line(Wires.TUNNEL, key, Vxlan.inner(outer, at));
  }

  private static String line(int port, TunnelKey key, byte[] frame) {
    boolean keyed = port == Wires.TUNNEL || port == Ports.CONTROLLER;
    return "%d %s %s #%x"
        .formatted(
            port,
            keyed ? Long.toHexString(key.id()) + "@" + new Ip(key.destination()) : "",
            PacketText.of(frame),
            Arrays.hashCode(frame));
  }
}
