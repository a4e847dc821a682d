package io.quorate.ovs.run;

import static io.quorate.hosts.driver.HostEvent.Kind.CONTRADICTED;
import static io.quorate.hosts.driver.HostEvent.Kind.RESTARTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fixture.Timelines;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.replay.ReplayReport;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.switchprocess.HostNotes;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs on real Open vSwitch: the same verdicts as in the simulator, from real processes. */
@Live(openVSwitch = true)
public final class LiveRunTest {

  private static final long MS = 1_000_000;

  @Test
  void allHostsGetTheSamePacketsDespiteTheirFaultsAndTheHistoryIsLinearizable() throws IOException {
    try (TestFabric standing = new TestFabric("wan-three.yaml", LinkMode.EMULATED)) {
      assertThat(standing.processes.isUsed()).isFalse();
      FaultSchedule ofHosts =
          FaultSchedule.inOrder(
              List.of(
                  new TimedFault(0, 300 * MS, new Fault.HostPause("h1")),
                  new TimedFault(100 * MS, 200 * MS, new Fault.HostCrash("h4")),
                  new TimedFault(200 * MS, 0, new Fault.HostReboot("h7"))));
      LiveResult result = standing.run(Asked.MOST, ofHosts, Asked.SOME);

      assertFine(result);
      assertThat(result.services().getFirst().said().notes().events())
          .as("a host that answers before its restart is noticed contradicts the others")
          .filteredOn(each -> each.kind() == RESTARTED || each.kind() == CONTRADICTED)
          .map(HostNotes.Event::host)
          .containsOnly("h4", "h7");
      assertThat(standing.processes.isUsed()).as("clients and values are known").isTrue();
      assertThat(hosts(result).hosts()).hasSize(9);
      assertThat(hosts(result).givenUp()).isEmpty();
      assertThat(hosts(result).packets()).isGreaterThan(10);
      assertThat(Timelines.text(standing.lastRun()))
          .contains("\"text\":\"leads\"", "\"text\":\"ACCEPT\",\"sent\":", "\"kind\":\"reply\"")
          .contains("\"text\":\"REPLY\",\"sent\":")
          .contains("\"text\":\"delivered: executed\",\"request\":\"c1.0 1\"");
    }
  }

  @Tag("long")
  @Test
  void processesThatStartAnewKnowNothingOfTheRunBefore() throws IOException {
    try (TestFabric standing = new TestFabric("wan-three.yaml", LinkMode.DIRECT)) {
      assertFine(standing.run(Asked.MOST, FaultSchedule.NONE, Asked.SOME));
      long slots = standing.nextSlot("S1");

      standing.processes.startAnew();

      assertThat(standing.nextSlot("S1")).isLessThan(slots);
      LiveResult again = standing.run(Asked.MOST, FaultSchedule.NONE, Asked.SOME);
      assertFine(again);
      assertThat(hosts(again).hosts()).hasSize(9);
      assertThat(hosts(again).givenUp()).isEmpty();
    }
  }

  @Tag("long")
  @Test
  void replicasThatAreKilledUnderLoadLoseNothingThatWasAnswered() throws IOException {
    int kills = Integer.getInteger("quorate.kills", 4);
    try (TestFabric standing =
        TestFabric.killable("wan-three-kv.yaml", LinkMode.DIRECT, "S1", "S2", "S3")) {
      List<TimedFault> faults = new ArrayList<>();
      List<String> members = standing.live.fabric().group().members();
      Random random = new Random(Long.getLong("quorate.seed", TestFabric.SEED));
      long atNs = 1_000 * MS;
      for (int i = 0; i < kills; i++) {
        Fault kill = new Fault.Reboot(members.get(random.nextInt(members.size())));
        faults.add(new TimedFault(atNs, 0, kill));
        atNs += (500 + random.nextInt(2_000)) * MS;
      }
      LiveResult result =
          standing.run(Asked.MOST, new FaultSchedule(faults), Asked.forSeconds(atNs / 1e9));

      assertFine(result);
      int switches = standing.live.fabric().switches().size();
      assertThat(result.replayed().instances())
          .as("lives; who is killed while it starts has none")
          .hasSizeBetween(switches + 1, switches + kills);
    }
  }

  @Tag("long")
  @Test
  void aSwitchThatIsGoneForAWhileCatchesUpAndWipedFlowsComeBack() throws IOException {
    try (TestFabric standing =
        TestFabric.killable("wan-three.yaml", LinkMode.EMULATED, "S1", "S3")) {
      FaultSchedule faults =
          FaultSchedule.inOrder(
              List.of(
                  new TimedFault(500 * MS, 1_000 * MS, new Fault.Crash("S1")),
                  new TimedFault(2_500 * MS, 0, new Fault.FlowWipe("S2")),
                  new TimedFault(3_500 * MS, 300 * MS, new Fault.Pause("S3")),
                  new TimedFault(4_500 * MS, 500 * MS, new Fault.LinkDown("S1-S2"))));
      LiveResult result = standing.run(Asked.MOST, faults, Asked.forSeconds(5));

      assertFine(result);
    }
  }

  @Tag("long")
  @Test
  void framesOfStrangersAreRefusedWhereThereIsAKey(@TempDir Path keys) throws IOException {
    Path key = keys.resolve("group.key");
    Files.writeString(key, "000102030405060708090a0b0c0d0e0f\n");
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    try (TestFabric standing = new TestFabric("wan-three-kv.yaml", LinkMode.DIRECT, key)) {
      LiveFabric live = standing.live;
      byte[] forged = forgedVote();
      NetworkNamespace.callIn(
          NetworkNamespace.named(live.names().switchNamespace()),
          () -> flood(live.names().processInterface("S2"), forged));

      LiveResult result =
          standing.run(Asked.MOST, FaultSchedule.NONE, "kv:clients=32,requests=20,think=0s");

      assertFine(result);
      assertThat(live.fabric().switches())
          .as("sealed messages have shared frames")
          .anySatisfy(each ->
              assertThat(standing.processes.status(each.name()).framesSaved()).isPositive());
      assertThat(standing.processes.status("S3").framesRefusedByKey()).isZero();
      assertThat(standing.processes.status("S1").framesRefusedByKey()).isPositive();
      assertThat(standing.processes.status("S1").framesAuthenticated()).isPositive();
    }
  }

  /** A well-formed vote that nobody with the key has sent. */
  private static byte[] forgedVote() {
    Message vote = new Message.Learn(new Ballot(7, 2), 5, Incarnations.FIRST);
    long to = Addressing.ofNode(1, 1);
    long from = Addressing.ofNode(1, 2);
    return PaxosFrame.of(to, from, new Envelope(1, 2, 1, vote));
  }

  /** Sends it a thousand times, and as many frames of noise. */
  private static int flood(String interfaceName, byte[] frame) {
    Random random = new Random(5);
    try (RawPort port = RawPorts.open(PortKind.FFM, interfaceName, PortOptions.defaults())) {
      for (int i = 0; i < 1_000; i++) {
        port.send(frame, frame.length);
        byte[] noise = Arrays.copyOf(frame, frame.length);
        noise[14 + random.nextInt(noise.length - 14)] ^= (byte) (1 + random.nextInt(255));
        port.send(noise, noise.length);
      }
      return port.flush();
    }
  }

  @Tag("long")
  @Test
  void aServiceInsideTheSwitchesAnswersAndItsRunIsExecutedAgainOffLine() throws IOException {
    try (TestFabric standing = new TestFabric("wan-three-kv.yaml", LinkMode.DIRECT)) {
      LiveResult result = standing.run(Asked.MOST, FaultSchedule.NONE, Asked.SOME);
      assertFine(result);
      assertThat(result.services().getFirst().history().size()).isGreaterThan(10);
      Path run = standing.lastRun();

      ReplayedRun again = ReplayedRun.of(run.resolve("fabric.yaml"), run.resolve("inputs"));

      assertThat(again).isEqualTo(result.replayed());
      Path log = run.resolve("inputs").resolve("S1-0-1.inputs");
      byte[] bytes = Files.readAllBytes(log);
      bytes[bytes.length / 2] ^= 1;
      Files.write(log, bytes);
      assertThatThrownBy(() -> ReplayedRun.of(run.resolve("fabric.yaml"), run.resolve("inputs")))
          .isInstanceOf(BadFile.class);
    }
  }

  @Test
  void whatCannotBeHadLiveIsRefusedBeforeAnythingBegins() {
    FaultSchedule faults =
        new FaultSchedule(
            List.of(
                new TimedFault(0, 0, new Fault.Reboot("S1")),
                new TimedFault(0, 100 * MS, new Fault.LinkDown("S1-S2"))));

    SwitchFaultInjector.check(faults, LinkMode.EMULATED);
    assertThatThrownBy(() -> SwitchFaultInjector.check(faults, LinkMode.DIRECT))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("is not supported: this fabric was built with direct links");

    Moment decided = new Moment.Decided(Moment.FIRST_GROUP, 40);
    FaultSchedule waiting =
        new FaultSchedule(List.of(new TimedFault(0, 1, new Fault.Pause("S1"), decided, null)));
    assertThatThrownBy(() -> PlayableFaults.LIVE.require(waiting))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("when slot 40 is decided pause S1 for 1ns")
        .hasMessageContaining("is not supported on live fabrics: it is triggered by an event");
  }

  /** What the hosts of the fabric's first service received. */
  public static HostLogs hosts(LiveResult result) {
    return result.services().getFirst().hosts();
  }

  public static void assertFine(LiveResult result) {
    assertThat(result.problems()).isEmpty();
    assertThat(result.services()).allMatch(each -> each.hosts().differences().isEmpty());
    assertThat(result.replayed().violations()).isEmpty();
    assertThat(result.replayed().instances()).allMatch(ReplayReport::agrees);
    assertThat(result.outcome()).isEqualTo(RunOutcome.FINE);
  }
}
