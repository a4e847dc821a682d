package io.quorate.fabric.hosts.views;

import static io.quorate.fabric.hosts.Bench.bytes;
import static io.quorate.fabric.hosts.Bench.digest;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.hosts.Bench;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.log.View;
import io.quorate.fabric.hosts.site.HostRegisters;
import io.quorate.fabric.hosts.site.HostReport;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.votes.Reply;
import io.quorate.paxos.Configuration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which views the member of host 0 proposes. The test reports on the hosts, and orders values. */
final class ViewProposalsTest {

  private Bench member;
  private HostRegisters registers;
  private Seat seat;
  private ViewChanges changes;
  private Request request;

  /** How far the working hosts have read; the log's end unless a test sets it. */
  private final long[] read = {Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE};

  private boolean areOriginals = true;
  private long done;
  private long othersAhead;

  ViewProposalsTest() {
    start("majority", false);
    hearsThatAllRead();
  }

  private void start(String agree, boolean isStepped) {
    member = new Bench("S1", agree, isStepped);
    seat = member.seat();
    registers = seat.registers;
    changes = new ViewChanges(member.site, member.packets, List.of(seat));
    request = member.logs("put");
  }

  private void hearsThatAllRead() {
    changes.roll.take(2, new Note.ReadsViews(true));
  }

  private Configuration group() {
    return member.site.fabric.group().initial();
  }

  /** For so many reply timeouts, only these hosts work and only their members answer. */
  private void runs(double patiences, int... working) {
    for (int turn = 0; turn < 20 * patiences; turn++) {
      var _ = changes.pump();
      member.waits(0.05);
      long end = member.packets.log.end();
      for (Note.DigestsWanted asked : member.sent(Note.DigestsWanted.class)) {
        if (IntStream.of(working).anyMatch(host -> host == asked.host())) {
          changes.roll.take(report(asked.host(), end));
          seat.audit.received(member.finalAnswer(asked.host()));
        }
      }
      var _ = seat.audit.pump(end, () -> end);
    }
  }

  private HostReport report(int host, long end) {
    Note.Voter voter = new Note.Voter(host, host == 0 || areOriginals ? 0 : 1);
    long at = Math.min(end, read[host]);
    boolean isWorking = host > 0 || !seat.audit.isBarredFor(0);
    return new HostReport(voter, end + othersAhead, at, done, 0, 0, true, isWorking, true);
  }

  /** Orders the member's proposals, and returns the view's host. */
  private int view() {
    member.proposed.forEach(member::append);
    member.proposed.clear();
    return member.packets.views.latest().host();
  }

  private void alarm(boolean isRepeated) {
    changes.take(new Note.Overdue(request.offset(), request.socket(), isRepeated));
  }

  private void letVoteAlone(int host) {
    member.logsView(View.SEAL, 0);
    member.logsView(host, Long.MAX_VALUE);
  }

  private void losesItsReplyTo(Request lost, int... answeredBy) {
    IntStream.of(answeredBy).forEach(host -> member.digests.put(lost.number(), host, digest("ok")));
    runs(20, 0, 1, 2);
    assertThat(seat.audit.unshown()).isEqualTo(lost.number());
    member.proposed.clear();
  }

  // ---------------------------------------------------------------- older releases

  @Test
  void noViewIsProposedUntilEveryMemberHasSaidThatItReadsViews() {
    start("majority", false);
    changes.roll.take(2, new Note.ReadsViews(false));
    alarm(false);
    runs(2, 0);
    assertThat(member.proposed).isEmpty();
    assertThat(changes.status().warnings()).singleElement().asString().contains("release 0.8.0");

    changes.roll.take(3, new Note.ReadsViews(false));
    runs(1, 0);

    assertThat(view()).isEqualTo(View.SEAL);
  }

  @Test
  void theViewDoesNotFollowTheGroupUntilEveryMemberReadsViews() {
    start("majority", false);
    changes.configure(group().removing(3));

    runs(2, 0, 1);

    assertThat(member.proposed).isEmpty();
  }

  @Test
  void aViewInTheLogShowsThatEveryMemberReadsViews() {
    start("majority", false);
    letVoteAlone(1);

    runs(2, 0);

    assertThat(view()).isEqualTo(View.SEAL);
  }

  @Test
  void aMemberRepeatsItsGreetingUntilItKnowsThatAllRead() {
    start("majority", false);
    runs(1.5);
    assertThat(member.sent(Note.ReadsViews.class)).as("twice to two members").hasSize(4);

    hearsThatAllRead();
    runs(5);

    assertThat(member.sent(Note.ReadsViews.class)).isEmpty();
  }

  @Test
  void aGreetingIsAnsweredIfTheAnswerIsNews() {
    start("majority", false);
    changes.roll.take(2, new Note.ReadsViews(false));
    changes.roll.take(2, new Note.ReadsViews(false));
    assertThat(member.sent(Note.ReadsViews.class)).containsExactly(new Note.ReadsViews(false));

    hearsThatAllRead();
    hearsThatAllRead();
    changes.roll.take(2, new Note.ReadsViews(false));

    assertThat(member.sent(Note.ReadsViews.class)).containsExactly(new Note.ReadsViews(true));
  }

  // ---------------------------------------------------------------- from all hosts to one

  @Test
  void theLastWorkingHostVotesAloneAfterASeal() {
    alarm(false);
    runs(1, 0);
    assertThat(view()).isEqualTo(View.SEAL);

    runs(0.2, 0, 1);

    assertThat(view()).isZero();
  }

  @Test
  void aFabricThatNamesTheNumberOfAgreeingHostsHasNoViews() {
    start("2", false);
    hearsThatAllRead();

    alarm(true);
    runs(2, 0);

    assertThat(member.proposed).isEmpty();
  }

  @Test
  void anAlarmFromAnEarlierViewIsIgnored() {
    member.logsView(View.SEAL, 0);
    member.logsView(View.ALL, 0);
    runs(0.1, 0);

    alarm(true);
    runs(2, 0);

    assertThat(member.proposed).isEmpty();
  }

  @Test
  void anAlarmIsOverOnceMostHostsKeepUp() {
    alarm(false);
    runs(1, 0, 1);
    assertThat(member.proposed).isEmpty();

    runs(2, 0);

    assertThat(member.proposed).isEmpty();
  }

  /** The edge does not repeat its alarm. */
  @Test
  void anAlarmWaitsForAHostThatIsStillBehind() {
    read[0] = 0;
    alarm(false);
    runs(2, 0);
    assertThat(member.proposed).isEmpty();

    read[0] = Long.MAX_VALUE;
    runs(1, 0);

    assertThat(view()).isEqualTo(View.SEAL);
  }

  @Test
  void aHostThatHasTheReplyTakesOverIfTheOthersKeepUpButKeepLosingTheirs() {
    seat.add(new Reply(request, 0, 0, bytes("ok"), false));
    alarm(true);

    runs(1, 0, 1, 2);

    assertThat(view()).isEqualTo(View.SEAL);
  }

  @Test
  void aServerThatCannotShowAReplyNeitherAsksForASealNorUsesOne() {
    losesItsReplyTo(request, 1, 2);
    alarm(true);
    runs(2, 0);
    assertThat(member.proposed).isEmpty();

    member.logsView(View.SEAL, 0);
    runs(5, 0);

    assertThat(member.proposed).isEmpty();
    assertThat(changes.status().words()).contains("sealed");
  }

  @Test
  void anotherMembersSealIsUsedOnlyAfterThatMemberHasHadItsTime() {
    runs(20, 0, 1, 2);
    member.logsView(View.SEAL, 0);
    runs(0.4, 0);
    assertThat(member.proposed).isEmpty();

    runs(0.4, 0);

    assertThat(view()).isZero();
  }

  @Test
  void aSealEndsWithAllHostsIfMostOfThemKeepUp() {
    member.logsView(View.SEAL, 0);

    runs(2, 0, 1);

    assertThat(view()).isEqualTo(View.ALL);
  }

  // ---------------------------------------------------------------- while one host votes alone

  @Test
  void aHostVotesAloneUntilMostHostsHaveKeptUpForAWhile() {
    letVoteAlone(1);
    runs(1.5, 0, 1);
    assertThat(member.proposed).isEmpty();

    runs(1, 0, 1);

    assertThat(view()).isEqualTo(View.ALL);
  }

  @Test
  void underLoadAHostThatIsALittleBehindKeepsUp() {
    letVoteAlone(1);

    for (int turn = 0; turn < 12; turn++) {
      read[1] = member.logs("put").offset();
      runs(0.25, 1, 2);
    }

    assertThat(view()).isEqualTo(View.ALL);
  }

  @Test
  void theHostThatVotesAloneIsReplacedIfItsMemberFallsSilent() {
    letVoteAlone(1);
    runs(0.5, 0, 1);

    runs(2, 0);

    assertThat(view()).isEqualTo(View.SEAL);
  }

  @Test
  void theHostThatVotesAloneIsReplacedIfItsServerStalls() {
    letVoteAlone(1);
    read[1] = member.logs("get").offset();

    runs(3, 0, 1);

    assertThat(view()).isEqualTo(View.SEAL);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aServerThatWaitsForTheFormerLoneHostAsksForASealUnlessThatHostIsDone(boolean isDone) {
    letVoteAlone(1);
    long end = member.logsView(View.ALL, 0).from();
    done = isDone ? end : 0;
    assertThat(seat.mayGet(member.logs("get").offset())).isFalse();

    runs(2, 0, 1);

    assertThat(view()).isEqualTo(isDone ? View.ALL : View.SEAL);
  }

  // ---------------------------------------------------------------- changes of the group

  @Test
  void theViewOfAllHostsFollowsTheGroup() {
    changes.configure(group().removing(3));

    runs(0.1, 0, 1);

    assertThat(view()).isEqualTo(View.ALL);
    runs(0.1, 0, 1);
    assertThat(changes.status().hosts()).containsExactly("h1", "h2");
  }

  @Test
  void aHostOutsideTheGroupDoesNotMakeAMajority() {
    changes.configure(group().removing(3));
    member.logsViewWithoutHost2();
    request = member.logs("get");
    runs(0.1, 0, 2);

    alarm(false);
    runs(1, 0, 2);

    assertThat(view()).isEqualTo(View.SEAL);
  }

  @Test
  void theOnlyHostOfTheGroupVotesAloneAfterItsAuditAndStaysAlone() {
    changes.configure(group().removing(3).removing(2));
    runs(1, 0);
    assertThat(view()).isEqualTo(View.SEAL);
    runs(1, 0, 1);
    assertThat(view()).isZero();

    runs(5, 0, 1, 2);

    assertThat(member.proposed).isEmpty();
  }

  @Test
  void aMemberThatHasLeftTheGroupProposesNothing() {
    changes.configure(group().removing(1));

    alarm(true);
    runs(2, 0);

    assertThat(member.proposed).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 10", "1, 0"})
  void aProposalIsRepeatedUnlessTheOthersLogsGoOnWithoutThisOne(long ahead, int repeats) {
    othersAhead = ahead;
    changes.configure(group().removing(3));
    runs(1, 0, 1);
    member.proposed.clear();

    runs(1, 0, 1);

    assertThat(member.proposed).hasSize(repeats);
  }

  @Test
  void aMemberWhoseLogGrowsRepeatsItsProposalAlthoughTheOthersAreAhead() {
    othersAhead = 1;
    changes.configure(group().removing(3));
    runs(1, 0, 1);
    member.proposed.clear();

    member.logs("get");
    runs(0.1, 0, 1);

    assertThat(member.proposed).isNotEmpty();
  }

  // ---------------------------------------------------------------- the last good copy

  @Test
  void noServerIsGivenUpWhileAnotherHostServes() {
    losesItsReplyTo(request, 1, 2);
    registers.set(HostRegisters.Field.EPOCH, 1);
    letVoteAlone(1);

    runs(20, 0, 1);

    assertThat(changes.needsReplay(seat)).isFalse();
  }

  @Test
  void theOnlyHostOfTheGroupReplaysIfItCannotVoteAlone() {
    losesItsReplyTo(request, 1, 2);
    registers.set(HostRegisters.Field.EPOCH, 1);
    changes.configure(group().removing(3).removing(2));

    runs(20, 0);

    assertThat(changes.needsReplay(seat)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOriginalThatCannotShowAReplyIsGivenUpOnlyIfAnotherOriginalRuns(boolean hasOtherOriginal) {
    areOriginals = hasOtherOriginal;
    losesItsReplyTo(request, 1, 2);
    assertThat(changes.needsReplay(seat)).as("nobody waits").isFalse();
    read[1] = 0;
    alarm(true);
    runs(9, 0, 1);
    assertThat(changes.needsReplay(seat)).isFalse();

    runs(2, 0, 1);

    assertThat(changes.needsReplay(seat)).isEqualTo(hasOtherOriginal);
  }

  @Test
  void aRestartedServerThatCannotShowAReplyReplaysOnceItKeepsUp() {
    registers.set(HostRegisters.Field.EPOCH, 1);
    losesItsReplyTo(request, 1, 2);
    read[0] = 0;
    alarm(true);
    runs(20, 0);
    assertThat(changes.needsReplay(seat)).isFalse();

    read[0] = Long.MAX_VALUE;
    runs(1, 0);

    assertThat(changes.needsReplay(seat)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"0, true, true", "0, false, false", "1, false, true"})
  void aServerThatHasLostItsVoteReplaysUnlessItIsTheLastOriginal(
      int epoch, boolean hasOtherOriginal, boolean replays) {
    areOriginals = hasOtherOriginal;
    start("majority", true);
    registers.set(HostRegisters.Field.EPOCH, epoch);
    letVoteAlone(1);
    Request lost = member.logs("get");
    member.logsView(View.ALL, 0);

    losesItsReplyTo(lost, 1);

    assertThat(changes.needsReplay(seat)).isEqualTo(replays);
    assertThat(changes.status().warnings())
        .singleElement()
        .asString()
        .startsWith("h1 cannot vote,");
  }
}
