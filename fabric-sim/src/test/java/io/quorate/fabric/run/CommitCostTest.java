package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;

import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fixture.Recorded;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counts what one client's commit costs on three switches in a row, as
 * docs/internals/commit-cost.md lists it. Heartbeats are so rare here that they are lost in the
 * rounding.
 */
@Tag("slow")
final class CommitCostTest {

  private static final int SYNC_US = 500;

  @Tag("recorded")
  @ParameterizedTest
  @CsvSource({
    "'volatile, state machine', volatile, state machine",
    "'durable, state machine', durable, state machine",
    "'volatile, packets for nine hosts', volatile, packets",
    "'durable, packets for nine hosts', durable, packets"
  })
  void aCommitCostsWhatTheDocumentationSays(String row, String durability, String delivery) {
    RunResult run = run(durability, delivery, SYNC_US);
    long slowerNs =
        run(durability, delivery, 2 * SYNC_US).latency().p50Ns() - run.latency().p50Ns();

    Recorded.line(
        TestFabrics.root().resolve("docs/internals/commit-cost.md"),
        "| " + row + " | ",
        "%s | %s | %s | %s |"
            .formatted(
                perCommit(run, packets(run, flow -> flow.table() == 0)),
                perCommit(run, packets(run, CommitCostTest::runsProgram)),
                perCommit(run, run.count(Figure.SYNCS)),
                Math.round(slowerNs / 1e3 / SYNC_US)));
  }

  private static RunResult run(String durability, String delivery, int syncUs) {
    boolean hasHosts = delivery.equals("packets");
    return scenario(
            TestFabrics.parse(
                "fabric: row",
                "service: {ip: 10.0.0.100, port: 7000, delivery: " + delivery + "}",
                "paxos:",
                "  members: [S1, S2, S3]",
                "  durability: " + durability,
                durability.equals("durable") ? "  disk: {sync: " + syncUs + "us}" : "",
                "  tick: 50ms",
                "switches: [WAN0, S1, S2, S3]",
                "hosts:",
                "  - {client: c1, on: WAN0}",
                hasHosts ? "  - {service-hosts: [h1, h2, h3], on: S1}" : "",
                hasHosts ? "  - {service-hosts: [h4, h5, h6], on: S2}" : "",
                hasHosts ? "  - {service-hosts: [h7, h8, h9], on: S3}" : "",
                "links: [{between: [WAN0, S1]}, {between: [S1, S2]}, {between: [S2, S3]}]"))
        .asking("clients=1,think=0")
        .lasting("0.5s")
        .isFine();
  }

  private static boolean runsProgram(Flow flow) {
    return flow.actions().stream().anyMatch(Action.RunCode.class::isInstance);
  }

  private static long packets(RunResult run, Predicate<Flow> counted) {
    return run.flows().stream()
        .flatMap(each -> each.flows().stream())
        .filter(each -> counted.test(each.flow()))
        .mapToLong(each -> each.packets())
        .sum();
  }

  private static long perCommit(RunResult run, long total) {
    return Math.round((double) total / run.count(Figure.OPERATIONS));
  }
}
