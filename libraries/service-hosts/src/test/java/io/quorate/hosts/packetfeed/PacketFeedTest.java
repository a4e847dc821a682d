package io.quorate.hosts.packetfeed;

import static io.quorate.hosts.Bench.bytes;
import static io.quorate.hosts.Bench.digest;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.feed.HostPort;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.step.StepReport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests host 0 gets, and which of its datagrams vote. */
final class PacketFeedTest {

  private Bench member = new Bench("S1", "majority", false, RequestId.FIRST_TWO_BYTES);
  private PacketFeed feed = new PacketFeed(member.seat());
  private final Request first = member.logs("put");

  /** Sends what may be sent, and returns the number of the last request. */
  private long sends() {
    var _ = feed.send();
    return feed.lastSent();
  }

  private void replies(String datagram, int identification, boolean isFed) {
    int client = Request.address(first.socket());
    byte[] frame = Udp.frame(1, 2, 3, client, 7_000, 4_000, bytes(datagram));
    Ipv4.setIdentification(frame, Ethernet.HEADER_BYTES, identification, false);
    feed.received(frame, Ethernet.HEADER_BYTES, Udp.at(frame), isFed);
  }

  /** The keeper sees the same server. */
  private Feed.@Nullable Failure isSeen() {
    return feed.prove(HostKeeper.Look.NONE, asked());
  }

  /** The host's kernel has counted so many datagrams in and out, and none waits. */
  private void counts(long received, long sent) {
    assertThat(feed.looked(look(received, sent), asked())).isNull();
  }

  private static HostKeeper.Look look(long received, long sent) {
    return new HostKeeper.Look(
        1, false, received, sent, 0, false, false, "", HostKeeper.Look.DEFAULT_BUFFER_BYTES);
  }

  private Feed.Asked asked() {
    return new Feed.Asked(member.nowNs(), feed.read(), feed.datagrams());
  }

  private boolean resumes() {
    feed = new PacketFeed(member.seat());
    return feed.resume();
  }

  private int votes() {
    feed.seat.release();
    return member.sent(Note.Vote.class).size();
  }

  private boolean begins() {
    return feed.begin(new SavedStates.State(0, 0), HostKeeper.Look.NONE);
  }

  private void replays(ReplyDigest recorded) {
    member.digests.put(1, 1, recorded);
    member.digests.put(1, 2, recorded);
    feed.registers.set(HostRegisters.Field.EPOCH, 1);
    assertThat(begins()).isTrue();
    assertThat(sends()).isZero();
    membersAnswer();
    assertThat(sends()).isOne();
  }

  private void membersAnswer() {
    IntStream.range(0, 3).forEach(host -> feed.demands.fetch.received(member.finalAnswer(host)));
  }

  @Test
  void aFirstServerNeedsNoReplayUnlessItComesLate() {
    IntStream.range(1, Feed.WINDOW).forEach(port -> member.logs(port, "put"));
    assertThat(begins()).isFalse();
    assertThat(feed.hasCounted()).isTrue();

    member.logs("get");
    assertThat(begins()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"7, 1", "0, 2"})
  void aFrameThatTheLinkHasDoubledVotesOnce(int identification, int votes) {
    sends();

    replies("stored", identification, true);
    replies("stored", identification, true);

    assertThat(isSeen()).isNull();
    assertThat(votes()).isEqualTo(votes);
    assertThat(feed.datagrams()).isEqualTo(votes);
  }

  @Test
  void aServerThatIsNotFedHasNoVote() {
    sends();

    replies("stored", 1, false);

    assertThat(isSeen()).isNull();
    assertThat(votes()).isZero();
  }

  @Test
  void aRequestIsFinishedOnlyOnceTheSameServerIsSeenAfterItsReply() {
    sends();
    assertThat(feed.isIdle()).isFalse();
    replies("stored", 1, true);
    assertThat(feed.isIdle()).isFalse();
    assertThat(feed.confirmedRead()).isZero();

    assertThat(isSeen()).isNull();

    assertThat(feed.isIdle()).isTrue();
    assertThat(feed.confirmedRead()).isOne();
  }

  @Test
  void aServerWhoseProofIsOpenIsNotIdleAndGetsNoNewRequest() {
    replays(digest("stored"));
    replies("refused", 1, true);
    counts(1, 1);
    assertThat(isSeen()).isNull();
    member.logs(4_001, "put");

    assertThat(feed.isIdle()).isFalse();
    assertThat(sends()).isOne();
    member.waits(2);
    assertThat(isSeen()).isNotNull();
  }

  @Test
  void aReplayIsNotResumedAfterARestartOfTheSwitch() {
    replays(digest("stored"));
    assertThat(new PacketFeed(member.seat()).resume()).isFalse();

    feed.registers.setReplaying(false);
    assertThat(new PacketFeed(member.seat()).resume()).as("as an older release left it").isFalse();
  }

  @Test
  void aRequestWaitsWhileItsReplyCouldBeTakenForThatOfAnUnreadOne() {
    member.logs("get");
    assertThat(sends()).isOne();
    member.waits(0.01);

    assertThat(sends()).isOne();
  }

  @Test
  void aRequestDoesNotOvertakeOneThatMayBeLost() {
    sends();
    feed.doubt();

    member.logs(4_001, "put");

    assertThat(sends()).isOne();
  }

  @Test
  void noRequestFollowsOneThatHasLongHadNoReplyUntilItIsKnownToBeRead() {
    sends();
    member.waits(0.5);
    member.logs(4_001, "put");
    assertThat(sends()).isOne();

    counts(1, 0);

    assertThat(sends()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"100, 0, 64", "10, 20000, 3"})
  void theUnreadRequestsFitTheServersSocket(int requests, int bytes, int sent) {
    IntStream.range(1, requests).forEach(port -> member.logs(port, "x".repeat(bytes)));

    assertThat(sends()).isEqualTo(sent);
  }

  @Test
  void aRequestThatThePortRefusesLeavesOnceWhenThereIsRoom() {
    member.isPortFull = true;
    assertThat(feed.send()).isEqualTo(member.nowNs() + HostPort.RETRY_NS);
    member.waits(1);
    assertThat(sends()).isZero();
    assertThat(feed.isIdle()).isFalse();

    member.isPortFull = false;

    assertThat(sends()).isOne();
    assertThat(member.toHosts).hasSize(1);
  }

  // ---------------------------------------------------------------- limits

  @ParameterizedTest
  @ValueSource(strings = {"get", "put"})
  void neitherARequestNorARetryAddsToManyRepliesThatWaitForALook(String next) {
    sends();
    IntStream.range(0, Feed.BEHIND_MAX).forEach(part -> replies("part " + part, 0, true));
    member.waits(1);
    long end = member.logs(next).offset();
    sends();
    assertThat(feed.sent()).isEqualTo(end);

    isSeen();
    sends();

    assertThat(feed.sent()).isGreaterThan(end);
  }

  @Test
  void aReplyEndsAtTheMostDatagramsThatAVoteCanName() {
    sends();

    IntStream.rangeClosed(0, StepReport.DATAGRAMS_MAX).forEach(_ -> replies("part", 0, true));
    isSeen();

    assertThat(votes()).isEqualTo(StepReport.DATAGRAMS_MAX);
  }

  // ---------------------------------------------------------------- the record of a reply

  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void aRecordIsGaplessOnlyIfTheLinkHasLostNothing(int sentByHost, boolean isGapless) {
    begins();
    member.waits(1);
    sends();
    replies("a", 1, true);
    replies("b", 2, true);
    member.waits(0.1);

    counts(1, sentByHost);
    isSeen();

    assertThat(member.digests.of(1, 0).isGapless()).isEqualTo(isGapless);
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, true"})
  void aReplyIsRecordedAsLateOnlyIfItsRequestWasLongKnownToBeRead(boolean wasRead, boolean isLate) {
    sends();
    if (wasRead) {
      counts(1, 0);
    }
    member.waits(10);

    replies("stored", 1, true);
    member.waits(0.1);
    isSeen();

    assertThat(member.digests.of(1, 0))
        .matches(each -> each.isBinding() && each.isLate() == isLate);
  }

  @Test
  void aReplyThatTheUserLetsDifferBindsNoReplay() {
    sends();
    replies("stored", 1, true);
    member.waits(1);
    member.logs("vary");
    sends();

    replies("noon", 2, true);
    member.waits(0.1);
    isSeen();

    assertThat(member.digests.of(2, 0)).matches(each -> each.hasReply() && !each.isBinding());
  }

  @Test
  void anOldLossDoesNotMakeLaterRecordsLessStrict() {
    begins();
    sends();
    counts(1, 1);
    member.waits(Site.LATE_PATIENCES);
    isSeen();
    member.logs("list");
    sends();
    replies("a", 1, true);
    replies("b", 2, true);
    member.waits(0.1);

    counts(2, 3);
    isSeen();

    assertThat(member.digests.of(2, 0).isGapless()).isTrue();
  }

  @Test
  void aReplyThatOnlyWaitsForALookIsNotRecordedAsMissed() {
    sends();
    replies("stored", 1, true);
    member.waits(1);

    member.logs("get");
    assertThat(sends()).isEqualTo(2);

    assertThat(member.digests.of(1, 0).isMissed()).isFalse();
  }

  @Test
  void aRequestThatHasLongWaitedInTheSocketMayStillGetALateReply() {
    sends();
    member.waits(Site.LATE_PATIENCES);
    counts(1, 0);
    member.waits(1);
    member.logs("get");
    sends();

    replies("stored", 1, true);
    member.waits(0.1);
    counts(2, 1);
    isSeen();

    assertThat(member.digests.of(2, 0)).matches(each -> each.hasReply() && !each.isBinding());
  }

  // ---------------------------------------------------------------- replays

  /** The log is kept meanwhile, so that the host does not fall out of it. */
  @Test
  void withoutIdsAReplayEndsWithAWaitForLateReplies() {
    member = new Bench("S1", "majority", false);
    feed = new PacketFeed(member.seat());
    member.logs("quiet");
    replays(ReplyDigest.NONE);
    assertThat(feed.awaitsLateReply()).isFalse();
    counts(1, 0);
    assertThat(feed.awaitsLateReply()).isTrue();

    member.waits(Site.LATE_PATIENCES);

    assertThat(feed.awaitsLateReply()).isFalse();
  }

  @Test
  void aReplayWaitsNeitherForViewsNorForRetries() {
    member.logsView(View.SEAL, 0);
    member.logsView(0, 0);
    member.logs("put");
    member.logs(4_001, "put");
    feed.registers.set(HostRegisters.Field.EPOCH, 1);
    begins();
    sends();
    membersAnswer();

    assertThat(sends()).isEqualTo(2);
  }

  @Test
  void nearAFailureAReplayHasOneUnreadRequestAtATime() {
    member.logs(4_001, "put");
    feed.demands.failAt(1);

    replays(ReplyDigest.NONE);
    counts(1, 0);

    assertThat(sends()).isEqualTo(2);
  }

  @Test
  void aReplyThatTheLinkLosesInAReplayIsNotHeldAgainstTheServer() {
    replays(digest("stored"));
    counts(1, 1);
    member.waits(1);
    assertThat(isSeen()).isNull();

    member.waits(1);

    assertThat(isSeen()).matches(each -> each.kind() == Feed.Failure.Kind.LOST);
  }

  @Test
  void aTrustedServerCountsOnlyOnceItHasReadWhatItHadMissed() {
    member.digests.put(1, 1, digest("stored"));
    member.digests.put(1, 2, digest("stored"));
    feed.readmit(HostKeeper.Look.NONE);
    assertThat(resumes()).as("an original outlasts a restart of its switch").isTrue();
    sends();
    membersAnswer();
    sends();
    assertThat(feed.hasCounted()).isFalse();

    replies("stored", 1, true);
    isSeen();

    assertThat(feed.hasCounted() && feed.isIdle()).isTrue();
    assertThat(votes()).isZero();
  }

  // ---------------------------------------------------------------- a server that ends

  @ParameterizedTest
  @CsvSource({"false, false, true", "true, false, false", "false, true, false"})
  void aNewServerWaitsWhileARequestOrItsCopyMayBeInTheLink(
      boolean isUnread, boolean fearsCopy, boolean isDrained) {
    sends();
    if (!isUnread) {
      counts(1, 0);
    }
    feed.registers.setFearsCopy(fearsCopy);

    feed.forget();
    member.waits(2);

    assertThat(feed.drainedNs(look(1, 0), member.nowNs()) <= member.nowNs()).isEqualTo(isDrained);
  }

  @Test
  void aServerThatEndsWhileItIsIdleBlamesNoRequest() {
    feed.serverEnded(HostKeeper.Look.NONE, asked());

    assertThat(feed.fatalSearch.hasSuspects()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"true, 0, false", "false, 1, true", "false, 30, false"})
  void aSuspectIsClearedByItsReplyOrByAServerThatLivesOn(
      boolean isAnswered, int patiences, boolean isSuspect) {
    sends();
    feed.serverEnded(HostKeeper.Look.NONE, asked());
    counts(1, 0);
    if (isAnswered) {
      replies("stored", 1, true);
    }
    member.waits(patiences);

    assertThat(isSeen()).isNull();

    assertThat(feed.fatalSearch.hasSuspects()).isEqualTo(isSuspect);
  }

  // ---------------------------------------------------------------- a restart of the switch

  @Test
  void aNewProcessSendsNoRequestAgainAndPassesOtherEntries() {
    member.append(new byte[0]);
    member.logs(4_001, "put");
    assertThat(sends()).isEqualTo(2);

    assertThat(resumes()).isTrue();
    sends();

    assertThat(member.toHosts).hasSize(2);
  }

  @Test
  void aNewProcessAnswersARetryThatHadWaited() {
    member.logs("put");
    sends();

    assertThat(resumes()).isTrue();
    counts(1, 0);
    member.waits(1);
    sends();

    assertThat(votes()).as("an abstention").isOne();
  }

  @Test
  void aNewProcessCannotGoOnIfTheUnreadRequestsHaveLeftTheLog() {
    sends();

    member.packets.beginAt(member.packets.log.end());

    assertThat(resumes()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, true", "2, false"})
  void aNewProcessIsUnsureOfADatagramIfAnEarlierReplyMayBeginOrGoOn(int datagrams, boolean isSure) {
    sends();
    IntStream.range(0, datagrams).forEach(part -> replies("part " + part, 0, true));
    counts(1, datagrams);
    isSeen();

    assertThat(resumes()).isTrue();
    member.logs("get");
    sends();
    replies("value", 0, true);
    member.waits(0.1);
    counts(2, datagrams + 1);
    isSeen();

    assertThat(member.digests.of(2, 0).isBinding()).isEqualTo(isSure);
    assertThat(member.digests.of(1, 0).isMissed()).isEqualTo(datagrams == 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aNewProcessDoubtsRepliesIfTheHostHasHadEarlierServers(int epoch) {
    feed.registers.set(HostRegisters.Field.EPOCH, epoch);
    feed.registers.set(HostRegisters.Field.UNANSWERED, Long.MAX_VALUE);
    assertThat(resumes()).isTrue();
    sends();

    replies("stored", 1, true);
    counts(1, 1);
    assertThat(isSeen()).isNull();

    feed.seat.release();
    assertThat(member.sent(Note.Vote.class))
        .extracting(Note.Vote::mayDiffer)
        .containsExactly(epoch > 0);
  }
}
