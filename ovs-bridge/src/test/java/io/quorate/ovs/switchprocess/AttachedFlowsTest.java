package io.quorate.ovs.switchprocess;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.fabric.plan.Routes;
import io.quorate.openflow.Detours;
import io.quorate.openflow.SwitchFlow;
import io.quorate.ovs.mininet.AttachedTables;
import io.quorate.ovs.topology.PortNumbers;
import io.quorate.ovs.topology.Scratch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries on a switch that is somebody else's: marked, apart from his, and narrow. */
final class AttachedFlowsTest {

  private static final int OWNERS_PORT = 90;
  private static final int STRANGERS_PORT = 91;
  private static final long ROUTER_MAC = 0x0200_0000_0099L;

  @ParameterizedTest
  @ValueSource(strings = {"wan-three", "leaf-spine-five", "server-backed"})
  void everyEntryIsMarkedAndTakesOnlyWhatIsOurs(String name) {
    Fabric fabric = Scratch.fabric(name);
    for (Switch of : fabric.switches()) {
      FlowBook.Entries plain = new FlowBook(fabric).all(of, 1, new Routes(fabric, link -> true));
      Detours detours = new Detours();
      List<Flow> flows = new ArrayList<>(detours.compile(plain.flows()));
      flows.addAll(detours.returns());

      FlowBook.Entries guest =
          new AttachedFlows(fabric, of, List.of(), PortNumbers.AS_PLANNED)
              .of(plain.groups(), flows);

      assertThat(guest.flows()).isNotEmpty().allSatisfy(AttachedFlowsTest::isApart);
      assertThat(guest.groups()).hasSameSizeAs(plain.groups());
      assertThat(guest.groups())
          .allSatisfy(
              group -> assertThat(AttachedFlows.scope().groups().test(group.id())).isTrue());
      assertThat(guest.flows().stream().map(SwitchFlow::of))
          .allMatch(flow -> AttachedFlows.scope().flows().test(flow))
          .extracting(SwitchFlow::key)
          .doesNotHaveDuplicates();
    }
  }

  /** The owner's flow sends every frame to the service host. */
  @Test
  void onlyTheSwitchsProcessReachesAServiceHostFromTheServicesAddress() {
    Fabric fabric = Scratch.fabric("wan-three");
    Host host = fabric.host("h9");
    Host client = fabric.host("c1");
    Switch of =
        fabric.switches().stream()
            .filter(e -> e.name().equals(host.attachedTo()))
            .findFirst()
            .orElseThrow();
    FlowBook.Entries plain = new FlowBook(fabric).all(of, 1, new Routes(fabric, _ -> true));
    FlowBook.Entries guest =
        new AttachedFlows(fabric, of, List.of(), PortNumbers.AS_PLANNED)
            .of(plain.groups(), plain.flows());
    Outputs outputs = new Outputs();
    guest.groups().forEach(outputs.pipeline::putGroup);
    guest.flows().forEach(flow -> outputs.pipeline.add(flow, 0));
    outputs.pipeline.add(
        new Flow(0, 1, 0, 0, 0, Match.ANY, List.of(new Action.Output(OWNERS_PORT))), 0);
    int service = fabric.service().ipv4();
    byte[] step = datagram(host.mac(), service, host.ipv4());

    assertThat(outputs.of(step, FlowPlan.PAXOS_PORT)).hasSize(1).doesNotContain(OWNERS_PORT);
    assertThat(outputs.of(step, STRANGERS_PORT)).isEmpty();
    assertThat(outputs.of(datagram(0xffff_ffff_ffffL, service, -1), STRANGERS_PORT)).isEmpty();
    assertThat(outputs.of(datagram(host.mac(), service, -1), STRANGERS_PORT)).isEmpty();
    assertThat(outputs.of(datagram(ROUTER_MAC, service, host.ipv4()), STRANGERS_PORT)).isEmpty();
    assertThat(outputs.of(datagram(ROUTER_MAC, service, client.ipv4()), STRANGERS_PORT))
        .as("a reply on its way to a router")
        .containsExactly(OWNERS_PORT);
    assertThat(outputs.of(datagram(host.mac(), client.ipv4(), host.ipv4()), STRANGERS_PORT))
        .containsExactly(OWNERS_PORT);
  }

  @Test
  void aServersArpForAClientIsAnsweredAtItsOwnSwitch() {
    Fabric fabric = Scratch.fabric("wan-three");
    long client = Integer.toUnsignedLong(fabric.host("c2").ipv4());
    for (Switch of : fabric.switches()) {
      FlowBook.Entries plain = new FlowBook(fabric).all(of, 1, new Routes(fabric, _ -> true));
      List<String> answered =
          new AttachedFlows(fabric, of, List.of(), PortNumbers.AS_PLANNED)
              .of(plain.groups(), plain.flows()).flows().stream()
                  .map(Flow::match)
                  .filter(match -> match.has(Field.ARP_TPA) && match.value(Field.ARP_TPA) == client)
                  .map(match -> peer(of, match.value(Field.IN_PORT)))
                  .distinct()
                  .toList();

      assertThat(answered)
          .containsExactlyInAnyOrderElementsOf(
              of.ports().stream().map(Switch.Port::peer).filter(it -> it.startsWith("h")).toList());
    }
  }

  private static String peer(Switch of, long port) {
    return of.ports().stream().filter(it -> it.number() == port).findFirst().orElseThrow().peer();
  }

  private static byte[] datagram(long mac, int source, int destination) {
    return Udp.frame(mac, 2, source, destination, 7_000, 7_000, new byte[1]);
  }

  /** A switch without programs. */
  private static final class Outputs implements Datapath {
    final Pipeline pipeline = new Pipeline(this);
    private final List<Integer> ports = new ArrayList<>();

    List<Integer> of(byte[] frame, int inPort) {
      ports.clear();
      var _ = pipeline.process(frame, inPort, 0);
      return List.copyOf(ports);
    }

    @Override
    public void output(int port, byte[] frame) {
      ports.add(port);
    }

    @Override
    public Verdict run(int program, Frame frame, int inPort) {
      return Verdict.STOP;
    }

    @Override
    public boolean isLive(int port) {
      return true;
    }

    @Override
    public int[] ports() {
      return new int[0];
    }
  }

  private static void isApart(Flow flow) {
    for (Action action : flow.actions()) {
      if (action instanceof Action.GotoTable(int table)) {
        assertThat(table).isBetween(AttachedTables.FIRST_TABLE, AttachedTables.LAST_TABLE);
      }
    }
    if (flow.table() == 0) {
      boolean ours =
          flow.match().has(Field.IN_PORT)
              && flow.match().value(Field.IN_PORT) == FlowPlan.PAXOS_PORT;
      assertThat(ours || flow.match().has(Field.ETH_TYPE)).as(flow.toString()).isTrue();
      assertThat(flow.priority()).isGreaterThanOrEqualTo(65_000);
    } else {
      assertThat(flow.table()).isBetween(AttachedTables.FIRST_TABLE, AttachedTables.LAST_TABLE);
    }
  }
}
