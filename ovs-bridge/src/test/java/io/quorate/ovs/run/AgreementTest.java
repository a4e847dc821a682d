package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.tally.Comparison;
import io.quorate.fabric.tally.Counting;
import io.quorate.fixture.Patience;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.SwitchAction;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.record.Input;
import io.quorate.ovs.record.InputLogReader;
import io.quorate.ovs.switchprocess.FastPathStatus;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.RunFile;
import io.quorate.paxos.wire.EtherType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One scenario without faults, in the simulator and on real Open vSwitch: the same entries in the
 * same tables count the same frames, and the same slots hold the same packets.
 */
@Tag("long")
@Live(openVSwitch = true)
final class AgreementTest {

  private static final String CALM = "calm/wan-three.yaml";
  private static final Duration DURATION = Duration.ofSeconds(60);
  private static final int REQUESTS = 150;
  private static final String WORKLOAD =
      "kv:clients=1,askers=1,requests=" + REQUESTS + ",think=5ms,timeout=10s";

  /**
   * Time-outs so long that a busy machine reaches none: what is sent again because of time is no
   * matter of a flow entry.
   */
  private static final String PATIENT =
      "heartbeat: 10 ticks\n  election: 20000..30000 ticks\n  retransmit: 1000000 ticks";

  @TempDir private Path directory;

  @Test
  void whereNoHeartbeatIsSentEveryEntryCountsTheSame() throws IOException {
    Comparison found = compare(CALM);

    assertThat(found.differences()).isEmpty();
    assertThat(found.beatsEqual()).as("not one heartbeat in either").isTrue();
    assertThat(found.slots()).isEqualTo(REQUESTS);
    assertThat(found.entries(Counting.REQUESTS)).isGreaterThan(90);
    assertThat(found.entries(Counting.BOTH)).isEqualTo(25);
  }

  @Test
  void withTheFastPathTheEntriesAndTheSlotsAreTheSame() throws IOException {
    try (TestFabric standing = new TestFabric(CALM, LinkMode.EMULATED)) {
      Comparison found = compare(standing, true);

      assertThat(found.differences()).isEmpty();
      assertThat(found.slots()).isEqualTo(REQUESTS);
    }
  }

  @Test
  void whereHeartbeatsAreSentEveryEntryThatCountsRequestsCountsTheSame() throws IOException {
    Comparison found = compare(patient("wan-three.yaml"));

    assertThat(found.differences()).isEmpty();
    assertThat(found.slots()).isEqualTo(REQUESTS);
    assertThat(found.entries(Counting.REQUESTS)).isGreaterThan(90);
  }

  @Test
  void soItIsWithAServiceInsideTheSwitches() throws IOException {
    Comparison found = compare(patient("wan-three-kv.yaml"));

    assertThat(found.differences()).isEmpty();
    assertThat(found.slots()).isEqualTo(REQUESTS);
  }

  /** On a busy machine the leader repeats its JOIN, and its first heartbeat can overtake that. */
  @Test
  void aLateJoinOfTheLeaderNeitherBlocksTheRunNorChangesItsCounts() throws IOException {
    try (TestFabric standing = withoutFastPath(CALM);
        OpenFlowSwitch s2 = standing.live.dial("S2", Patience.LIMIT)) {
      Path inputs = RunFile.INPUTS.in(standing.live.runDirectory()).resolve("S3-0-1.inputs");
      Fabric fabric = standing.live.fabric();
      Link link =
          fabric.links().stream()
              .filter(each -> each.name().equals("S2-S3"))
              .findAny()
              .orElseThrow();
      int port = new LinkPorts(fabric).port(link, "S2");
      List<SwitchAction> toS3 = SwitchAction.of(List.of(new Action.Output(port)));
      s2.awaitConnected();
      Patience.until("S3 records no JOIN", () -> !joinsOfNodeOne(inputs).isEmpty());
      List<byte[]> joins = joinsOfNodeOne(inputs);

      s2.packetOut(joins.getFirst(), FlowPlan.PAXOS_PORT, toS3);
      Patience.until("S3 gets no late JOIN", () -> joinsOfNodeOne(inputs).size() > joins.size());

      assertThat(standing.processes.status("S3").instance(0).trusts()).isEqualTo(1);
      Comparison found = compare(standing, false);

      assertThat(found.differences()).isEmpty();
      assertThat(found.beatsEqual()).isTrue();
    }
  }

  private static List<byte[]> joinsOfNodeOne(Path recording) {
    List<byte[]> joins = new ArrayList<>();
    // The end of the source address, and the EtherType.
    int wanted = (1 << Short.SIZE) | EtherType.JOIN.code();
    if (InputLogReader.isBegun(recording)) {
      try (InputLogReader reader = InputLogReader.open(recording)) {
        for (Input input = reader.next(); input != null; input = reader.next()) {
          if (input instanceof Input.Arrived(_, _, byte[] frame)
              && ByteBuffer.wrap(frame).getInt(10) == wanted) {
            joins.add(frame);
          }
        }
      }
    }
    return joins;
  }

  private String patient(String shipped) throws IOException {
    String text = Files.readString(TestFabric.SHIPPED.resolve(shipped));
    String patient =
        text.replace(
            "heartbeat: 10 ticks\n  election: 60..120 ticks\n  retransmit: 15 ticks", PATIENT);
    assertThat(patient).isNotEqualTo(text);
    return Files.writeString(directory.resolve(shipped), patient).toString();
  }

  private static TestFabric withoutFastPath(String fabric) throws IOException {
    LaunchOptions options = new LaunchOptions(PortKind.FFM, TestFabric.SEED, true);
    return new TestFabric(fabric, LinkMode.EMULATED, options.withFastPath(false), _ -> {});
  }

  private Comparison compare(String fabric) throws IOException {
    try (TestFabric standing = withoutFastPath(fabric)) {
      return compare(standing, false);
    }
  }

  private Comparison compare(TestFabric standing, boolean usesFastPath) throws IOException {
    LiveResult live = standing.run(DURATION, FaultSchedule.NONE, WORKLOAD);
    assertThat(live.outcome()).isEqualTo(RunOutcome.FINE);
    assertThat(live.figures().get(Label.FAST_PATH.word()))
        .startsWith(usesFastPath ? FastPathStatus.USED : "none");
    Path simulated = directory.resolve("simulated");
    Scenario scenario =
        new Scenario(
            standing.live.fabric(),
            Workload.parse(WORKLOAD),
            FaultSchedule.NONE,
            standing.lastSeed(),
            DURATION.toNanos());
    try (RunDirectory run = RunDirectory.create(simulated, scenario)) {
      run.finish(Run.execute(scenario, run.outputs(), status -> {}, Budget.of(Patience.LIMIT)));
    }
    return Comparison.of(simulated, standing.lastRun(), !usesFastPath);
  }
}
