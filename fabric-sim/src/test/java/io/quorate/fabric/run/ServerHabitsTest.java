package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.client.ClientCounts;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each habit of servers shows in a run, and the fabric copes with it. */
@Tag("slow")
final class ServerHabitsTest {

  private static final int WRITERS = 2;

  /** So many that the writers are still busy when the power fails. */
  private static final int WRITES = 1_000;

  private static final Fabric SMALL = small("");

  private static Fabric small(String moreOfPaxos) {
    return TestFabrics.parse(
        "fabric: small",
        "paxos: {members: [S1, S2, S3]" + moreOfPaxos + "}",
        "switches: [S1, S2, S3]",
        "hosts:",
        "  - {client: c1, on: S1}",
        "  - {service-host: h1, on: S1}",
        "  - {service-host: h2, on: S2}",
        "  - {service-host: h3, on: S3}",
        "links: [{between: [S1, S2]}, {between: [S2, S3]}, {between: [S1, S3]}]");
  }

  private static Story with(String habit) {
    return scenario(SMALL).lasting("0.3s").at("0s", "servers: " + habit);
  }

  @Test
  void theUserRestartsAnOwnServerThatHasAnsweredFromAnEmptyState() {
    RunResult run = with("own").at("10ms", "reboot: h2").lasting("0.1s").isFine();

    assertThat(run.count(Figure.HOSTS_BACK)).isOne();
  }

  @Test
  void aHostThatCannotBeSavedIsGivenUpOnceTheLogHasMovedOn() {
    RunResult run =
        with("unsaved").at("0s", "servers: short-log").at("280ms", "reboot: h2").isFine();

    assertThat(run.count(Figure.HOSTS_SAVED)).isZero();
    assertThat(run.count(Figure.HOSTS_GIVEN_UP)).isOne();
  }

  @Test
  void aHostComesBackFromASavedStateOnceAShortLogHasMovedOn() {
    RunResult run = with("short-log").at("280ms", "reboot: h2").isFine();

    assertThat(run.count(Figure.HOSTS_SAVED)).isPositive();
    assertThat(run.count(Figure.HOSTS_BACK)).isOne();
  }

  @Test
  void slowLooksDelayTheFirstRequest() {
    Operation first = with("slow-looks").isFine().history().operation(0);

    assertThat(first.returnedNs() - first.invokedNs()).isGreaterThan(1_800_000);
  }

  @Test
  void slowServersDelayTheReplies() {
    RunResult plain = scenario(SMALL).lasting("0.05s").isFine();

    assertThat(with("slow").lasting("0.05s").isFine().latency().p50Ns())
        .isGreaterThan(plain.latency().p50Ns());
  }

  @Test
  void aQuietServerAnswersTheRetry() {
    RunResult run = with("quiet").isFine();

    assertThat(run.count(Figure.RETRIES)).isPositive();
    assertThat(run.count(Figure.HOSTS_MISSED) + run.count(Figure.HOSTS_OUTVOTED)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"clock", "kept-files"})
  void aHostThatCannotRepeatItsRepliesDoesNotComeBack(String habit) {
    RunResult run = with(habit).at("200ms", "reboot: h2").isFine();

    assertThat(run.count(Figure.HOSTS_RESTARTED)).isOne();
    assertThat(run.count(Figure.HOSTS_BACK)).isZero();
  }

  @Test
  void aHostThatRestartsWhileItsMemberIsCutOffMustRepeatTheRepliesOfThatTime() {
    RunResult run =
        with("clock")
            .speaking("kv:clients=1,think=20ms")
            .at("0s", "partition: {from: [S3], to: [S1, S2]}", "for: 400ms")
            .at("200ms", "reboot: h3")
            .at("350ms", "reboot: h1")
            .at("350ms", "reboot: h2")
            .at("360ms", "reboot: S1")
            .lasting("1s")
            .run();

    assertThat(run.violations()).isEmpty();
    assertThat(run.count(Figure.HOSTS_BACK)).as("h3, while its log was empty").isOne();
    assertThat(run.count(Figure.HOSTS_KEPT_OUT)).as("the run ends without a majority").isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"clock", "deterministic"})
  void aReplayIncludesWhatWasAnsweredWhileTheMemberWasCutOff(String habit) {
    RunResult run =
        with("clock")
            .speaking("kv:clients=1,think=20ms")
            .at("0s", "servers: " + habit)
            .at("100ms", "partition: {from: [S3], to: [S1, S2]}", "for: 600ms")
            .at("500ms", "reboot: h3")
            .lasting("1s")
            .isFine();

    assertThat(run.count(Figure.HOSTS_OUTVOTED)).as("no vote of h3 was wrong").isZero();
    assertThat(run.count(Figure.HOSTS_KEPT_OUT)).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"clients=1,think=20ms", "clients=2,think=1ms"})
  void aReplayIncludesTheAnsweredRequestsThatAreStillOnASlowLink(String load) {
    RunResult run =
        scenario(small(", tick: 5ms"))
            .speaking("kv:" + load)
            .at("0s", "servers: clock")
            .at("0s", "delay: {link: S1-S3, extra: 800ms}", "for: 2500ms")
            .at("0s", "delay: {link: S2-S3, extra: 800ms}", "for: 2500ms")
            .at("600ms", "reboot: h3")
            .at("700ms", "reboot: h1")
            .at("700ms", "reboot: h2")
            .lasting("3s")
            .run();

    assertThat(run.violations()).isEmpty();
    assertThat(run.count(Figure.HOSTS_KEPT_OUT)).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"quiet", "late", "deterministic"})
  void aSingleWrongReplyFailsAReplayAlthoughTheSwitchRestarts(String habit) {
    Story story =
        with("wrong-replay")
            .at("0s", "servers: " + habit)
            .at("100ms", "reboot: h2")
            .at("330ms", "reboot: S2")
            .lasting("0.35s");

    assertThat(
            LongStream.range(0, 20)
                .anyMatch(seed -> story.seed(seed).isFine().count(Figure.HOSTS_KEPT_OUT) == 1))
        .isTrue();
  }

  @Test
  void aRandomBitCostsAHostItsPlaceAndNoClientItsAnswerWhileAMajorityIsLeft() {
    List<RunResult> runs =
        LongStream.range(0, 8).mapToObj(with("random")::seed).map(Story::run).toList();

    assertThat(runs).allSatisfy(run -> assertThat(run.violations()).isEmpty());
    assertThat(runs)
        .filteredOn(run -> run.count(Figure.HOSTS_KEPT_OUT) < 2)
        .allMatch(run -> run.count(Figure.ANSWERED) == run.count(Figure.OPERATIONS))
        .anyMatch(run -> run.count(Figure.HOSTS_OUTVOTED) > 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"late", "kept-socket", "connected", "batches"})
  void aHostWithAnOrdinaryHabitComesBack(String habit) {
    RunResult run = with(habit).at("200ms", "crash: h2", "for: 30ms").isFine();

    assertThat(run.count(Figure.HOSTS_BACK)).isOne();
  }

  @Test
  void theRepliesOfARestartedServerDoNotEndItsHostsSilence() {
    RunResult run =
        with("kept-socket")
            .at("50ms", "pause: h2", "for: 400ms")
            .at("449.9ms", "reboot: h2")
            .lasting("0.6s")
            .isFine();

    assertThat(run.count(Figure.HOSTS_SILENT)).isOne();
    assertThat(run.count(Figure.HOSTS_BACK)).isOne();
  }

  @Test
  void underTheLogsClockClientsGetWhatTimersAndOtherClientsCause() {
    RunContext run = new RunContext(with("deterministic").scenario(), Outputs.NONE);
    run.start();
    run.simulator.runUntil(200_000_000);

    assertThat(run.violations).isEmpty();
    assertThat(run.counts().strangers()).isGreaterThan(run.counts().answered() / 8);
  }

  @Test
  void underTheLogsClockAHostComesBackFromASavedState() {
    RunResult run =
        with("deterministic").at("0s", "servers: short-log").at("280ms", "reboot: h2").isFine();

    assertThat(run.count(Figure.HOSTS_SAVED)).isPositive();
    assertThat(run.count(Figure.HOSTS_BACK)).isOne();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aStrayDatagramIsOutvotedWithClientsAtTwoEdges(long seed) {
    RunResult run =
        scenario("three-machines")
            .seed(seed)
            .lasting("0.3s")
            .at("0s", "servers: deterministic")
            .at("0s", "servers: stray")
            .isFine();

    assertThat(run.count(Figure.HOSTS_OUTVOTED)).isOne();
    assertThat(run.count(Figure.HOSTS_BACK)).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"greeting", "trailer"})
  void theClientGetsTheFurtherDatagramOfEachReply(String habit) {
    RunContext run = new RunContext(with(habit).scenario(), Outputs.NONE);
    run.start();
    run.simulator.runUntil(100_000_000);
    ClientCounts counts = run.counts();

    assertThat(run.violations).isEmpty();
    assertThat(counts.answered()).isGreaterThan(10);
    assertThat(counts.strangers()).isBetween(counts.answered() - 2, counts.answered() + 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv", "redis"})
  void aPowerCutOfAllMachinesUnderLoadLosesNothing(String workload) {
    Story story =
        with("on-disk")
            .speaking(workload)
            .at("0s", "servers: images")
            .at("0s", "servers: short-log");
    for (String machine : List.of("S1", "S2", "S3")) {
      story.at("250ms", "crash: " + machine, "for: 10ms");
    }
    Scenario cut = story.lasting("2s").scenario();
    RunResult run =
        Run.execute(
            cut.with(cut.workload().listing(writesAndThenReads())),
            Outputs.NONE,
            Progress.NONE,
            Budget.unlimitedTime());
    List<Operation> all =
        IntStream.range(0, run.history().size()).mapToObj(run.history()::operation).toList();
    List<Operation> unanswered =
        all.stream().filter(each -> each.returnedAt() == History.NEVER).toList();

    assertThat(run.violations()).isEmpty();
    assertThat(all).hasSize(2 * WRITES);
    assertThat(unanswered)
        .as("a connection breaks with its edge, and with it the write that was under way")
        .hasSize(workload.equals("redis") ? WRITERS : 0)
        .allMatch(each -> each.call().f().equals("put"))
        .as("the reset arrives as soon as the link is back")
        .allMatch(each -> each.returnedNs() >= 260_000_000 && each.returnedNs() < 260_100_000);
    assertThat(run.verdict())
        .as("each acknowledged write is read back")
        .isInstanceOf(Verdict.Valid.class);
    assertThat(run.count(Figure.CHECKPOINTS)).isPositive();
    assertThat(run.count(Figure.HOSTS_SAVED)).isPositive();
    assertThat(run.count(Figure.CUTS)).isZero();
  }

  /** Each key is written once and read at the end, so no later write can hide a lost one. */
  private static List<ListedRequest> writesAndThenReads() {
    return Stream.of("put k%d kept", "get k%d")
        .flatMap(text ->
            IntStream.range(0, WRITES)
                .mapToObj(key ->
                    new ListedRequest(
                        "c1." + key % WRITERS,
                        text.startsWith("put") ? 0 : 1_000_000_000,
                        text.formatted(key))))
        .toList();
  }

  @Test
  void aFatalRequestIsSkipped() {
    assertThat(
            LongStream.range(0, 20)
                .anyMatch(seed ->
                    with("fatal-requests")
                            .seed(seed)
                            .lasting("0.05s")
                            .isFine()
                            .count(Figure.REQUESTS_SKIPPED)
                        > 0))
        .isTrue();
  }
}
