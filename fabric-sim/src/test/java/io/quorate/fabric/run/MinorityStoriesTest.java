package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One member is sick to the end of the run, on the switch that every request passes. */
class MinorityStoriesTest {

  private static final long MS = 1_000_000;
  private static final String HUNG = "slow-disk: {on: S1, times: 10000}";

  private static Story slowly(String fabric) {
    return scenario(fabric).asking("clients=1,think=40ms").lasting("2.6s");
  }

  private static void assertServed(Story story) {
    assertThat(story.isFine().latency().maxNs()).as("%s", story).isLessThan(500 * MS);
  }

  static Stream<Arguments> sicknesses() {
    return Stream.of(
            "disk-full: S1",
            HUNG,
            "log-lost: S1",
            "disk-lost: S1",
            "disk-foreign: S1",
            "clock-rate: {on: S1, rate: 0.01}",
            "clock-rate: {on: S1, rate: 20}",
            "messages: {drop: all, from: [S2, S3], to: [S1], one-way: yes}",
            "messages: {drop: all, from: [S1], to: [S2, S3], one-way: yes}")
        .flatMap(fault ->
            Stream.of(Arguments.of("wan-three-kv", fault), Arguments.of("wan-three", fault)));
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("sicknesses")
  void clientsAreServedPastASickLeader(String fabric, String fault) {
    assertServed(slowly(fabric).at("300ms", fault));
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("sicknesses")
  void clientsAreServedPastAFollowerThatMissesAnElection(String fabric, String fault) {
    assertServed(
        slowly(fabric)
            .at("100ms", "hand-over: {to: S2}")
            .at("300ms", fault)
            .at("700ms", "hand-over: {to: S3}"));
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("sicknesses")
  void aClientThatIsPluggedIntoTheSickMembersSwitchIsServed(String fabric, String fault) {
    Fabric plugged = TestFabrics.changed(fabric, "[c1, c2, c3], on: WAN0", "[c1, c2, c3], on: S1");

    assertServed(
        scenario(plugged).asking("clients=1,think=40ms").lasting("2.6s").at("300ms", fault));
  }

  @Test
  void clientsAreServedPastAMemberThatAloneCannotHearTheLeader() {
    assertServed(
        slowly("wan-three-kv")
            .at("100ms", "hand-over: {to: S2}")
            .at("250ms", "messages: {drop: all, from: [S2], to: [S1]}"));
  }

  @Test
  void clientsAreServedPastAVolatileMemberThatCannotRecover() {
    assertServed(
        slowly("wan-three-volatile")
            .at("300ms", "messages: {drop: all, from: [S1], to: [S2, S3]}")
            .at("300ms", "reboot: S1"));
  }

  @Tag("slow")
  @Test
  void clientsAreServedPastARemovedMemberThatHearsNothing() {
    assertServed(
        slowly("wan-three-standby-kv")
            .at("100ms", "messages: {drop: all, from: [S1], to: [S2, S3, S4, S5]}")
            .at("500ms", "reconfigure: {add: S4, remove: S1}")
            .at("1500ms", "hand-over: {to: S4}"));
  }

  @Test
  void theLeaderRedirectsASickMembersSwitchAgainWhenThatLosesItsFlows() {
    assertServed(
        slowly("wan-three-kv")
            .at("300ms", "log-lost: S1")
            .at("1200ms", "flow-wipe: S1")
            .at("1900ms", "crash: S1", "for: 5ms"));
  }

  @Test
  void aLinkIsNoWayWhileFramesQueueBehindOneThatWasDelayed() {
    RunResult run =
        slowly("wan-three-kv")
            .at("300ms", "delay: {link: WAN0-S1, extra: 2s}", "for: 100ms")
            .isFine();

    assertThat(run.latency().maxNs()).isGreaterThan(1_900 * MS);
  }

  @Test
  void aPausedSwitchOnTheOnlyPathIsNoWayAndTheFailOverIsWhatClientsWaited() {
    RunResult run = slowly("wan-three-kv").at("300ms", "pause: S1", "for: 2s").isFine();

    assertThat(run.latency().maxNs()).isGreaterThan(1_900 * MS);
    assertThat(run.failOvers().maxNs()).isCloseTo(run.latency().maxNs(), withinPercentage(1));
  }
}
