package io.quorate.hosts.audit;

import static io.quorate.hosts.Bench.bytes;
import static io.quorate.hosts.Bench.digest;
import static io.quorate.hosts.Bench.unsure;
import static io.quorate.hosts.site.HostRegisters.Field.COUNTS_FROM;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.HostReport;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.votes.LocalVotes;
import io.quorate.hosts.votes.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the replies of host 0 vote, and what its audit finds. */
final class SeatTest {

  private static final ReplyDigest STORED = digest("stored");
  private static final ReplyDigest REFUSED = digest("refused");
  private static final ReplyDigest NONE = ReplyDigest.NONE;

  private Bench member = new Bench("S1", "majority", false, RequestId.FIRST_TWO_BYTES);
  private Seat seat = member.seat();
  private int requests;

  /** All of the server's replies below this offset are recorded. */
  private long settled = Long.MAX_VALUE;

  private void start(String agree, boolean isStepped) {
    member = new Bench("S1", agree, isStepped, RequestId.FIRST_TWO_BYTES);
    seat = member.seat();
  }

  private Request request() {
    return member.logs("%02d put".formatted(++requests));
  }

  /** A new request, for which the hosts 0 to 2 have recorded these replies. */
  private Request answeredWith(ReplyDigest... replies) {
    Request request = request();
    for (int host = 0; host < replies.length; host++) {
      member.digests.put(request.number(), host, replies[host]);
    }
    return request;
  }

  private void replies(Request request) {
    seat.add(new Reply(request, 0, 0, bytes("stored"), false));
  }

  /** The requests, by their offsets, on which the host votes now. */
  private List<Long> votes() {
    seat.release();
    return member.sent(Note.Vote.class).stream().map(Note.Vote::request).toList();
  }

  /**
   * Audits the whole log for so many reply timeouts, in which the members of these hosts answer.
   */
  private void audits(int patiences, int... answering) {
    long end = member.packets.log.end();
    for (int round = 0; round < 2 * patiences; round++) {
      member.waits(0.5);
      var _ = seat.audit.pump(end, () -> settled);
      if (!member.sent(Note.DigestsWanted.class).isEmpty()) {
        IntStream.of(answering).forEach(host -> seat.audit.received(member.finalAnswer(host)));
        var _ = seat.audit.pump(end, () -> settled);
      }
    }
  }

  private void audits() {
    audits(20, 0, 1, 2);
  }

  private static boolean isClean(Seat of) {
    return of.audit.unshown() == 0 && of.audit.isSound();
  }

  private boolean hasPassedAll() {
    return seat.audit.next() == member.packets.log.end();
  }

  private void letVoteAlone(int host, long from) {
    member.logsView(View.SEAL, 0);
    member.logsView(host, from);
  }

  // ---------------------------------------------------------------- votes

  @Test
  void aReplayedReplyDoesNotVoteEvenWhenAnEdgeAsksForIt() {
    Request replayed = request();
    Request next = request();
    seat.registers.set(COUNTS_FROM, next.offset());
    replies(replayed);
    replies(next);
    assertThat(votes()).containsExactly(next.offset());

    seat.again(replayed.offset(), replayed.socket());
    seat.again(next.offset(), next.socket());
    assertThat(votes()).containsExactly(next.offset());
  }

  @Test
  void heldVotesWaitEvenWhenAnEdgeAsksForThem() {
    Request request = request();
    seat.hold(true);
    replies(request);
    seat.again(request.offset(), request.socket());
    assertThat(votes()).isEmpty();

    seat.hold(false);
    assertThat(votes()).containsExactly(request.offset());
  }

  @Test
  void aServerMayNotVoteOtherwiseThanItsHostHasVotedBefore() {
    Request request = answeredWith(STORED);

    assertThat(seat.record(request.number(), NONE)).isTrue();
    assertThat(seat.record(request.number(), STORED)).isTrue();
    assertThat(isClean(seat)).isTrue();

    assertThat(seat.record(request.number(), REFUSED)).isFalse();
    assertThat(isClean(seat)).isFalse();
  }

  @Test
  void aProvedReplayReplacesAVoteThatHasLostButErasesNone() {
    Request request = answeredWith(REFUSED);

    seat.replayed(request.number(), NONE);
    assertThat(member.digests.of(request.number(), 0)).isEqualTo(REFUSED);
    seat.replayed(request.number(), STORED);
    assertThat(member.digests.of(request.number(), 0).first()).isEqualTo(STORED.first());
  }

  @Test
  void aChangeOfTheMembersCostsNoEarlierRequestItsVote() {
    Request request = request();
    replies(request);

    member.logsViewWithoutHost2();

    assertThat(votes()).containsExactly(request.offset());
  }

  @Test
  void aVoteInTheFirstViewHasTheLayoutThatOlderEdgesRead() {
    replies(request());
    seat.release();

    assertThat(member.sent(Note.Vote.class)).extracting(Note.Vote::viewSize).containsExactly(0);
  }

  @Test
  void aVoteNamesTheSizeOfItsViewOnceTheMembersHaveChanged() {
    request();
    member.logsViewWithoutHost2();

    replies(request());
    seat.release();

    assertThat(member.sent(Note.Vote.class)).extracting(Note.Vote::viewSize).containsExactly(2);
  }

  @ParameterizedTest
  @CsvSource({"majority, 0", "1, 1"})
  void aHostOutsideTheViewHasNoPartInAMajority(String agree, int votes) {
    start(agree, false);
    request();
    member.logsViewWithoutHost2();
    LocalVotes local = new LocalVotes(member.site, new int[] {2}, _ -> true);
    seat = new Seat(member.site, 2, member.packets, member.digests, local, seat.registers);

    replies(request());

    assertThat(votes()).hasSize(votes);
  }

  @Test
  void aLateDatagramIsKeptWithItsOwnRequest() {
    Request first = request();
    Request second = request();
    seat.add(new Reply(first, 0, 0, bytes("a"), false));
    replies(second);
    seat.add(new Reply(first, 1, 0, bytes("b"), false));

    assertThat(seat.replyTo(first.offset()))
        .map(Reply::payload)
        .containsExactly(bytes("a"), bytes("b"));
    assertThat(seat.replyTo(second.offset())).hasSize(1);
  }

  @Test
  void aReplyIsKeptAsLongAsARetryCanNameItsRequest() {
    long reach = member.packets.retryReachBytes();
    replies(request());
    replies(new Request(reach, 2, member.socket(4_000), bytes("02 put"), null, false));
    assertThat(seat.replyTo(0)).hasSize(1);

    replies(new Request(reach + 1, 3, member.socket(4_000), bytes("03 put"), null, false));

    assertThat(seat.replyTo(0)).isEmpty();
  }

  @Test
  void longRepliesAreKeptByteForByteWhileOlderOnesAreDropped() {
    Random random = new Random(1);
    long stepBytes = member.packets.retryReachBytes() / 10;
    List<Reply> all = new ArrayList<>();
    for (int number = 0; number < 300; number++) {
      // Each fifth datagram is a late one, of the request before the previous.
      long offset = (number % 5 == 4 ? number - 2 : number) * stepBytes;
      byte[] payload = new byte[random.nextInt(100 + 10 * number)];
      random.nextBytes(payload);
      Request request =
          new Request(offset, number, member.socket(4_000), bytes("get"), null, false);
      all.add(new Reply(request, number, 0, payload, false));
      seat.add(all.getLast());

      for (Reply each : all.subList(Math.max(0, number - 7), all.size())) {
        assertThat(seat.replyTo(each.request().offset()))
            .filteredOn(kept -> kept.datagram() == each.datagram())
            .map(Reply::payload)
            .containsExactly(each.payload());
      }
    }
    assertThat(seat.replyTo(0)).isEmpty();
  }

  @Test
  void theKeptRepliesHaveALimitThatEvenASingleReplyKeeps() {
    Request request = request();
    byte[] megabyte = new byte[1 << 20];
    IntStream.range(0, 15).forEach(part -> seat.add(new Reply(request, part, 0, megabyte, false)));
    assertThat(seat.replyTo(request.offset())).hasSize(15);

    seat.add(new Reply(request, 15, 0, megabyte, false));

    assertThat(seat.replyTo(request.offset())).isEmpty();
  }

  // ---------------------------------------------------------------- views of release 0.8.0

  @Test
  void aHostThatCannotShowAReplyStillVotesAmongOthers() {
    answeredWith(NONE, STORED, STORED);
    audits();
    Request next = answeredWith(STORED);

    replies(next);

    assertThat(votes()).containsExactly(next.offset());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, View.SEAL})
  void noHostVotesInASealOrAlone(int host) {
    request();
    member.logsView(View.SEAL, 0);
    member.logsView(host, Long.MAX_VALUE);
    Request request = request();
    replies(request);
    seat.abstain(request);

    assertThat(votes()).isEmpty();
  }

  @Test
  void whatAHostHasAnsweredAloneIsNeverPassedUnchecked() {
    answeredWith(STORED, STORED);
    letVoteAlone(1, Long.MAX_VALUE);
    Request request = answeredWith(STORED);
    member.logsView(View.ALL, 0);

    audits(400, 0, 2);

    assertThat(seat.audit.next()).isEqualTo(request.offset());
  }

  @Test
  void whatFollowsASealIsNotPassedBeforeTheNextViewIsKnown() {
    answeredWith(STORED, STORED);
    View seal = member.logsView(View.SEAL, 0);
    answeredWith(STORED, STORED);

    audits();

    assertThat(seat.audit.next()).isEqualTo(seal.from());
  }

  // ---------------------------------------------------------------- the audit

  /** The record is that of the host's former server. */
  @Test
  void aRequestThatTheServerHasNotReadIsNotPassed() {
    answeredWith(STORED, STORED);
    Request unread = answeredWith(STORED, STORED);
    assertThat(seat.audit.hasPassed(member.packets.log.end())).isFalse();

    var _ = seat.audit.pump(unread.offset(), () -> settled);

    assertThat(seat.audit.next()).isEqualTo(unread.offset());
  }

  @Test
  void requestsThatLeaveTheLogUncomparedLeaveTheServerUnchecked() {
    request();
    member.packets.beginAt(member.packets.log.end());

    audits();

    assertThat(isClean(seat)).isFalse();
  }

  @Test
  void whereOneReplyIsEnoughNoServerIsWrong() {
    start("1", false);
    answeredWith(REFUSED, STORED, STORED);

    audits();

    assertThat(hasPassedAll() && isClean(seat)).isTrue();
  }

  @Test
  void inDeterministicModeNeitherALossNorALateDatagramExcusesAnotherReply() {
    start("majority", true);
    answeredWith(NONE, STORED, STORED);
    answeredWith(unsure("refused"), digest("a", "b"), digest("a", "b"));

    audits();

    assertThat(seat.audit.verdict()).matches(Audit.Verdict::isSure);
  }

  @Test
  void inDeterministicModeALostReportIsNeverMadeUp() {
    start("majority", true);
    answeredWith(NONE, digest("first"), digest("first"));
    answeredWith(digest("first"));

    audits();

    assertThat(isClean(seat)).isFalse();
  }

  @Test
  void aDebtThatThereIsNoRoomToFollowStays() {
    for (int port = 1; port <= 1 << 12; port++) {
      member.digests.put(member.logs(port, "ab put").number(), 0, STORED);
    }
    Request owed = member.logs(5_000, "ab put");
    member.digests.put(owed.number(), 1, STORED);
    member.digests.put(owed.number(), 2, STORED);
    member.digests.put(member.logs(5_000, "cd put").number(), 0, unsure("stored"));

    audits(100, 0, 1, 2);

    assertThat(seat.audit.unshown()).isEqualTo(owed.number());
  }

  @Test
  void aServerThatAMajorityContradictsIsNeverPassed() {
    Request request = answeredWith(REFUSED, STORED, STORED);

    audits(400, 0, 1, 2);

    assertThat(seat.audit.next()).isEqualTo(request.offset());
    assertThat(isClean(seat)).isFalse();
    assertThat(seat.audit.verdict()).matches(each -> each.isSure() && each.hasOriginal());
  }

  /** Only an original's word lets the server's own data be replaced. */
  @Test
  void anOriginalThatGaveAnotherReplyOrIsSilentDoesNotBackAVerdict() {
    answeredWith(REFUSED, STORED, STORED);

    audits(20, 0);

    assertThat(seat.audit.verdict()).matches(each -> !each.hasOriginal());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVerdictIsNotSureIfEitherReplyMayBelongToAnotherRequest(boolean isOwnUnsure) {
    ReplyDigest others = isOwnUnsure ? STORED : unsure("stored");
    answeredWith(isOwnUnsure ? unsure("refused") : REFUSED, others, others);

    audits();

    assertThat(seat.audit.verdict()).matches(each -> !each.isSure());
  }

  @Test
  void repliesThatTheUserLetsDifferAreNotCompared() {
    Request request = member.logs("vary");
    member.digests.put(request.number(), 0, REFUSED);
    member.digests.put(request.number(), 1, STORED);
    member.digests.put(request.number(), 2, STORED);

    audits();

    assertThat(hasPassedAll() && isClean(seat)).isTrue();
  }

  @Test
  void aReplyThatMayStillComeIsWaitedFor() {
    Request request = answeredWith(NONE, STORED, STORED);
    settled = request.offset();
    audits();
    assertThat(hasPassedAll()).isFalse();

    assertThat(seat.record(request.number(), STORED)).isTrue();
    audits();
    assertThat(hasPassedAll() && isClean(seat)).isTrue();
  }

  @Test
  void aTieLeavesTheServerUncheckedUntilTheThirdHostHasAnswered() {
    Request request = answeredWith(STORED, REFUSED);
    audits(100, 0, 1);
    assertThat(seat.audit.isChecked(member.packets.log.end())).isFalse();
    assertThat(seat.audit.unshown()).isZero();

    audits(300, 0, 1);
    assertThat(seat.audit.unshown()).isEqualTo(request.number());

    member.digests.put(request.number(), 2, STORED);
    audits();
    assertThat(seat.audit.isChecked(member.packets.log.end())).isTrue();
  }

  /** Their records may be lost, and their replays will show what clients have got. */
  @Test
  void theAuditWaitsForHostsThatVoteNoMoreButHaveYetToReplay() {
    answeredWith(REFUSED);
    long end = member.packets.log.end();
    for (int round = 0; round < 20; round++) {
      member.waits(1);
      var _ = seat.audit.pump(end, () -> end);
      for (int host = 0; host < 3; host++) {
        HostReport replaying = new HostReport(new Note.Voter(host, 1), 0, end, true, true, false);
        seat.audit.received(new Note.Digests(replaying, 1, 2, new byte[0]));
      }
    }

    assertThat(hasPassedAll()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplyThatTheOthersHaveLostIsADebtOnlyIfARetryCanStillGetTheirs(boolean hasIds) {
    member = new Bench("S1", "majority", true, hasIds ? RequestId.FIRST_TWO_BYTES : null);
    seat = member.seat();
    answeredWith(REFUSED);
    audits();

    assertThat(seat.audit.isChecked(member.packets.log.end())).isEqualTo(!hasIds);
  }

  @Test
  void aReplyThatLacksADatagramIsUnshownButNotWrong() {
    answeredWith(digest("b", "c"), digest("a", "b"), digest("a", "b", "c"));

    audits();

    assertThat(seat.audit.verdict()).isNull();
    assertThat(isClean(seat)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"first, true", "other, false"})
  void aMissingReplyIsMadeUpOnlyByTheSameDatagramComingLate(String late, boolean isClean) {
    answeredWith(NONE, digest("first"), digest("first"));
    audits();
    assertThat(isClean(seat)).isFalse();

    answeredWith(unsure(late, "second"), digest("second"), digest("second"));
    audits();

    assertThat(isClean(seat)).isEqualTo(isClean);
  }

  @Test
  void laterRepliesThatAgreePayNoDebt() {
    answeredWith(NONE, STORED, STORED);
    answeredWith(STORED, STORED, STORED);

    audits();

    assertThat(isClean(seat)).isFalse();
  }

  @Test
  void aLateDatagramExcusesAnUnsureReplyButNoSureOne() {
    answeredWith(NONE, STORED, STORED);
    answeredWith(unsure("stored"), digest("next"), digest("next"));
    audits();
    assertThat(seat.audit.verdict()).isNull();

    answeredWith(REFUSED, STORED, STORED);
    audits();
    assertThat(seat.audit.verdict()).isNotNull();
  }

  @Test
  void aLateDatagramExcusesNothingOnceTheRepliesAreInStepAgain() {
    answeredWith(NONE, digest("first"), digest("first"));
    answeredWith(unsure("first", "second"), digest("second"), digest("second"));
    answeredWith(STORED, STORED, STORED);

    answeredWith(unsure("refused"), STORED, STORED);
    audits();

    assertThat(seat.audit.verdict()).isNotNull();
  }

  @Test
  void whileAllHostsVoteAnyDatagramThatOneOfThemMayOweExcusesAnUnsureReply() {
    answeredWith(NONE, digest("first"));
    answeredWith(unsure("same"), unsure("same"), unsure("same"));

    answeredWith(unsure("other"), digest("third"), digest("third"));
    audits();

    assertThat(seat.audit.verdict()).isNull();
  }

  @Test
  void aRetryInAnotherHostsViewIsComparedByItsOriginal() {
    answeredWith(REFUSED, STORED);
    audits();
    letVoteAlone(1, Long.MAX_VALUE);
    member.logs("01 put");

    audits();

    assertThat(seat.audit.verdict()).isNotNull();
  }

  /** Damages the first entry of the log, and returns it as it was. */
  private LogEntry damageFirstEntry() {
    LogEntry entry = Objects.requireNonNull(member.packets.log.peek(0));
    HostFiles files = member.site.setup.files();
    String first =
        files.names().stream().filter(each -> each.startsWith(PacketLog.MAIN)).toList().getFirst();
    files.write(first, entry.length() - 8, bytes("damage"));
    var _ = member.packets.log.peek(member.packets.log.end() / 2); // Displaces the cached block.
    return entry;
  }

  /** So many requests follow that earlier ones are read from the disk. */
  private void manyRequestsFollow() {
    IntStream.range(1, 400).forEach(port -> member.logs(port, "vary"));
  }

  @Test
  void aDamagedRequestIsAuditedOnceItIsRepaired() {
    answeredWith(REFUSED, STORED, STORED);
    manyRequestsFollow();
    LogEntry entry = damageFirstEntry();
    audits(400, 0, 1, 2);
    assertThat(seat.audit.next()).isZero();

    assertThat(member.packets.repair(entry)).isTrue();
    audits();

    assertThat(seat.audit.verdict()).isNotNull();
  }

  @Test
  void aRetryWhoseOriginalIsDamagedIsAuditedOnceThatIsRepaired() {
    answeredWith(REFUSED, STORED);
    manyRequestsFollow();
    audits();
    letVoteAlone(1, Long.MAX_VALUE);
    Request retry = member.logs("01 put");
    LogEntry original = damageFirstEntry();
    audits();
    assertThat(seat.audit.next()).isEqualTo(retry.offset());

    assertThat(member.packets.repair(original)).isTrue();
    audits();

    assertThat(seat.audit.verdict()).isNotNull();
  }

  @Test
  void aRetryOfARequestFromBeforeTheServersStateIsNotCompared() {
    answeredWith(REFUSED, STORED, STORED);
    seat.audit.begin(member.packets.log.end());
    member.logs("01 put");

    audits();

    assertThat(hasPassedAll() && isClean(seat)).isTrue();
  }

  @Test
  void aServerThatIsContradictedIsNotSound() {
    answeredWith(REFUSED, STORED, STORED);

    audits();

    assertThat(seat.audit.isSound()).isFalse();
  }

  @Test
  void aDebtIsFoundAmongSocketsThatOweNothing() {
    member = new Bench("S1", "majority", false);
    seat = member.seat();
    answeredWith(STORED);
    Request owed = member.logs(5_000, "ab put");
    member.digests.put(owed.number(), 1, STORED);
    member.digests.put(owed.number(), 2, STORED);

    audits();

    assertThat(seat.audit.unshown()).isEqualTo(owed.number());
  }

  @Test
  void aRetryPaysNoDebtASecondTime() {
    answeredWith(NONE, STORED, STORED);
    answeredWith(NONE, STORED, STORED);
    answeredWith(unsure("stored"));
    member.logs("03 put");

    audits();

    assertThat(isClean(seat)).isFalse();
  }

  @Test
  void aLongLogIsAuditedInSeveralTurns() {
    IntStream.range(0, 1_500).forEach(port -> member.logs(port + 1, "vary"));
    long end = member.packets.log.end();
    assertThat(seat.audit.hasPassed(end)).isFalse();

    assertThat(seat.audit.pump(end, () -> settled)).isEqualTo(member.nowNs());
    assertThat(hasPassedAll()).isFalse();
    var _ = seat.audit.pump(end, () -> settled);

    assertThat(hasPassedAll()).isTrue();
  }

  // ---------------------------------------------------------------- a restart of the switch

  @Test
  void aDebtOutlastsARestartOfTheSwitch() {
    answeredWith(NONE, STORED, STORED);
    audits();

    seat = member.seat();

    assertThat(hasPassedAll()).isTrue();
    assertThat(isClean(seat)).isFalse();
  }

  @Test
  void withDamagedMarksAServerCannotShowItsReplies() {
    answeredWith(STORED, STORED);
    audits();
    member.site.setup.files().write("verified1-0", 0, bytes("damage"));

    seat = member.seat();

    assertThat(isClean(seat)).isFalse();
  }

  @Test
  void aServerThatAnOlderReleaseHasFedCountsAsChecked() {
    request();

    assertThat(isClean(member.seat())).isTrue();
  }

  @Test
  void aReplyThatCannotBeShownOutlastsARestartOfTheSwitch() {
    assertThat(seat.record(answeredWith(STORED, STORED).number(), REFUSED)).isFalse();
    audits();

    assertThat(isClean(member.seat())).isFalse();
  }
}
