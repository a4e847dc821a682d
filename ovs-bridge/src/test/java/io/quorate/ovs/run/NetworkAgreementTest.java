package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fixture.Patience;
import io.quorate.openflow.FlowSync;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.Scope;
import io.quorate.openflow.SwitchFlow;
import io.quorate.openflow.SwitchTables;
import io.quorate.ovs.Live;
import io.quorate.ovs.controller.OpenFlowController;
import io.quorate.ovs.controller.SwitchStatus;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.sim.HostNode;
import io.quorate.sim.IpConfig;
import io.quorate.sim.Lane;
import io.quorate.sim.Tap;
import io.quorate.sim.network.Network;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Records what the hosts of the campus send in a simulated run, and sends these frames one by one
 * into a simulated and a live network whose hosts are silent.
 */
@Live(openVSwitch = true)
@Tag("long")
final class NetworkAgreementTest {
  private static final long STEP_NS = 20_000_000;

  private record HostFrame(String host, String hex) {
    HostFrame(String host, byte[] frame) {
      this(host, HexFormat.of().formatHex(frame));
    }
  }

  private final Map<String, RawPort> ports = new LinkedHashMap<>();
  private final List<HostFrame> received = new ArrayList<>();

  @AfterEach
  void closePorts() {
    ports.values().forEach(RawPort::close);
  }

  @Test
  void hostsGetTheSameFramesAndSwitchesTheSameEntries() throws IOException {
    Fabric fabric = TestNetwork.parse(TestNetwork.campus());
    Network simulated = new Network(fabric, 1);
    simulated.fabric().powerOn();
    simulated.fabric().hosts().values().forEach(each -> each.configure(IpConfig.NONE));
    List<HostFrame> expected = record(simulated, Lane::to);
    try (TestNetwork network = new TestNetwork(TestNetwork.campus(), LinkMode.DIRECT);
        OpenFlowController controller =
            new OpenFlowController(
                fabric,
                Store.inMemory(),
                name -> network.live.dial(name, Patience.LIMIT),
                _ -> {})) {
      fabric.hosts().forEach(each -> silence(network, each.name()));
      for (HostFrame each : script(fabric)) {
        Patience.until(
            "not synchronised", () -> controller.status().stream().allMatch(SwitchStatus::synced));
        // The datapath's cache follows a learned entry only after a moment.
        network.ovs("ovs-appctl revalidator/purge");
        byte[] frame = HexFormat.of().parseHex(each.hex());
        RawPort port = Objects.requireNonNull(ports.get(each.host()));
        port.send(frame, frame.length);
        port.flush();
        int before = expected.size();
        simulated.host(each.host()).transmit(frame);
        simulated.runFor(STEP_NS);
        var _ = Patience.comesTrue(() -> receive() >= expected.size());
        assertThat(received.subList(before, received.size()))
            .as("after %s", each)
            .containsExactlyInAnyOrderElementsOf(expected.subList(before, expected.size()));
      }
      assertThat(expected).hasSizeGreaterThan(50);
      fabric.switches().forEach(each -> assertSameEntries(network, simulated, each.name()));
    }
  }

  private static void assertSameEntries(TestNetwork network, Network simulated, String name) {
    FlowBook.Entries entries = FlowBook.Entries.of(simulated.switchNode(name).pipeline());
    assertThat(entries.flows()).anyMatch(Controller::isLearned);
    try (OpenFlowSwitch real = network.live.dial(name, Patience.LIMIT)) {
      real.awaitConnected();
      // A Flow has no flag for flow-removed messages, so the round trip clears it.
      List<SwitchFlow> flows =
          real.readFlows().stream().map(each -> SwitchFlow.of(each.flow().orElseThrow())).toList();
      assertThat(
              FlowSync.diff(
                  new SwitchTables(real.readGroups(), real.readMeters(), flows),
                  SwitchTables.of(entries),
                  new Scope(_ -> true, _ -> true, _ -> true),
                  OpenFlowVersion.V13))
          .as("differences on %s, which holds %s", name, flows)
          .isEmpty();
    }
  }

  /**
   * DHCP, ARP, pings, UDP and TCP with DNAT; then a ping to the gateway and one without a route.
   */
  private static List<HostFrame> script(Fabric fabric) {
    Network network = new Network(fabric, 1);
    List<HostFrame> sent = record(network, Lane::from);
    network.powerOn();
    network.settle();
    List<ReachProbe> probes = new ArrayList<>(ReachProbe.all(fabric));
    probes.add(new ReachProbe("h1", "10.0.1.1", null));
    probes.add(new ReachProbe("h1", "10.7.7.7", null));
    network.runFor(network.send(probes, _ -> {}) + STEP_NS);
    return sent;
  }

  private static List<HostFrame> record(Network network, Function<Lane, Object> end) {
    List<HostFrame> frames = new ArrayList<>();
    Tap tap =
        new Tap() {
          @Override
          public void sent(Lane lane, byte[] frame) {
            if (end.apply(lane) instanceof HostNode host) {
              frames.add(new HostFrame(host.name(), frame));
            }
          }

          @Override
          public void delivered(Lane lane, byte[] frame, int alterations) {}

          @Override
          public void dropped(Lane lane, byte[] frame, DropReason reason) {}
        };
    network
        .fabric()
        .cables()
        .forEach(each -> List.of(each.forth(), each.back()).forEach(lane -> lane.addWatcher(tap)));
    return frames;
  }

  private void silence(TestNetwork network, String host) {
    network.on(host, "ip address flush eth0");
    ports.put(
        host,
        NetworkNamespace.callIn(
            network.live.hostNamespace(host),
            () -> RawPorts.open(PortKind.FFM, "eth0", PortOptions.defaults())));
  }

  private int receive() {
    ports.forEach((host, port) ->
        port.receive(
            0,
            (memory, at, length, _) ->
                received.add(new HostFrame(host, FrameHandler.copy(memory, at, length)))));
    return received.size();
  }
}
