package com.example.papers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricSetting;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.measure.Measurement;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.sim.NodeWork;
import io.quorate.spi.OrderingProtocol;
import io.quorate.testkit.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The systems on {@code racks.yaml}, with figures that were counted by hand. From the client to a
 * host is 200 µs, and from one host to another 300 µs. A host takes 2 µs to receive or to send.
 */
final class RightAnswersTest {

  private static final String MACHINE = "service.delivery=state machine";
  private static final String THREE = "paxos.members=3";
  private static final String EXECUTE = "cost.execute=20us";
  private static final String ALL = "paxos.members=[core,h1,h2,h3,h4,h5,h6,h7,h8,h9]";

  record SetUp(String name, Fabric fabric, @Nullable Supplier<OrderingProtocol> protocol) {
    @Override
    public String toString() {
      return name;
    }
  }

  /** {@code in} and {@code out} are the messages of the busiest host for a request. */
  record Row(SetUp setUp, long p50Us, int in, int out, double rate) {}

  private static final SetUp NOPAXOS = own("NOPaxos", NoPaxos::new, ALL, THREE);
  private static final SetUp P4XOS =
      own("P4xos", P4xos::new, "paxos.members=[core,R1,R2,R3,h1,h2,h3]");
  private static final SetUp LEADER =
      own("votes at the leader", LeaderPaxos::new, THREE, "service.agree=1");

  static final List<SetUp> PAPERS =
      List.of(
          NOPAXOS,
          P4XOS,
          LEADER,
          own("Mencius", Mencius::new, THREE, "service.agree=1"),
          own("NetChain", NetChain::new, THREE, "service.agree=1"));

  static final List<Row> ROWS =
      List.of(
          new Row(unreplicated(), 400 + 4, 1, 1, 250_000),
          new Row(unreplicated(MACHINE), 400 + 4, 1, 1, 250_000),
          new Row(paxos(MACHINE, THREE), 1_000 + 12, 3, 3, 83_300),
          new Row(paxos(MACHINE, "paxos.members=5"), 1_000 + 14, 5, 5, 50_000),
          new Row(LEADER, 1_000 + 12, 3, 3, 83_300),
          new Row(NOPAXOS, 404, 1, 1, 250_000),
          new Row(own("NOPaxos, 5", NoPaxos::new, ALL, "paxos.members=5"), 404, 1, 1, 250_000),
          new Row(own("NOPaxos, 9", NoPaxos::new, ALL), 404, 1, 1, 250_000),
          new Row(sequencerOnAHost(), 700 + 8, 1, 1, 250_000),
          new Row(P4XOS, 600 + 4, 3, 1, 125_000),
          new Row(unreplicated(EXECUTE), 424, 1, 1, 41_700),
          new Row(paxos(MACHINE, THREE, EXECUTE), 1_032, 3, 3, 31_250),
          new Row(unreplicated("cost.hop=1us"), 404 + 4, 1, 1, 250_000));

  private static String text() {
    Path root = Path.of(System.getProperty("quorate.root"));
    return TextFile.read(root.resolve("examples/experiments/racks.yaml")).text();
  }

  private static Fabric fabric(String text, String... settings) {
    return FabricSetting.read(
        new TextFile("racks.yaml", text), Stream.of(settings).map(FabricSetting::parse).toList());
  }

  private static SetUp paxos(String... settings) {
    String text = text().replace("\npaxos:\n", "\npaxos:\n  durability: volatile\n  batch: 1\n");
    return new SetUp("Paxos " + List.of(settings), fabric(text, settings), null);
  }

  private static SetUp unreplicated(String... settings) {
    Fabric alone = Baseline.UNREPLICATED.of(fabric(text(), settings));
    return new SetUp("unreplicated " + List.of(settings), alone, null);
  }

  private static SetUp own(String name, Supplier<OrderingProtocol> protocol, String... settings) {
    return new SetUp(name, fabric(text(), settings), protocol);
  }

  private static SetUp sequencerOnAHost() {
    String text = text().replace("service-host: h9", "host: h9");
    return new SetUp(
        "a sequencer on a host", fabric(text, "paxos.members=[h9,h1,h2,h3]"), NoPaxos::new);
  }

  private record Ran(RunResult result, Measurement measured) {}

  private static Ran run(SetUp setUp, long clients) {
    Fabric fabric =
        setUp.protocol == null
            ? setUp.fabric
            : setUp.fabric.withCode(new ProtocolCode(setUp.protocol), null);
    Workload load = Workload.parse("kv:reads=0,keys=1000,think=0,clients=" + clients);
    Scenario scenario = new Scenario(fabric, load, FaultSchedule.NONE, 1, 40_000_000);
    RunResult result =
        Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime())
            .withWarmUp(scenario, Duration.ofMillis(15));
    assertThat(result.problems()).isEmpty();
    return new Ran(result, result.measurement(scenario));
  }

  @ParameterizedTest
  @FieldSource("ROWS")
  void oneClientWaitsForTheLinksAndTheCosts(Row row) {
    assertThat(run(row.setUp, 1).measured.latencyNs(50)).isEqualTo(row.p50Us * 1_000);
  }

  @Tag("long")
  @ParameterizedTest
  @FieldSource("ROWS")
  void theBusiestHostLimitsTheRateAlsoWithFourTimesTheClients(Row row) {
    long enough = Math.round(row.rate * row.p50Us / 1e6 * 1.2);
    for (long clients : List.of(enough, 4 * enough)) {
      Ran ran = run(row.setUp, clients);
      NodeWork busiest =
          Collections.max(ran.result.work(), Comparator.comparingLong(NodeWork::busyNs));
      double answered = ran.result.count(Figure.ANSWERED);

      assertThat(ran.measured.answersPerSecond()).isCloseTo(row.rate, withinPercentage(2));
      assertThat(busiest.received() / answered).isCloseTo(row.in, withinPercentage(2));
      assertThat(busiest.sent() / answered).isCloseTo(row.out, withinPercentage(2));
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @FieldSource("PAPERS")
  void eachSurvivesAllFaultsButRestarts(SetUp paper) {
    Trial trial =
        Trial.protocol(Objects.requireNonNull(paper.protocol)).on(paper.fabric).withoutRestarts();

    assertThat(trial.runs(Integer.getInteger("papers.runs", 8)).check().faults()).isPositive();
  }
}
