package io.quorate.hosts.audit;

import static io.quorate.hosts.Bench.digest;
import static io.quorate.hosts.audit.Tally.Outcome.AGREES;
import static io.quorate.hosts.audit.Tally.Outcome.DIFFERS;
import static io.quorate.hosts.audit.Tally.Outcome.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.Note;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the member of host 0 concludes from the other members' answers. */
final class DigestFetchTest {

  private static final ReplyDigest STORED = digest("stored");
  private static final ReplyDigest REFUSED = digest("refused");

  private final Bench member = new Bench("S1", "majority", false);
  private final DigestFetch fetch = new DigestFetch(member.site, member.packets, member.digests);
  private Request request = member.logs("put");

  private boolean isKnown() {
    return fetch.knownNs(request, true) <= member.nowNs();
  }

  private void hears(Note.Digests... answers) {
    fetch.ask(request.number(), member.packets.log.requests());
    Stream.of(answers).forEach(fetch::received);
  }

  private void recorded(int host, ReplyDigest reply) {
    member.digests.put(request.number(), host, reply);
  }

  private Tally.Outcome judge(ReplyDigest own) {
    View view = member.packets.views.at(request.offset());
    return fetch
        .tally(view, request.number(), 0, each -> each.done() > request.offset())
        .judge(own);
  }

  private void tie() {
    recorded(0, REFUSED);
    recorded(1, STORED);
  }

  private void letHost1VoteAlone() {
    member.logsView(View.SEAL, 0);
    member.logsView(1, Long.MAX_VALUE);
    request = member.logs("put");
  }

  @Test
  void aReplayWaitsForHalfOfTheMembersHoweverLongThatTakes() {
    hears(member.finalAnswer(0));
    member.waits(100);
    assertThat(isKnown()).isFalse();

    hears(member.finalAnswer(1));
    assertThat(isKnown()).isTrue();
  }

  @Test
  void aReplayWaitsOneReplyTimeoutForTheLastMember() {
    hears(member.finalAnswer(0), member.finalAnswer(1));

    member.waits(0.99);
    assertThat(isKnown()).isFalse();
    member.waits(0.01);
    assertThat(isKnown()).isTrue();
  }

  @Test
  void anAnswerAboutOtherRequestsDoesNotCount() {
    Note.Digests aboutFirst = member.finalAnswer(1);
    request = member.logs("put");
    Note.Digests afterAGap = new Note.Digests(member.finalAnswer(2).report(), 3, 4, new byte[0]);
    member.logs("put");

    hears(member.finalAnswer(0), aboutFirst, afterAGap);
    member.waits(100);

    assertThat(isKnown()).isFalse();
  }

  @Test
  void aTieIsOpenWhileTheThirdHostMayVote() {
    tie();
    hears(member.finalAnswer(0), member.finalAnswer(1), member.answer(2, request.offset()));
    assertThat(judge(REFUSED)).isEqualTo(UNDECIDED);

    fetch.forget();
    hears(member.finalAnswer(0), member.finalAnswer(1), member.answer(2, request.offset() + 1));
    assertThat(judge(REFUSED)).isEqualTo(AGREES);
  }

  /** The host may have voted between the two parts of its member's answer. */
  @Test
  void aLaterPartOfAnAnswerDoesNotCloseTheRequestsOfAnEarlierPart() {
    tie();
    Note.Digests earlier = member.answer(2, 0);
    member.logs("put");

    hears(member.finalAnswer(0), member.finalAnswer(1), earlier, member.finalAnswer(2));

    assertThat(judge(REFUSED)).isEqualTo(UNDECIDED);
  }

  @Test
  void anAnswerSaysNothingAboutRequestsBeforeTheQuestion() {
    tie();
    member.logs("put");
    fetch.ask(2, 2);

    IntStream.range(0, 3).forEach(host -> fetch.received(member.finalAnswer(host)));

    assertThat(judge(REFUSED)).isEqualTo(UNDECIDED);
  }

  @Test
  void inAStoredViewOfOneHostTheOthersAreNoMajority() {
    letHost1VoteAlone();
    tie();
    recorded(2, REFUSED);

    hears(member.finalAnswer(1), member.finalAnswer(2));

    assertThat(judge(REFUSED)).isEqualTo(DIFFERS);
  }

  @Test
  void anAnswerSaysNothingAboutRequestsBeyondItsDigests() {
    request = member.logs("put");
    tie();
    Note.Digests firstPart = new Note.Digests(member.finalAnswer(2).report(), 1, 2, new byte[0]);
    fetch.ask(1, 2);

    Stream.of(member.finalAnswer(0), member.finalAnswer(1), firstPart).forEach(fetch::received);

    assertThat(judge(REFUSED)).isEqualTo(UNDECIDED);
  }

  @Test
  void aPartThatWasSentEarlierButComesLaterBringsItsOlderReport() {
    request = member.logs("put");
    tie();
    Note.Digests firstPart = new Note.Digests(member.finalAnswer(2).report(), 1, 2, new byte[0]);
    fetch.ask(1, 2);

    Stream.of(member.finalAnswer(0), member.finalAnswer(1), firstPart, member.answer(2, 0))
        .forEach(fetch::received);

    assertThat(judge(REFUSED)).isEqualTo(UNDECIDED);
  }

  @Test
  void aHostOutsideTheViewIsNeitherAWitnessNorAwaited() {
    member.logsViewWithoutHost2();
    request = member.logs("put");
    tie();
    recorded(2, STORED);
    hears(member.finalAnswer(2));
    member.waits(1);
    assertThat(isKnown()).isFalse();

    hears(member.finalAnswer(0));
    assertThat(isKnown()).as("every majority of two includes host 0").isTrue();
    hears(member.finalAnswer(1));
    assertThat(judge(REFUSED)).isEqualTo(AGREES);
  }

  @Test
  void withoutViewsTheRecordOfAHostOutsideTheFirstGroupCountsToo() {
    Bench fixed = new Bench("S1", "2", false);
    fixed.logs("put");
    fixed.logsViewWithoutHost2();
    Request late = fixed.logs("put");
    fixed.digests.put(late.number(), 1, STORED);
    fixed.digests.put(late.number(), 2, STORED);

    Tally tally =
        new DigestFetch(fixed.site, fixed.packets, fixed.digests)
            .tally(fixed.packets.views.latest(), late.number(), 0, _ -> false);

    assertThat(tally.judge(REFUSED)).isEqualTo(Tally.Outcome.DIFFERS);
  }
}
