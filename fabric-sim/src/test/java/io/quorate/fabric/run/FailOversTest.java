package io.quorate.fabric.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.TestFabrics;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FailOversTest {

  private static final PaxosGroup GROUP = TestFabrics.shipped("wan-three-kv").group();
  private static final long ELECTION_NS = GROUP.electionTicksMax() * GROUP.tickNs();

  private final HistoryRecorder history = new HistoryRecorder();

  private void request(int process, long invokedNs, long answeredNs) {
    history.invoke(process, "read", null, invokedNs);
    history.ok(process, 1, answeredNs);
  }

  private FailOvers failOvers(Long... lossesNs) {
    return FailOvers.of(List.of(lossesNs), history.history(), GROUP);
  }

  @Test
  void aLossCostsTheLongestWaitAfterIt() {
    request(0, 0, 25);
    request(0, 40, 45);
    request(1, 50, 90);

    assertThat(failOvers(30L).timesNs()).containsExactly(40L);
  }

  @Test
  void aFailOverNeverEndsIfARequestStaysOpenAndNoLaterOneIsAnswered() {
    request(0, 0, 35);
    assertThat(FailOvers.neverEnds(List.of(30L), history.history())).isFalse();

    history.invoke(1, "read", null, 40);
    assertThat(FailOvers.neverEnds(List.of(30L), history.history())).isTrue();
    assertThat(FailOvers.neverEnds(List.of(), history.history())).isFalse();

    request(0, 50, 90);
    assertThat(FailOvers.neverEnds(List.of(30L), history.history())).isFalse();
    assertThat(FailOvers.neverEnds(List.of(30L, 95L), history.history())).isTrue();
  }

  @Test
  void aWaitCountsFromItsRequestAndOnceForSeveralLosses() {
    request(0, 10, 90);

    assertThat(failOvers(30L, 35L, 50L).timesNs()).containsExactly(80L);
  }

  @Test
  void aWaitIncludesRequestsThatWereGivenUpButNotThePausesBetween() {
    history.invoke(0, "read", null, 40);
    history.info(0, "no answer", 60);
    request(0, 100, 105);

    assertThat(failOvers(30L).timesNs()).containsExactly(25L);
  }

  @Test
  void aFaultThatCostsNoLeaderCountsIfAClientWaitsForLongerThanAnElection() {
    request(0, 40, 50);
    history.fault("start", "loss S1-S2 10%", 60);
    request(0, 70, 70 + ELECTION_NS);
    history.fault("start", "disk-full S2", 2 * ELECTION_NS);
    request(0, 3 * ELECTION_NS, 5 * ELECTION_NS);

    assertThat(failOvers(30L).timesNs()).containsExactly(10L, 2 * ELECTION_NS);
  }

  @Test
  void aLossAfterTheLastRequestIsNotCounted() {
    request(0, 10, 20);

    assertThat(failOvers(30L)).isEqualTo(FailOvers.NONE);
    assertThat(FailOvers.NONE.maxNs()).isZero();
  }

  @Test
  void percentilesAreOfTheTimesThemselves() {
    FailOvers hundred = new FailOvers(LongStream.rangeClosed(1, 100).boxed().toList());

    assertThat(hundred.percentileNs(50)).isEqualTo(50);
    assertThat(hundred.percentileNs(99)).isEqualTo(99);
    assertThat(hundred.maxNs()).isEqualTo(100);
    assertThat(new FailOvers(List.of(7L)).percentileNs(50)).isEqualTo(7);
  }
}
