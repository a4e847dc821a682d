package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fastpath.FastPathCounts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class FastPathTest {

  private static final long SECOND_NS = 1_000_000_000;

  /** With faults, every switch has the program. */
  private static final long SEED = 5;

  /** What the programs do in half a second, well after a fault. */
  private static FastPathCounts after(String fabric, String clients, String fault) {
    Scenario scenario =
        scenario(fabric)
            .seed(SEED)
            .asking(clients)
            .lasting("5s")
            .at("100ms", fault, "for: 300ms")
            .scenario();
    RunContext run = new RunContext(scenario, Outputs.NONE);
    run.start();
    run.simulator.runUntil(4 * SECOND_NS);
    FastPathCounts before = run.fabric.fastPathCounts();
    run.simulator.runUntil(9 * SECOND_NS / 2);
    FastPathCounts now = run.fabric.fastPathCounts();
    assertThat(run.violations).isEmpty();
    assertThat(now.requests() - before.requests()).isGreaterThan(50);
    return new FastPathCounts(
        now.requests() - before.requests(),
        now.ordered() - before.ordered(),
        now.answered() - before.answered(),
        now.fed() - before.fed(),
        now.forHosts() - before.forHosts(),
        0,
        0);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash: S1",
        "crash: S2",
        "crash: WAN0",
        "crash: h1",
        "pause: S3",
        "pause: h2",
        "loss: {link: S1-S2, probability: 30%}",
        "reordering: {link: S1-S2, probability: 50%, hold: 5ms}"
      })
  void afterAFaultTheProgramTakesOverlappingRequestsAgain(String fault) {
    FastPathCounts counts = after("wan-three-fast", "clients=2,think=2ms", fault);

    assertThat(counts.ordered()).isGreaterThan(counts.requests() * 9 / 10);
    assertThat(counts.answered()).isGreaterThan(counts.requests() * 9 / 10);
    assertThat(counts.fed()).isGreaterThan(counts.forHosts() * 9 / 10);
  }

  @ParameterizedTest
  @CsvSource({"wan-three-volatile, true, false", "wan-three, false, true"})
  void theProgramOrdersForVolatileMembersAndAnswersForServers(
      String fabric, boolean orders, boolean answers) {
    FastPathCounts counts = after(fabric, "askers=1,clients=1,reads=0,think=4ms", "pause: S3");

    assertThat(counts.ordered() > counts.requests() / 2).isEqualTo(orders);
    assertThat(counts.answered() > counts.requests() / 2).isEqualTo(answers);
  }

  /** The dead process's successor must know what the program has sent its host. */
  @ParameterizedTest
  @ValueSource(strings = {"200ms", "200700us", "201400us"})
  void aMemberThatRestartsUnderLoadKeepsItsServer(String time) {
    RunResult run =
        scenario("wan-three-fast")
            .seed(SEED)
            .asking("clients=4,think=0")
            .lasting("0.4s")
            .at(time, "reboot: S2")
            .run();

    assertThat(run.violations()).isEmpty();
    assertThat(run.count(Figure.KERNEL_ANSWERED)).isPositive();
    assertThat(run.count(Figure.HOSTS_MISSED) + run.count(Figure.HOSTS_RESTARTED)).isZero();
  }

  /** Such a member takes no part in Paxos, but its process still feeds the hosts. */
  @ParameterizedTest
  @ValueSource(strings = {"100ms", "100700us", "101400us", "102100us"})
  void aMemberWithADamagedLogRepeatsNoRequestOfTheProgram(String time) {
    RunResult run =
        scenario("wan-three")
            .seed(SEED)
            .asking("clients=4,think=0")
            .lasting("0.15s")
            .at("1ms", "pause: h1", "for: 1ms")
            .at(time, "log-lost: S3", "for: 20ms")
            .run();

    assertThat(run.violations()).isEmpty();
    assertThat(run.count(Figure.KERNEL_ANSWERED)).isPositive();
  }

  @Test
  void theProgramFeedsAgainAfterAReplyOfTwoDatagrams() {
    RunContext run =
        new RunContext(
            scenario("wan-three-fast")
                .seed(SEED)
                .asking("think=2ms")
                .lasting("2s")
                .at("0s", "servers: rare-trailer")
                .scenario(),
            Outputs.NONE);
    run.start();
    run.simulator.runUntil(SECOND_NS);
    FastPathCounts before = run.fabric.fastPathCounts();
    run.simulator.runUntil(2 * SECOND_NS);
    FastPathCounts now = run.fabric.fastPathCounts();

    assertThat(run.violations).isEmpty();
    assertThat(now.fed() - before.fed()).isGreaterThan((now.forHosts() - before.forHosts()) / 4);
  }

  /** The habit fills the disk at times that the seed draws. */
  @ParameterizedTest
  @ValueSource(longs = {SEED + 8, SEED + 16, SEED + 24})
  void requestsWaitForAFullDiskAndNoServerEnds(long seed) {
    RunResult run =
        scenario("wan-three-fast")
            .seed(seed)
            .asking("think=2ms")
            .lasting("0.3s")
            .at("0s", "servers: full-disk")
            .isFine();

    assertThat(run.count(Figure.KERNEL_ANSWERED)).isPositive();
    assertThat(run.count(Figure.HOSTS_MISSED) + run.count(Figure.HOSTS_RESTARTED)).isZero();
  }

  /** Each long reply carries the next short request to a server that has a backlog. */
  @ParameterizedTest
  @ValueSource(strings = {"slow", "small-socket"})
  void aSlowServersSocketHoldsWhatTheProgramSends(String habit) {
    RunResult run =
        scenario("wan-three-fast")
            .seed(SEED)
            .speaking("memcached:clients=12,think=0,appends=0,bytes=1250")
            .lasting("0.15s")
            .at("0s", "servers: " + habit)
            .at("80ms", "pause: h2", "for: 8ms")
            .isFine();

    assertThat(run.count(Figure.KERNEL_ANSWERED)).isPositive();
    assertThat(run.count(Figure.HOSTS_MISSED)).isZero();
  }

  @Test
  void aRunWithoutFaultsSparesTheInterpreter() {
    RunResult run = scenario("wan-three-fast").seed(SEED).lasting("0.05s").run();

    assertThat(run.count(Figure.KERNEL_ORDERED)).isZero();
  }
}
