package io.quorate.hosts.feed;

import static io.quorate.hosts.Bench.digest;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.View;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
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

  /** Host 2 has not voted on the request, but votes again in a later view. */
  private static ReplyDigest demandedAfterALaterView(@Nullable RequestId ids, ReplyDigest ofHost0) {
    Bench member = new Bench("S1", "majority", false, ids);
    Demands demands = new Demands(member.seat());
    member.logs("first");
    member.logsViewWithoutHost2();
    Request request = member.logs("put");
    member.logsFirstView();
    if (ofHost0.hasReply()) {
      member.digests.put(request.number(), 0, ofHost0);
    }
    member.digests.put(request.number(), 1, digest("a", "b"));
    member.digests.put(request.number(), 2, digest("a", "b"));
    var _ = demands.knownNs(request);
    IntStream.range(0, 3).forEach(host -> demands.fetch.received(member.finalAnswer(host)));
    return demands.of(request);
  }

  @Test
  void whatOnlyALaterViewCanHaveGivenToARetryIsDemanded() {
    for (ReplyDigest own : List.of(ReplyDigest.NONE, digest("a"))) {
      assertThat(demandedAfterALaterView(RequestId.FIRST_TWO_BYTES, own))
          .matches(digest("a", "b")::isSameReply);
    }
  }

  @Test
  void withoutRetriesALaterViewDemandsNothing() {
    assertThat(demandedAfterALaterView(null, ReplyDigest.NONE).hasReply()).isFalse();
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
