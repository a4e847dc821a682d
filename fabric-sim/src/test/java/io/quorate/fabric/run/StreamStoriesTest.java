package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What faults do to clients' TCP connections. */
final class StreamStoriesTest {

  private static final Fabric SMALL = fabric("sessions: 4 sessions");

  private static Fabric fabric(String limits) {
    return TestFabrics.parse(
        "fabric: small",
        "paxos: {members: [S1, S2, S3], " + limits + "}",
        "switches: [E1, E2, S1, S2, S3]",
        "hosts:",
        "  - {client: c1, on: E1}",
        "  - {client: c2, on: E2}",
        "  - {service-host: h1, on: S1}",
        "  - {service-host: h2, on: S2}",
        "  - {service-host: h3, on: S3}",
        "links:",
        "  - {between: [E1, S2]}",
        "  - {between: [E2, S3]}",
        "  - {between: [S1, S2]}",
        "  - {between: [S2, S3]}",
        "  - {between: [S1, S3]}");
  }

  private static Story redis(String settings) {
    return scenario(SMALL).speaking("redis:" + settings).lasting("0.5s");
  }

  private static RunResult passing(Story story) {
    RunResult run = story.run();
    assertThat(run.violations()).as("%s", story).isEmpty();
    assertThat(run.outcome()).as("%s", story).isEqualTo(RunResult.Outcome.FINE);
    return run;
  }

  private static long counted(RunResult run, Reason reason) {
    return run.drops().getOrDefault(reason.meaning(), 0L);
  }

  @Test
  void connectionsOutliveTheLeaderAndAHost() {
    RunResult run =
        redis("think=10ms")
            .at("0s", "servers: odd-streams")
            .at("150ms", "reboot: h2")
            .at("250ms", "crash: S1", "for: 100ms")
            .isFine();

    assertThat(run.count(Figure.ELECTIONS)).isPositive();
    assertThat(run.count(Figure.HOSTS_BACK)).isPositive();
    assertThat(run.count(Figure.CONNECTIONS)).isGreaterThan(10);
    assertThat(run.count(Figure.CONNECTIONS_BROKEN)).isZero();
  }

  @Test
  void anEdgeTakesOnlyItsOwnConnectionsWithIt() {
    RunResult run = passing(redis("think=10ms").at("200ms", "crash: E1", "for: 50ms"));

    assertThat(run.count(Figure.CONNECTIONS_BROKEN)).isEqualTo(2);
  }

  @Tag("slow")
  @Test
  void moreConnectionsThanSessionsAreNotRefused() {
    assertThat(counted(redis("clients=20,think=20ms").isFine(), Reason.REFUSED_EXPIRED)).isZero();
  }

  @Tag("slow")
  @Test
  void afterAnOutageACrowdGetsThroughANarrowLeaderSoon() {
    Fabric narrow = fabric("window: 4 slots, batch: 1 values");
    RunResult run =
        scenario(narrow)
            .speaking("redis:clients=40,keys=40,askers=1,requests=1")
            .lasting("2s")
            .at("0s", "link-down: E1-S2")
            .isFine();

    assertThat(run.count(Figure.DRAIN_NS)).isLessThan(2_000_000_000L);
  }

  @Tag("slow")
  @Test
  void aHostComesBackFromAStateThatWasSavedAtACut() {
    RunResult run =
        passing(
            redis("think=1ms")
                .lasting("1s")
                .at("0s", "servers: short-log")
                .at("950ms", "reboot: h2"));

    assertThat(run.count(Figure.CUTS)).isPositive();
    assertThat(run.count(Figure.CONNECTIONS_BROKEN)).isBetween(4L, 4 * run.count(Figure.CUTS));
    assertThat(run.count(Figure.HOSTS_BACK)).isOne();
  }

  @Tag("slow")
  @Test
  void keptFilesHoldNoConnectionsOrTimers() {
    long back = 0;
    for (long seed = 1; seed <= 4; seed++) {
      RunResult run =
          passing(
              redis("think=10ms,reads=100")
                  .seed(seed)
                  .at("0s", "servers: odd-streams")
                  .at("0s", "servers: kept-files")
                  .at("150ms", "reboot: h2"));

      assertThat(run.count(Figure.HOSTS_OUTVOTED)).as("seed %d", seed).isZero();
      back += run.count(Figure.HOSTS_BACK);
    }
    assertThat(back).isPositive();
  }

  @Test
  void aClientThatOnlyListensIsResetEvenIfItsEdgeHasMissedTheCut() {
    Story story =
        redis("think=500us,readers=1")
            .lasting("1s")
            .at("0s", "servers: short-log")
            .at("0s", "servers: odd-streams")
            .at("150ms", "link-down: E1-S2");

    assertThat(passing(story).count(Figure.CUTS)).isPositive();
  }

  @Test
  void anEdgeThatDiesBeforeAnyAnswerLeavesNoConnectionBehind() {
    passing(
        redis("requests=1,askers=1")
            .at("0s", "partition: {from: [S1, S2, S3], to: [E1], one-way: yes}", "for: 300ms")
            .at("250ms", "crash: E1", "for: 50ms"));
  }

  @Tag("long")
  @Test
  void anEdgeThatIsCutOffKeepsItsConnectionsFor30Seconds() {
    Story brief = redis("think=500ms").lasting("30s").at("2s", "link-down: E1-S2", "for: 25s");
    Story lengthy = redis("think=500ms").lasting("40s").at("2s", "link-down: E1-S2", "for: 35s");

    assertThat(brief.isFine().count(Figure.CONNECTIONS_BROKEN)).isZero();
    assertThat(counted(passing(lengthy), Reason.CONNECTION_LOST)).isEqualTo(2);
  }

  @Tag("long")
  @Test
  void valuesOfTenMegabytesOutliveLossAndALeader() {
    redis("clients=1,askers=1,keys=1,requests=4,puts=1,appends=0,cas=0,deletes=0,bytes=10000000")
        .at("0s", "loss: {link: E1-S2, probability: 1%}")
        .at("100ms", "crash: S1", "for: 200ms")
        .lasting("20s")
        .isFine();
  }

  @Tag("long")
  @Test
  void connectionsBeyondTheLimitAreRefusedAndCounted() {
    RunResult run = passing(redis("clients=600,keys=1000,think=100ms"));

    assertThat(counted(run, Reason.CONNECTION_REFUSED)).isPositive();
    assertThat(run.count(Figure.ANSWERED)).isGreaterThanOrEqualTo(1_024);
  }
}
