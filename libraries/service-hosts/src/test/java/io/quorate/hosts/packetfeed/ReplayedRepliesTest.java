package io.quorate.hosts.packetfeed;

import static io.quorate.hosts.Bench.bytes;
import static io.quorate.hosts.Bench.digest;
import static io.quorate.hosts.Bench.draft;
import static io.quorate.hosts.Bench.unsure;
import static io.quorate.hosts.feed.Feed.Failure.Kind.LOST;
import static io.quorate.hosts.feed.Feed.Failure.Kind.MISSING;
import static io.quorate.hosts.feed.Feed.Failure.Kind.WRONG;
import static io.quorate.hosts.site.HostRegisters.Field.HAS_LONG_REPLIES;
import static io.quorate.hosts.site.HostRegisters.Field.READ;
import static io.quorate.hosts.site.HostRegisters.Field.SENT_NUMBER;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Site;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@link Proof} of host 0, datagram by datagram. */
final class ReplayedRepliesTest {

  private final Bench member = new Bench("S1", "majority", false);
  private final Feed feed = new PacketFeed(member.seat());
  private final LostDatagrams losses = new LostDatagrams();
  private final Proof proof = new Proof(feed, losses);

  /** Replays a request, for which the other hosts have recorded this reply. */
  private SentRequest replays(ReplyDigest recorded) {
    return replays(4_000, recorded);
  }

  private SentRequest replays(int port, ReplyDigest recorded) {
    Request request = member.logs(port, "put");
    member.digests.put(request.number(), 1, recorded);
    member.digests.put(request.number(), 2, recorded);
    feed.registers.set(SENT_NUMBER, request.number());
    feed.registers.set(READ, member.packets.log.end());
    SentRequest sent = new SentRequest(request, member.nowNs());
    proof.sent(sent);
    return sent;
  }

  private void replies(SentRequest sent, String... datagrams) {
    for (String each : datagrams) {
      sent.add(bytes(each), member.packets.log.requests(), member.nowNs());
      proof.replied(sent, bytes(each));
    }
  }

  private Feed.Failure.@Nullable Kind failureAfter(double patiences) {
    member.waits(patiences);
    Feed.Failure failure = proof.looked(member.nowNs());
    return failure == null ? null : failure.kind();
  }

  private boolean allowsNextRequest() {
    Request next = member.logs("put");
    var _ = feed.demands.knownNs(next);
    IntStream.range(0, 3).forEach(host -> feed.demands.fetch.received(member.finalAnswer(host)));
    return proof.allowsNs(next, false) <= member.nowNs();
  }

  private static String[] parts(int count) {
    return IntStream.range(0, count).mapToObj(part -> "part " + part).toArray(String[]::new);
  }

  /** The record of a host whose link may have lost datagrams. */
  private static ReplyDigest gapped(String... datagrams) {
    ReplyDigest sure = digest(datagrams);
    return new ReplyDigest(sure.source(), sure.first(), sure.sum(), sure.datagrams(), 0, false);
  }

  private static ReplyDigest timed(ReplyDigest reply, int overlap, boolean isLate) {
    return reply.timedAs(new ReplyDigest(reply.source(), 0, 0, 0, overlap, isLate));
  }

  // ---------------------------------------------------------------- what proves a reply

  @Test
  void onlyAProvedReplyBecomesTheHostsRecord() {
    SentRequest sent = replays(digest("a", "b"));
    replies(sent, "a");
    assertThat(member.digests.of(1, 0).hasReply()).isFalse();
    assertThat(sent.isComplete).isFalse();

    replies(sent, "b");

    assertThat(proof.isOpen()).isFalse();
    assertThat(member.digests.of(1, 0).isSameReply(digest("a", "b"))).isTrue();
    assertThat(sent.isComplete).isTrue();
  }

  @Test
  void aWaivedReplyFailsNothingAndBecomesNoRecord() {
    feed.demands.waive(true);
    replies(replays(digest("stored")), "refused");
    assertThat(proof.isOpen()).isFalse();
    replays(digest("stored"));

    assertThat(failureAfter(1)).isNull();

    assertThat(proof.isOpen()).isFalse();
    assertThat(member.digests.of(1, 0).hasReply()).isFalse();
  }

  @Test
  void oneDatagramProvesOneReply() {
    SentRequest first = replays(unsure("ok"));
    SentRequest second = replays(unsure("ok"));

    replies(first, "ok");
    replies(second, "refused");

    assertThat(failureAfter(100)).isEqualTo(MISSING);
  }

  @Test
  void aSureReplyIsNotProvedByADatagramFromBeforeItsRequest() {
    replies(replays(ReplyDigest.NONE), "stored");

    replies(replays(digest("stored")), "refused");

    assertThat(failureAfter(1)).isEqualTo(WRONG);
  }

  @Test
  void anUnsureReplyMayHaveComeForAnEarlierRequest() {
    replies(replays(ReplyDigest.NONE), "stored");
    SentRequest sent = replays(unsure("stored"));
    assertThat(proof.isOpen()).as("its own request may still be unread").isTrue();

    assertThat(failureAfter(1)).isNull();

    assertThat(proof.isOpen()).isFalse();
    assertThat(sent.isComplete).as("its own reply may still come").isFalse();
  }

  @ParameterizedTest
  @CsvSource({"true, a c, false", "false, a c, true", "false, a d, false"})
  void aRecordMayLackADatagramOnlyIfItsLinkMayHaveLostOne(
      boolean isGapless, String record, boolean isProved) {
    ReplyDigest whole = digest(record.split(" ", -1));
    SentRequest sent =
        replays(
            new ReplyDigest(
                whole.source(), whole.first(), whole.sum(), 2, 0, false, isGapless, false));

    replies(sent, "a", "b", "c");

    assertThat(proof.isOpen()).isEqualTo(!isProved);
  }

  @Test
  void requestsThatAreSentAgainLeaveTheEarlierRepliesToBeProved() {
    SentRequest first = replays(digest("first"));
    SentRequest second = replays(digest("second"));

    proof.forgetFrom(second.request.offset());
    assertThat(proof.isOpen()).isTrue();

    replies(first, "first");
    assertThat(proof.isOpen()).isFalse();
  }

  // ---------------------------------------------------------------- who is blamed, and when

  @Test
  void aRequestThatMayBeUnreadFailsNothing() {
    SentRequest sent = replays(digest("stored"));
    feed.registers.set(READ, sent.request.offset());

    assertThat(failureAfter(100)).isNull();
  }

  @Test
  void aWrongReplyFailsAfterOneReplyTimeout() {
    replies(replays(digest("stored")), "refused");

    assertThat(failureAfter(0.5)).isNull();
    assertThat(failureAfter(0.5)).isEqualTo(WRONG);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMatchThatIsUnsureOnEitherSideGetsMoreTime(boolean isRecordUnsure) {
    SentRequest sent = replays(isRecordUnsure ? unsure("stored") : digest("stored"));
    sent.isUnsure = !isRecordUnsure;
    replies(sent, "refused");

    assertThat(failureAfter(1)).isNull();
    assertThat(failureAfter(1)).isEqualTo(isRecordUnsure ? MISSING : WRONG);
  }

  @ParameterizedTest
  @CsvSource({"0, 1, WRONG", "1, 0, WRONG", "1, 1, LOST"})
  void aLossExcusesAWrongReplyOnlyIfRepliesCanBeLong(
      int hasLongReplies, int lost, Feed.Failure.Kind kind) {
    feed.registers.set(HAS_LONG_REPLIES, hasLongReplies);
    losses.looked(0, 0, member.nowNs());
    replies(replays(digest("stored")), "refused");
    losses.looked(lost, 0, member.nowNs());

    assertThat(failureAfter(1)).isEqualTo(kind == LOST ? null : kind);
    assertThat(failureAfter(1)).isEqualTo(kind);
  }

  @ParameterizedTest
  @CsvSource({"false, 0, WRONG", "true, 0, MISSING", "false, 1, MISSING"})
  void aMissingReplyFailsButIsWrongOnlyIfNothingExplainsIt(
      boolean wasLate, int lostBefore, Feed.Failure.Kind kind) {
    losses.looked(lostBefore, 0, member.nowNs());
    replays(timed(digest("stored"), 0, wasLate));

    assertThat(failureAfter(Site.LATE_PATIENCES - 1)).isNull();
    assertThat(failureAfter(1)).isEqualTo(kind);
  }

  @Test
  void aCarefulReplayWaitsAsLongAsAReplyMayTake() {
    feed.demands.failAt(1);
    replies(replays(unsure("stored")), "late");

    assertThat(failureAfter(Site.LATE_PATIENCES - 1)).isNull();
    assertThat(failureAfter(1)).isEqualTo(MISSING);
  }

  @Test
  void aReplyThatALaterRequestMayCauseIsTimedFromThatRequest() {
    replays(timed(digest("woken"), 1, true));
    member.waits(Site.LATE_PATIENCES - 1);
    replays(ReplyDigest.NONE);
    member.waits(Site.LATE_PATIENCES - 1);
    replays(ReplyDigest.NONE);

    assertThat(failureAfter(0)).isNull();
    assertThat(failureAfter(1)).isEqualTo(MISSING);
  }

  // ---------------------------------------------------------------- the pace

  @ParameterizedTest
  @CsvSource({"0, false, false", "0, true, false", "1, false, true", "1, true, true"})
  void aRequestWaitsForAReplyThatCameBeforeIt(int overlap, boolean wasLate, boolean isAllowed) {
    replays(timed(digest("stored"), overlap, wasLate));

    assertThat(allowsNextRequest()).isEqualTo(isAllowed);
  }

  @ParameterizedTest
  @CsvSource({"false, false, false", "true, false, true", "true, true, false"})
  void aReplyThatWasPutOffHoldsUpOnlyACarefulReplay(
      boolean wasLate, boolean hasFailedHere, boolean isAllowed) {
    if (hasFailedHere) {
      feed.demands.failAt(1);
    }
    replays(timed(digest("woken"), 1, wasLate));
    replays(ReplyDigest.NONE);
    member.waits(1);

    assertThat(allowsNextRequest()).isEqualTo(isAllowed);
  }

  @Test
  void aReplyOfUnknownTimingOverlapsNothing() {
    replays(draft("stored"));

    assertThat(allowsNextRequest()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"false, 1, true", "false, 0, false", "true, 1, false"})
  void onlyTheRestOfAnUnsureReplyMayBelongToALaterRequest(
      boolean isSure, int datagrams, boolean isAllowed) {
    replies(replays(isSure ? digest(parts(2)) : unsure(parts(2))), parts(datagrams));

    assertThat(failureAfter(0.5)).isNull();

    assertThat(allowsNextRequest()).isEqualTo(isAllowed);
  }

  @Test
  void aCarefulReplayGivesAReplyTimeToComeBeforeARequestThatOverlappedIt() {
    feed.demands.failAt(1);
    replays(timed(digest("stored"), 5, false));
    assertThat(allowsNextRequest()).isFalse();

    member.waits(1);

    assertThat(allowsNextRequest()).isTrue();
  }

  @Test
  void theRepliesThatAreStillToComeHaveALimit() {
    IntStream.range(1, 1 << 10).forEach(_ -> replays(timed(digest("woken"), 1, true)));
    assertThat(allowsNextRequest()).isTrue();

    replays(timed(digest("woken"), 1, true));

    assertThat(allowsNextRequest()).isFalse();
  }

  @Test
  void afterAnUnsureRecordTheServersOwnReplyMayStillGoOn() {
    SentRequest sent = replays(unsure("ok"));

    replies(sent, "ok");

    assertThat(proof.isOpen() || sent.isComplete).isFalse();
  }

  // ---------------------------------------------------------------- long replies

  @Test
  void aReplyOfHundredsOfDatagramsIsProved() {
    replies(replays(digest(parts(300))), parts(300));

    assertThat(proof.isOpen()).isFalse();
  }

  @Test
  void onlyTheLatestSpareDatagramsOfASocketAreKept() {
    replies(replays(ReplyDigest.NONE), parts(129));

    replays(unsure("part 1"));
    assertThat(failureAfter(100)).isNull();
    replays(unsure("part 0"));
    assertThat(failureAfter(100)).isEqualTo(MISSING);
  }

  @Test
  void onlyTheSpareDatagramsOfTheLatestSocketsAreKept() {
    for (int port = 1; port <= (1 << 12) + 1; port++) {
      replies(replays(port, ReplyDigest.NONE), "ok");
    }

    replays(2, unsure("ok"));
    assertThat(failureAfter(100)).isNull();
    replays(1, unsure("ok"));
    assertThat(failureAfter(100)).isEqualTo(MISSING);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 70, 71, true",
    "true, 70, 70, false",
    "false, 70, 71, false",
    "true, 3, 4, false"
  })
  void theFirstDatagramIsEnoughOnlyForALongRecordThatHasLostSome(
      boolean mayHaveGaps, int recorded, int sent, boolean isProved) {
    String[] record = parts(recorded);
    record[1] = "other";

    replies(replays(mayHaveGaps ? gapped(record) : digest(record)), parts(sent));

    assertThat(proof.isOpen()).isEqualTo(!isProved);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aForeignDatagramAmongTheRecordedOnesIsExcusedOnlyAfterAnUnsureMatch(boolean isUnsure) {
    SentRequest sent = replays(digest("a", "b"));
    sent.isUnsure = isUnsure;

    replies(sent, "a", "late", "b");

    assertThat(proof.isOpen()).isEqualTo(!isUnsure);
  }

  /** The hosts took the end of the first reply for the beginning of the second. */
  @ParameterizedTest
  @CsvSource({"a, b, true", "b, a, false"})
  void aSureRecordMayBeginWithALaterDatagramOfThePreviousReply(
      String first, String second, boolean isProved) {
    replies(replays(ReplyDigest.NONE), first, second);

    SentRequest sent = replays(gapped("b", "c"));
    replies(sent, "c");

    assertThat(proof.isOpen()).isEqualTo(!isProved);
    assertThat(sent.isComplete).as("its own reply may go on").isFalse();
  }

  @Test
  void aSureRecordNeedsADatagramForItsOwnRequest() {
    replies(replays(ReplyDigest.NONE), "a", "b");

    replays(digest("b"));

    assertThat(failureAfter(100)).isEqualTo(WRONG);
  }

  // ---------------------------------------------------------------- records of the same datagram

  /** Some host saw the first reply too late, and may have recorded it for the second request. */
  @ParameterizedTest
  @CsvSource({"true, false, true", "true, true, false", "false, false, false"})
  void oneDatagramProvesTwoRecordsOnlyIfItCannotHaveBeenSentTwice(
      boolean wasMissed, boolean followsSilence, boolean isProved) {
    replies(replays(wasMissed ? unsure("ok").merged(ReplyDigest.MISSED) : unsure("ok")), "ok");
    SentRequest second = replays(unsure("ok"));
    second.doubtfulNs = followsSilence ? Long.MAX_VALUE : Long.MIN_VALUE;

    assertThat(failureAfter(100)).isEqualTo(isProved ? null : MISSING);
  }

  @Test
  void aDatagramFromBeforeASureReplyProvesNoLaterOne() {
    replies(replays(ReplyDigest.NONE), "old");
    replies(replays(digest("a")), "a");
    replies(replays(digest("b")), "b");

    replays(unsure("old"));

    assertThat(failureAfter(100)).isEqualTo(MISSING);
  }

  @Test
  void anUnsureReplyLeavesEarlierDatagramsForLaterRecords() {
    replies(replays(ReplyDigest.NONE), "old");
    replies(replays(unsure("a")), "a");

    replays(unsure("old"));

    assertThat(failureAfter(100)).isNull();
  }

  @Test
  void aSureReplyLeavesTheDatagramsThatAnOpenReplyNeeds() {
    SentRequest open = replays(timed(digest("a", "b"), 1, false));
    replies(open, "a");
    replies(replays(digest("stored")), "stored");

    replies(open, "b");

    assertThat(proof.isOpen()).isFalse();
  }

  @Test
  void aDatagramThatWasSeenTooLateProvesNoEarlierRecord() {
    replays(unsure("ok", "more"));
    SentRequest second = replays(unsure("ok").merged(ReplyDigest.MISSED));

    replies(second, "ok", "more");

    assertThat(failureAfter(100)).isEqualTo(MISSING);
  }

  @Test
  void aLongReplyThatWasSeenTooLateProvesTwoRecordsEvenAfterASilence() {
    replies(replays(unsure("a", "b").merged(ReplyDigest.MISSED)), "a", "b");

    replays(unsure("a", "b")).doubtfulNs = Long.MAX_VALUE;

    assertThat(failureAfter(100)).isNull();
  }

  /** Each of the three hosts has recorded the datagram once at most. */
  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void aDatagramThatWasSeenTooLateProvesNoMoreRecordsThanThereAreHosts(
      int refusals, boolean isProved) {
    replies(replays(unsure("ok").merged(ReplyDigest.MISSED)), "ok");

    IntStream.range(0, refusals).forEach(_ -> replies(replays(unsure("ok")), "refused"));

    assertThat(failureAfter(100)).isEqualTo(isProved ? null : MISSING);
  }

  @Test
  void aLongRecordWithManyGapsIsNotSearchedForEver() {
    Predicate<String> isEven = each -> digest(each).sum() % 2 == 0;
    String[] even = Stream.of(parts(200)).filter(isEven).limit(60).toArray(String[]::new);
    String[] record = Arrays.copyOf(even, 30);
    record[1] = Stream.of(parts(200)).filter(isEven.negate()).findFirst().orElseThrow();

    replies(replays(gapped(record)), even); // No subset of even hashes has an odd sum.

    assertThat(proof.isOpen()).isFalse();
  }
}
