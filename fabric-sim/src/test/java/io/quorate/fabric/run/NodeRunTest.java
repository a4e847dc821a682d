package io.quorate.fabric.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.trace.TimelineFile;
import io.quorate.fabric.trace.TimelineReader;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.paxos.machine.KeyValueMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes run on the hosts of wan-three, and their connections cross its switches and links. */
@Tag("slow")
class NodeRunTest {

  private static final long MS = 1_000_000;
  private static final Fabric FABRIC = TestFabrics.shipped("wan-three");
  private static final OwnMachine MACHINE =
      new OwnMachine(
          KeyValueMachine::new,
          random -> ("put marker v" + random.nextInt(99)).getBytes(UTF_8),
          _ -> "get marker".getBytes(UTF_8),
          null,
          false,
          _ -> {});

  @TempDir private Path directory;

  private static Scenario scenario(long seed, String faults) {
    TextFile file = TextFile.of("faults.yaml", ("faults: [" + faults + "]").getBytes(UTF_8));
    return new Scenario(
        FABRIC,
        Workload.parse("kv:clients=3,think=8ms"),
        FaultFile.parse(file, FABRIC),
        seed,
        400 * MS,
        MACHINE);
  }

  private static RunResult run(Scenario scenario, Outputs outputs) {
    RunResult result = Run.execute(scenario, outputs, Progress.NONE, Budget.unlimitedTime());
    assertThat(result.problems()).isEmpty();
    return result;
  }

  private RunResult record(Scenario scenario) {
    try (RunDirectory draft = RunDirectory.create(directory.resolve("run"), scenario)) {
      draft.capture(Long.MAX_VALUE);
      RunResult result = run(scenario, draft.outputs());
      draft.finish(result);
      return result;
    }
  }

  /** The events of the recorded run in a span of milliseconds. */
  private List<TraceEvent> events(TraceEvent.Kind kind, long fromMs, long toMs) {
    List<TraceEvent> events = new ArrayList<>();
    TimelineReader.read(TimelineFile.in(directory.resolve("run")), events::add);
    events.removeIf(
        each -> each.kind() != kind || each.timeNs() < fromMs * MS || each.timeNs() >= toMs * MS);
    return events;
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{at: 50ms, link-down: S1-S2}",
        "{at: 50ms, link-down: h1-S1}",
        "{at: 50ms, controller-cut: S1}, {at: 50ms, flow-wipe: S1}"
      })
  void aFaultOfTheFabricIsolatesTheLeaderAndTheOthersGoOn(String faults) {
    record(scenario(1, faults));

    assertThat(events(TraceEvent.Kind.ELECTION, 0, 50)).last().returns("S1", TraceEvent::node);
    assertThat(events(TraceEvent.Kind.RECEIVE, 0, 50)).anyMatch(each -> each.node().equals("h1"));
    assertThat(events(TraceEvent.Kind.RECEIVE, 51, 400))
        .as("but from the stranger that some runs have on c1")
        .filteredOn(each -> !each.text().contains("nw_src=10.0.0.1,"))
        .isNotEmpty()
        .noneMatch(each -> each.node().equals("h1"));
    assertThat(events(TraceEvent.Kind.ELECTION, 51, 400)).isNotEmpty();
    assertThat(events(TraceEvent.Kind.REPLY, 51, 400))
        .isNotEmpty()
        .noneMatch(each -> each.node().equals("S1"));
  }

  @Tag("long")
  @Test
  void theRunDirectoryShowsTheFramesBetweenSwitchesAndRepeatsTheRun() throws IOException {
    Scenario scenario = scenario(1, "{at: 9ms, loss: {link: S2-S3, probability: 10%}}");
    RunResult result = record(scenario);

    assertThat(events(TraceEvent.Kind.RECEIVE, 0, 400))
        .filteredOn(each -> each.node().equals("S3") && each.peer().equals("S2"))
        .as("h1 reaches h7 through S2")
        .anyMatch(each ->
            each.text()
                .contains(
                    "nw_src=" + FABRIC.host("h1").ip() + ",nw_dst=" + FABRIC.host("h7").ip()));
    assertThat(events(TraceEvent.Kind.DROP, 9, 400)).isNotEmpty();
    assertThat(Files.readString(directory.resolve("run/trace.pcapng"), ISO_8859_1))
        .contains("put marker");
    RunDirectory.Recorded recorded =
        RunDirectory.read(directory.resolve("run"), MACHINE, same -> same);
    assertThat(run(recorded.scenario(), Outputs.NONE).digestText())
        .isEqualTo(recorded.digest())
        .isEqualTo(result.digestText());
    assertThatThrownBy(
            () -> RunDirectory.read(directory.resolve("run"), MACHINE.asService(), same -> same))
        .hasMessageContaining("this is a run of nodes");
    assertThat(run(scenario(2, ""), Outputs.NONE).digest()).isNotEqualTo(result.digest());
  }
}
