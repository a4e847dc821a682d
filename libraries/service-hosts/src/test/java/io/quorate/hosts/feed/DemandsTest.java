package io.quorate.hosts.feed;

import static io.quorate.hosts.Bench.digest;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.View;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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
  void aReplyThatOnlyOneHostHasRecordedIsNotDemanded() {
    member.digests.put(1, 1, digest("refused"));

    assertThat(isKnownAfterAnswersOf(0, 1, 2)).isTrue();
    assertThat(demands.of(request).hasReply()).isFalse();
  }

  @Test
  void aReplyThatOnlyALaterViewCanHaveGivenToARetryIsDemanded() {
    member.logsViewWithoutHost2();
    Request late = member.logs("put");
    member.digests.put(late.number(), 1, digest("stored"));
    member.digests.put(late.number(), 2, digest("stored"));
    assertThat(isKnownAfterAnswersOf(0, 1, 2)).isTrue();
    assertThat(demands.of(late).hasReply()).isFalse();

    member.logsFirstView();

    assertThat(demands.of(late).isSameReply(digest("stored"))).isTrue();
  }

  @Test
  void aWaivedReplayDoesNotWaitAtATie() {
    tie();
    demands.waive(true);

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
    demands.fetch.received(member.answer(0, 0));

    assertThat(isKnownAfterAnswersOf(1, 2)).isTrue();
  }
}
