package io.quorate.sim.network;

import static io.quorate.sim.network.Campus.MS;
import static io.quorate.sim.network.NetworkRunTest.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fixture.Rounds;
import io.quorate.paxos.wire.EtherType;
import io.quorate.sim.HostCount;
import io.quorate.sim.HostNode;
import io.quorate.sim.Lane;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Paxos, apps, samplers and ordinary hosts in one fabric. */
final class CombinedFabricTest {

  private static Fabric campus(String... edits) {
    return Campus.shipped("campus-paxos", edits);
  }

  @Tag("long")
  @Test
  void theCampusServesForwardsAndSamplesUnderRandomFaults() {
    for (int seed = 1; seed <= Rounds.of(4); seed++) {
      RunResult result = run(campus(), seed);

      assertThat(result.problems())
          .as("./quorate run campus-paxos --faults random --duration 2s --seed " + seed)
          .isEmpty();
      assertThat(result.count(Figure.ANSWERED)).isPositive();
      assertThat(result.count(Figure.LEASES)).isEqualTo(3);
      assertThat(result.samplers()).hasSize(2).allMatch(each -> each.counted() > 0);
    }
  }

  @Tag("long")
  @Test
  void expectIsCheckedBesidePaxos() {
    assertThat(run(campus("h1: 10", "h1: 11"), 1).problems())
        .contains("expect after healing: web does not reach h1");
    assertThat(run(campus("g1: 30", "g1: 10"), 1).problems())
        .singleElement()
        .asString()
        .matches("expect: .*g1.*");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void withoutAPipelineOrdinaryHostsGetALearningSwitch(boolean stateMachine) {
    String text =
        """
        fabric: small
        switches: [W, S]
        links: [{between: [W, S]}]
        paxos: {members: [S]}
        expect: [{from: all, to: all}]
        hosts:
          - {client: c, on: W}
          - {host: pc, on: S}
        """
            + (stateMachine
                ? "service: {delivery: state machine}"
                : "  - {service-host: h, on: S}");
    Fabric fabric = FabricFile.parse(new TextFile("small.yaml", text));

    RunResult result =
        run(new Scenario(fabric, Workload.parse("kv"), FaultSchedule.NONE, 1, 50 * MS));

    assertThat(result.problems()).isEmpty();
    assertThat(result.count(Figure.ANSWERED)).isPositive();
    assertThat(result.count(Figure.EXPECTATIONS)).isEqualTo(2);
  }

  @Tag("long")
  @Test
  void paxosBypassesALinkThatDiesSilently() {
    Fabric fabric = TestFabrics.shipped("campus-paxos");
    FaultSchedule silence =
        new FaultSchedule(
            List.of(new TimedFault(0, TimedFault.UNTIL_HEALED, new Fault.Loss("lobby-core", 1))));

    RunResult result = run(new Scenario(fabric, Workload.parse("kv"), silence, 1, 800 * MS));

    assertThat(result.problems()).isEmpty();
    assertThat(result.count(Figure.ANSWERED)).isGreaterThan(100);
  }

  @Tag("slow")
  @Test
  void anOrdinaryHostReachesNeitherPaxosNorAServiceHost() {
    Network network = new Network(campus(", h1: 10", ""), 1);
    network.powerOn();
    network.settle();
    HostNode h1 = network.host("h1");
    HostNode s2 = network.host("s2");
    Lane uplink = network.cable("core-east").back();
    long before = uplink.sent();

    byte[] forged = new byte[64];
    Ethernet.putHeader(forged, Addressing.ofNode(1, 1), h1.mac(), EtherType.ACCEPT.code());
    h1.transmit(forged);
    network.runFor(MS);
    assertThat(uplink.sent()).isEqualTo(before);

    h1.transmit(Udp.frame(s2.mac(), h1.mac(), h1.ipv4(), s2.ipv4(), 9, 7000, new byte[1]));
    network.runFor(MS);
    assertThat(uplink.sent()).as("flooded like any unknown address").isEqualTo(before + 1);
    assertThat(s2.count(HostCount.FRAMES_IN)).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          forwarding, classifier]         | forwarding]         | no app gets the frames of ordinary hosts
          21/24, gateway: 10.0.1.1        | 21/24               | "c1" has no route to the service
          10.0.1.21/24, gateway: 10.0.1.1 | dhcp                | need a fixed address
          10.0.8.1}                       | 10.0.8.1, listen: tcp/1} | is not for service hosts
          """)
  void aFileThatCannotWorkIsRefused(String right, String wrong, String message) {
    assertThatThrownBy(() -> new FlowBook(campus(right, wrong)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(message);
  }

  @Test
  void theShippedFabricIsWrittenAsItWasRead() {
    Fabric copy = FabricFile.parse(new TextFile("copy", FabricFile.write(campus())));

    assertThat(copy.hosts()).isEqualTo(campus().hosts());
    assertThat(copy.expect()).isEqualTo(campus().expect());
  }
}
