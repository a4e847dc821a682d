package io.quorate.fabric.run;

import static io.quorate.fabric.run.Measured.MS;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FlowLine;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.Knobs;
import io.quorate.fabric.fault.FaultSchedule;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The idle part of a fat tree costs little. Work is counted as the bytes that a run allocates. */
@Tag("slow")
final class LargeNetworkTest {

  private static Fabric fatTree(int k, int clients, String delivery) {
    List<String> links = new ArrayList<>();
    List<String> edges = new ArrayList<>();
    for (int i = 0; i < k / 2; i++) {
      for (int pod = 0; pod < k; pod++) {
        edges.add("e" + pod + "_" + i);
        for (int j = 0; j < k / 2; j++) {
          links.add("a" + pod + "_" + i + ", c" + (i * k / 2 + j));
          links.add("e" + pod + "_" + i + ", a" + pod + "_" + j);
        }
      }
    }
    Stream<String> switches = links.stream().flatMap(each -> Stream.of(each.split(", ", -1)));
    Stream<String> servers =
        IntStream.range(0, delivery.equals("packets") ? 3 : 0)
            .mapToObj(i -> "{service-host: h" + i + ", on: " + edges.get(i) + "}");
    Stream<String> askers =
        IntStream.range(0, clients)
            .mapToObj(
                i -> "{client: u" + i + ", on: " + edges.get(3 + i % (edges.size() - 3)) + "}");
    return TestFabrics.parse(
        "fabric: tree",
        "service: {delivery: " + delivery + "}",
        "paxos: {members: " + edges.subList(0, 3) + "}",
        "switches: " + switches.distinct().toList(),
        "hosts: " + Stream.concat(askers, servers).toList(),
        "links: "
            + links.stream().map(each -> "{between: [" + each + "], latency: 10us}").toList());
  }

  private static RunResult run(Scenario scenario) {
    return Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());
  }

  /** Of the run and its summary. */
  private static long work(Fabric fabric, String load, String faults, long durationMs) {
    Scenario scenario = Measured.scenario(fabric, load, faults, durationMs * MS, 1);
    ThreadMXBean memory = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = memory.getCurrentThreadAllocatedBytes();
    assertThat(SimulatedReport.of(scenario, run(scenario)).text()).contains("all held");
    return memory.getCurrentThreadAllocatedBytes() - before;
  }

  @Test
  void manyClientsCostLittleMoreThanOne() {
    long one = work(fatTree(12, 1, "state machine"), "rate=2000", "", 100);

    assertThat(work(fatTree(12, 414, "state machine"), "rate=2000", "", 100)).isLessThan(3 * one);
  }

  @Test
  void faultsOfUnusedLinksCostLittle() {
    Fabric fabric = fatTree(12, 1, "state machine");
    String faults =
        IntStream.range(0, 24)
            .mapToObj(n ->
                "{at: %sms, link-down: a%s_1-c%s, for: 30ms}"
                    .formatted(20 + 60 * n, 4 + n % 8, 6 + n / 8))
            .collect(joining(", "));
    long calm = work(fabric, "think=10ms", "", 1_500);

    assertThat(work(fabric, "think=10ms", faults, 1_500)).isLessThan(2 * calm);
  }

  @Test
  void aLongWaitIsExplainedOnceForAllClients() {
    Fabric fabric = fatTree(12, 414, "state machine");
    long calm = work(fabric, "rate=500", "", 600);

    assertThat(
            work(
                fabric,
                "rate=500",
                "{at: 50ms, partition: {from: [e5_0], to: [a5_0]}, for: 500ms}",
                600))
        .isLessThan(2 * calm);
  }

  @ParameterizedTest
  @CsvSource({"state machine, 1", "state machine, 2", "packets, 6", "packets, 7"})
  void entriesThatComeOnDemandForwardAsWholeTablesDo(String delivery, long seed) {
    Scenario drawn =
        Knobs.drawn(fatTree(6, 80, delivery), Workload.parse("kv:rate=500"), seed, 500 * MS);
    // A switch with an entry of the user's has whole tables. Its fast path would stamp no packet.
    List<FlowLine> unused =
        drawn.fabric().switches().stream()
            .map(each -> new FlowLine("add-flow " + each.name() + " table=99,actions=drop", "test"))
            .toList();
    Fabric whole = drawn.fabric().withFlows(unused);

    RunResult sparse = run(drawn);
    RunResult full =
        run(
            new Scenario(
                whole,
                drawn.workload(),
                drawn.faults(),
                seed,
                drawn.durationNs(),
                drawn.application()));

    assertThat(sparse.digest()).isEqualTo(full.digest());
    assertThat(usedFlows(sparse)).isNotEmpty().isEqualTo(usedFlows(full));
    assertThat(entries(sparse)).isLessThan(entries(full) / 2);
  }

  private static List<String> usedFlows(RunResult result) {
    return result.flows().stream()
        .flatMap(at ->
            at.flows().stream()
                .filter(each -> each.packets() > 0)
                .map(each -> at.switchName() + each))
        .sorted()
        .toList();
  }

  private static int entries(RunResult result) {
    return result.flows().stream().mapToInt(each -> each.flows().size()).sum();
  }

  @Test
  void everyClientHostAsksHoweverManyThereAre() {
    Workload once = Workload.parse("kv:clients=1,requests=1,keys=1000");
    Fabric fabric = fatTree(4, 1_100, "state machine");

    RunResult result = run(new Scenario(fabric, once, FaultSchedule.NONE, 1, 100 * MS));

    assertThat(result.history().size()).isEqualTo(1_100);
  }
}
