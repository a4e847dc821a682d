package io.quorate.fabric.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RefusingHostTest {
  private static final long DURATION_NS = 8_000_000_000L;

  private static Fabric fabric(String agree, String hostsOfS3) {
    return TestFabrics.parse(
        "fabric: small",
        "service: {agree: " + agree + "}",
        "paxos: {members: [S1, S2, S3]}",
        "switches: [S1, S2, S3]",
        "hosts:",
        "  - {client: c1, on: S1}",
        "  - {service-host: h1, on: S1}",
        "  - {service-host: h2, on: S2}",
        hostsOfS3.isEmpty() ? "" : "  - {service-hosts: [" + hostsOfS3 + "], on: S3}",
        "links: [{between: [S1, S2]}, {between: [S2, S3]}, {between: [S1, S3]}]");
  }

  private static List<RunResult> runs(String agree, String workload) {
    Workload parsed = Workload.parse(workload);
    FabricScenarios campaign =
        new FabricScenarios(fabric(agree, "h3"), parsed, DURATION_NS, parsed.protocol());
    return LongStream.range(0, 12)
        .mapToObj(seed -> SeedRun.of(campaign::refusing, seed))
        .map(run -> run.execute(Budget.of(Duration.ofMinutes(1))))
        .toList();
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"kv", "memcached", "memcached-retry", "redis"})
  void clientsSeeOneServerAlthoughAHostRefusesWrites(String workload) {
    List<RunResult> runs = runs("majority", workload);

    assertThat(runs).anyMatch(run -> run.count(Figure.HOSTS_OUTVOTED) > 0);
    assertThat(runs).flatMap(RunResult::violations).isEmpty();
    assertThat(runs)
        .map(run -> run.verdict().getClass().getSimpleName())
        .as("the verdicts, from seed 0 on")
        .containsOnly(Verdict.Valid.class.getSimpleName());
  }

  @Test
  void aHostRefusesOnlyWhereTheOthersCanOutvoteIt() {
    assertThat(RefusingHost.suits(fabric("majority", "h3"), Protocol.REDIS, DURATION_NS)).isTrue();
    assertThat(RefusingHost.suits(fabric("majority", ""), Protocol.REDIS, DURATION_NS)).isFalse();
    assertThat(RefusingHost.suits(fabric("1", "h3"), Protocol.REDIS, DURATION_NS)).isFalse();
    assertThat(RefusingHost.suits(fabric("majority", "h3"), Protocol.DNS, DURATION_NS)).isFalse();
  }

  @Test
  void noOtherHabitLetsASecondHostDiffer() {
    FabricScenarios campaign =
        new FabricScenarios(
            fabric("majority", "h3"), Workload.DEFAULT, DURATION_NS, Protocol.KEY_VALUE);

    assertThat(LongStream.range(0, 50).mapToObj(campaign::refusing))
        .flatMap(each -> ServerHabit.in(each.faults()))
        .filteredOn(ServerHabit::breaksConditions)
        .containsOnly(ServerHabit.REFUSED_WRITES, ServerHabit.DROPPED_WRITES);
  }
}
