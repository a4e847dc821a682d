package io.quorate.fabric.hosts.feed;

import static io.quorate.fabric.hosts.Bench.digest;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.hosts.Bench;
import io.quorate.fabric.hosts.driver.RequestId;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.log.View;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the replay of host 0 may get a request, and which reply it must give. */
final class DemandsTest {

  private final Bench member = new Bench("S1", "majority", false);
  private final Demands demands = new Demands(member.seat());
  private final Request request = member.logs("put");

  /** True if the request may be replayed, a reply timeout after these members have answered. */
  private boolean isKnownAfterAnswersOf(int... hosts) {
    var _ = demands.knownNs(request);
    IntStream.of(hosts).forEach(host -> demands.fetch.received(member.finalAnswer(host)));
    member.waits(1);
    return demands.knownNs(request) <= member.nowNs();
  }

  private void tie() {
    member.digests.put(1, 0, digest("refused"));
    member.digests.put(1, 1, digest("stored"));
  }

  @Test
  void onlyTheOperatorLetsAReplayGoOnWithoutTheOtherMembers() {
    assertThat(isKnownAfterAnswersOf(0)).isFalse();
    assertThat(demands.checks(request)).isTrue();

    demands.waive(true);

    assertThat(isKnownAfterAnswersOf(0)).isTrue();
    assertThat(demands.checks(request)).isFalse();
  }

  @Test
  void aTieHoldsTheReplayUpUntilTheThirdMemberAnswers() {
    tie();
    assertThat(isKnownAfterAnswersOf(0, 1)).isFalse();

    member.digests.put(1, 2, digest("stored"));
    assertThat(isKnownAfterAnswersOf(0, 1, 2)).isTrue();
    assertThat(demands.of(request).isSameReply(digest("stored"))).isTrue();
  }

  @Test
  void aWaivedReplayDoesNotWaitAtATie() {
    tie();
    demands.waive(true);

    assertThat(isKnownAfterAnswersOf(0, 1)).isTrue();
  }

  @Test
  void aTieThatALostRecordLeavesOpenForGoodHoldsNothingUp() {
    tie();
    var _ = demands.knownNs(request);
    demands.fetch.received(member.answer(2, member.packets.log.end(), 0, 1));

    assertThat(isKnownAfterAnswersOf(0, 1)).isTrue();
  }

  @Test
  void aReplyThatASilentHostMayHaveJoinedIsDemandedButStaysOpen() {
    member.digests.put(1, 1, digest("stored"));

    assertThat(isKnownAfterAnswersOf(0, 1)).isTrue();
    assertThat(demands.of(request).isSameReply(digest("stored"))).isTrue();
    assertThat(demands.isOpen(request)).isTrue();
  }

  @Test
  void whileTheReplyOfTheHostThatVotedAloneIsUnknownTheOwnRecordIsDemanded() {
    member.logsView(View.SEAL, 0);
    member.logsView(1, 0);
    member.digests.put(1, 0, digest("stored"));

    assertThat(demands.of(request).isSameReply(digest("stored"))).isTrue();
    assertThat(demands.isOpen(request)).isTrue();
  }

  @Test
  void aReplayGoesSlowlyNearAFailureAndEverywhereAfterFailuresFarApart() {
    demands.failAt(100);
    demands.failAt(164);
    assertThat(demands.isSlowAt(100)).isTrue();
    assertThat(demands.isSlowAt(99)).isFalse();

    demands.failAt(1_000);
    assertThat(demands.isSlowAt(1)).isTrue();
  }

  @Test
  void aTieOfTheOthersDoesNotWaitForTheReplayingHostItself() {
    member.digests.put(1, 1, digest("refused"));
    member.digests.put(1, 2, digest("stored"));
    var _ = demands.knownNs(request);
    demands.fetch.received(member.answer(0, 0, 0, 0));

    assertThat(isKnownAfterAnswersOf(1, 2)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplyWithoutAMajorityIsDemandedIfALoneHostMayHaveGivenItToARetry(boolean hasIds) {
    Bench other = new Bench("S1", "majority", false, hasIds ? RequestId.FIRST_TWO_BYTES : null);
    Demands replay = new Demands(other.seat());
    Request unanswered = other.logs("01 put");
    other.digests.put(1, 1, digest("stored"));
    other.logsView(View.SEAL, 0);
    other.logsView(1, Long.MAX_VALUE);
    other.logsView(View.SEAL, 0);
    other.logsView(2, Long.MAX_VALUE);
    var _ = replay.knownNs(unanswered);
    IntStream.range(0, 3).forEach(host -> replay.fetch.received(other.finalAnswer(host)));

    assertThat(replay.of(unanswered).isSameReply(digest("stored"))).isEqualTo(hasIds);
  }
}
