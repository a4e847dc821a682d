package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.log.Consents;
import io.quorate.hosts.log.Rulings;
import io.quorate.hosts.site.Stance;
import io.quorate.hosts.step.Bundle;
import io.quorate.hosts.step.Step;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** What becomes of a service whose servers end or hang at a request. */
final class FatalRequestsTest {

  private static final List<String> HOSTS = List.of("h1", "h2", "h3");
  private static final List<String> MEMBERS = List.of("S1", "S2", "S3");
  private static final Predicate<String> BAD = text -> text.contains("add bad");

  private Rack rack = Rack.stepped();

  private void start() {
    rack.started().ask("add");
    HOSTS.forEach(host -> rack.server(host).endsAt = BAD);
  }

  private void sendBad() {
    rack.send("add bad");
    rack.run(6_000);
  }

  private void skip() {
    MEMBERS.forEach(name -> rack.node(name).act(ServiceHosts::skip));
    rack.run(6_000);
  }

  private void assertNextCountIs(int count) {
    assertThat(rack.ask("add")).singleElement().asString().startsWith(count + " ");
    assertThat(rack.node("S1").log().halt()).isEmpty();
  }

  private void assertHalted(String advice) {
    assertThat(rack.node("S1").log().halt()).contains(advice);
    assertThat(rack.ask("time")).isEmpty();
  }

  @Test
  void theRequestIsNamedAndSkippedAndItsNeighboursRun() {
    start();
    HOSTS.forEach(host -> rack.server(host).stall(true));
    List.of("add", "add bad", "add").forEach(rack::send);
    HOSTS.forEach(host -> rack.server(host).restart());
    HOSTS.forEach(host -> rack.server(host).stall(false));
    rack.run(6_000);

    assertNextCountIs(4);
    assertThat(rack.events(Kind.FATAL))
        .hasSize(3)
        .allSatisfy(text -> assertThat(text).contains("of 10.0.0.1:4000 'add bad'", ".log"));
    rack.assertAllInStep();
  }

  @Test
  void hostsThatWereGivenUpAtAnEarlierRequestDoNotPreventASkip() {
    rack.logBytes = 1 << 14;
    start();
    rack.logBytes = HostSetup.LOG_BYTES_DEFAULT;
    rack.node("S3").start();
    List.of("h1", "h2")
        .forEach(host -> rack.server(host).endsAt = text -> text.contains("add old"));
    rack.send("add old");
    rack.run(6_000);
    for (int more = 0; more < 1_000; more++) {
      rack.send("time");
      rack.run(1);
    }
    rack.run(6_000);
    sendBad();

    assertThat(rack.events(Kind.SKIPPED)).isNotEmpty();
  }

  @Test
  void hostsThatAreKeptOutDoNotPreventASkip() {
    start();
    for (String host : List.of("h1", "h2")) {
      rack.server(host).onStart = server -> server.count = 100;
      rack.server(host).restart();
    }
    rack.run(15_000);
    assertThat(rack.events(Kind.KEPT_OUT)).hasSize(2);

    sendBad();

    assertThat(rack.node("S3").log().skipped()).isOne();
    assertThat(rack.status("h3").hasAll()).isTrue();
  }

  @Test
  void aRulingGetsPastALeaderThatHasRoomOnlyAfterADelivery() {
    start();
    rack.send("add bad");
    for (int retry = 0; retry < 200; retry++) {
      rack.losesTicksOf = _ -> true;
      rack.run(25);
      rack.losesTicksOf = _ -> false;
      rack.send("time");
    }

    assertThat(rack.node("S1").log().skipped()).isOne();
  }

  @Test
  void aRestartedMachineRunsNoNewStepUntilItKnowsAllRulings() {
    start();
    rack.losesTicksOf = "S3"::equals;
    rack.node("S3").startAfterPowerCut();
    rack.run(1_000);
    assertThat(rack.server("h3").clockwork.count).isZero();

    rack.losesTicksOf = _ -> false;
    rack.run(1_000);

    rack.assertAllInStep();
  }

  @Test
  void theCopiesThatAWaitingClientSendsCostNoFurtherRestart() {
    start();
    for (int copy = 0; copy < 10; copy++) {
      rack.send("add bad");
    }
    rack.run(6_000);

    assertNextCountIs(2);
    assertThat(rack.server("h1").starts).isEqualTo(3);
  }

  @Test
  void aReplayLeavesTheRequestOutAlsoAfterARestartOrWithDamagedRulings() {
    rack.logBytes = 1 << 14;
    rack.upkeep = Upkeep.DEFAULT.on(Upkeep.Storage.DISK);
    start();
    sendBad();
    for (int more = 0; more < 100; more++) {
      rack.send("time");
    }
    rack.node("S2").startAfterPowerCut();
    rack.node("S3").damage(Rulings.PREFIX + "0".repeat(16));
    rack.node("S3").startAfterPowerCut();
    rack.run(1_000);

    rack.assertAllInStep();
    assertThat(rack.node("S2").log().skipped()).isOne();
  }

  @Test
  void aRulingWhoseCopyIsGoneIsFoundInTheLog() {
    rack.logBytes = 1 << 14;
    rack.upkeep = Upkeep.DEFAULT.on(Upkeep.Storage.DISK);
    start();
    sendBad();
    for (int more = 0; more < 100; more++) {
      rack.send("time");
    }
    rack.run(1_000);
    rack.node("S3").files.delete(Rulings.PREFIX + "0".repeat(16));
    rack.node("S3").startAfterPowerCut();
    rack.run(6_000);

    rack.assertAllInStep();
    assertThat(rack.node("S3").log().skipped()).isOne();
  }

  @Test
  void aRequestThatOneHostHasAnsweredIsNotEvenSkippedOnCommand() {
    start();
    rack.server("h3").endsAt = _ -> false;
    sendBad();
    rack.server("h3").endsAt = BAD;
    rack.server("h3").restart();
    rack.run(6_000);
    skip();

    assertHalted("has finished this step before");
    HOSTS.forEach(host -> rack.server(host).endsAt = _ -> false);
    rack.run(30_000);
    assertNextCountIs(3);
  }

  @Test
  void aPowerCutDoesNotMakeAnAnsweredRequestSkippable() {
    assertThat(rack.started().ask("add bad")).hasSize(1);
    HOSTS.forEach(host -> rack.server(host).endsAt = BAD);
    MEMBERS.forEach(name -> rack.node(name).startAfterPowerCut());
    rack.run(10_000);

    assertHalted("before a machine restarted");
    assertThat(rack.events(Kind.SKIPPED)).isEmpty();
  }

  @Test
  void aRequestThatComesAfterAPowerCutIsSkipped() {
    start();
    MEMBERS.forEach(name -> rack.node(name).startAfterPowerCut());
    rack.run(1_000);
    sendBad();

    assertNextCountIs(2);
  }

  @Test
  void whileAMemberIsAwayOnlyTheOperatorSkips() {
    start();
    rack.node("S3").isOff = true;
    sendBad();
    assertHalted("Not all members answer");
    skip();
    assertNextCountIs(2);

    rack.node("S3").start();
    rack.run(3_000);
    rack.assertAllInStep();
  }

  @Test
  void aCommandThatFindsNothingToSkipDoesNotWaitForTheNextRequest() {
    rack.started().server("h1").endsAt = BAD;
    sendBad();
    skip();
    rack.node("S3").isOff = true;
    rack.server("h2").endsAt = text -> text.contains("worse");
    rack.send("add worse");
    rack.run(10_000);

    assertThat(rack.events(Kind.FATAL)).anyMatch(text -> text.contains("worse"));
    assertThat(rack.events(Kind.SKIPPED)).isEmpty();
  }

  @Test
  void theLogOfAHaltedServiceDoesNotOverflow() {
    rack.logBytes = 1 << 14;
    rack.upkeep = new Upkeep(Upkeep.Storage.MEMORY, false, Upkeep.DEFAULT.stepTimeoutNs());
    start();
    sendBad();
    for (int retry = 0; retry < 500; retry++) {
      rack.send("time");
    }
    rack.run(20_000);
    skip();

    assertNextCountIs(2);
  }

  @Test
  void aServerThatSurvivesAfterTheConsentKeepsTheRequest() {
    start();
    rack.node("S3").isOff = true;
    for (String host : HOSTS) {
      AtomicInteger tries = new AtomicInteger();
      rack.server(host).endsAt = BAD.and(_ -> tries.incrementAndGet() <= 2);
    }
    sendBad();

    assertNextCountIs(3);
    assertThat(rack.node("S1").files.names())
        .anyMatch(name -> name.startsWith(Rulings.PREFIX))
        .noneMatch(name -> name.startsWith(Consents.PREFIX));
  }

  @Test
  void withSkippingOffTheServersWaitWithTheirData() {
    rack.upkeep = new Upkeep(Upkeep.Storage.MEMORY, false, Upkeep.DEFAULT.stepTimeoutNs());
    start();
    sendBad();
    rack.run(20_000);

    assertHalted("Skipping is turned off");
    assertThat(rack.status("h1").halted()).isTrue();
    assertThat(rack.server("h1").clockwork.count).isOne();
    skip();
    assertNextCountIs(2);
  }

  @Test
  void skippingStopsWhenItDoesNotHelp() {
    start();
    for (int each = 0; each <= Stance.SKIPS_IN_A_ROW_MAX; each++) {
      rack.send("add bad " + each);
    }
    rack.run(30_000);

    assertHalted("has not helped");
    assertThat(rack.node("S1").log().skipped()).isEqualTo(Stance.SKIPS_IN_A_ROW_MAX);
    skip();
    assertNextCountIs(2);
  }

  @Test
  void aFatalTimerIsNamedAndCostsNoRequest() {
    start();
    rack.ask("ring 1000");
    long dueNs = rack.wallNs() + 500 * Rack.MS;
    Predicate<String> isLate =
        text ->
            Bundle.split(Rack.bytes(text)).stream()
                .map(Step::decode)
                .anyMatch(step -> step != null && step.timeNs() > dueNs);
    HOSTS.forEach(host -> rack.server(host).endsAt = isLate);
    rack.run(6_000);

    assertHalted("The cause is a timer");
    assertThat(rack.events(Kind.SKIPPED)).isEmpty();
  }

  @Test
  void aRequestAtWhichAllServersHangIsSkipped() {
    start();
    HOSTS.forEach(host -> rack.server(host).hangsAt = BAD);
    sendBad();
    rack.run(120_000);

    assertNextCountIs(2);
    assertThat(rack.events(Kind.FATAL).getFirst()).contains("hangs at", "'add bad'");
  }

  @Test
  void aSingleHostThatHangsIsNotRestarted() {
    start();
    rack.server("h2").stall(true);
    rack.send("add");
    rack.run(200_000);
    rack.server("h2").stall(false);
    rack.run(100);

    rack.assertAllInStep();
    assertThat(rack.server("h2").starts).isOne();
  }

  @Test
  void withoutDeterministicModeTheRequestIsNamed() {
    rack = new Rack("majority", Programs::counter);
    start();
    sendBad();

    assertThat(rack.node("S1").log().halt()).contains("'add bad'", "h1.log", "--deterministic");
  }
}
