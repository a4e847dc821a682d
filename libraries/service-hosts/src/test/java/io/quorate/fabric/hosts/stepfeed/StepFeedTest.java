package io.quorate.fabric.hosts.stepfeed;

import static io.quorate.fabric.hosts.Bench.bytes;
import static io.quorate.fabric.hosts.site.HostRegisters.Field.COUNTS_FROM;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.hosts.Bench;
import io.quorate.fabric.hosts.driver.HostKeeper;
import io.quorate.fabric.hosts.driver.RequestId;
import io.quorate.fabric.hosts.log.LogEntry;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.log.View;
import io.quorate.fabric.hosts.site.HostRegisters;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.states.SavedStates;
import io.quorate.fabric.hosts.step.Outgoing;
import io.quorate.fabric.hosts.step.StepReport;
import io.quorate.fabric.hosts.step.StepReport.State;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Udp;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which steps host 0 gets, and which of its reports vote. Step 1 is a tick, and 2 a request. */
final class StepFeedTest {

  private final Bench member = new Bench("S1", "majority", true, RequestId.FIRST_TWO_BYTES);
  private final StepFeed feed = new StepFeed(member.parts(), new Signs(member.site));
  private final Request first = member.logs("01 put");

  /** Sends what may be sent, and returns the number of the last step. */
  private long sends() {
    var _ = feed.send();
    return feed.lastSent();
  }

  private void reports(State state, long step, int index, int port, String datagram) {
    int client = Request.address(first.socket());
    StepReport.Datagram sent = new StepReport.Datagram(client, port, 7_000, 0, bytes(datagram));
    byte[] report = new StepReport(state, index, 0, step, Long.MAX_VALUE, sent).encode();
    byte[] frame = member.site.frameToService(1, 7_000, 7_000, report);
    feed.received(frame, Ethernet.HEADER_BYTES, Udp.at(frame), true);
  }

  private void begins(long step, int index, String datagram) {
    reports(State.RUNNING, step, index, 4_000, datagram);
  }

  private void ends(long step, int index, String datagram) {
    reports(State.AT_REST, step, index, 4_000, datagram);
  }

  private List<String> votes() {
    feed.seat.release();
    return member.sent(Note.Vote.class).stream()
        .map(vote -> Outgoing.decode(vote.bytes()))
        .map(sent -> sent == null ? "abstains" : new String(sent.payload(), UTF_8))
        .toList();
  }

  private List<String> votesOnRetry() {
    votes();
    member.logs("01 put");
    sends();
    return votes();
  }

  private void replaysTheLog() {
    feed.registers.set(COUNTS_FROM, member.packets.log.end());
    var _ = feed.send();
    IntStream.range(0, 3).forEach(host -> feed.demands.received(member.finalAnswer(host)));
    assertThat(sends()).isEqualTo(2);
  }

  // ---------------------------------------------------------------- steps

  @Test
  void noStepIsSentInAViewThatTheServerHasNotEntered() {
    member.logsView(View.SEAL, 0);
    member.logsView(1, 0);
    member.logsView(View.ALL, 0);
    member.logs("02 put");

    assertThat(sends()).isEqualTo(2);
  }

  @Test
  void afterAPowerCutNoNewStepIsSentUntilItsRulingCanBeKnown() {
    feed.registers.set(HostRegisters.FINISHED, 1);
    feed.registers.set(HostRegisters.PERHAPS_FINISHED, Long.MAX_VALUE);

    assertThat(sends()).isOne();
  }

  @Test
  void aReplayGoesOnOverWhatTheSwitchHasYetToCopy() {
    member.packets.reached(new LogEntry.Position(9, 0));
    replaysTheLog();

    assertThat(feed.counts(member.logs("02 put").offset())).isFalse();
  }

  @Test
  void aServerHasCaughtUpOnlyWithAllThatItsHostHasEverFinishedAndAllThatIsChosen() {
    sends();
    feed.registers.set(HostRegisters.FINISHED, 2);
    assertThat(feed.hasCaughtUp()).isFalse();
    ends(2, 0, "stored");
    assertThat(feed.hasCaughtUp()).isTrue();

    member.packets.reached(new LogEntry.Position(9, 0));
    assertThat(feed.hasCaughtUp()).isFalse();
  }

  @Test
  void aServerThatBeginsWithASavedStateMustReplay() {
    assertThat(feed.begin(new SavedStates.State(first.offset(), 1), HostKeeper.Look.NONE)).isTrue();
  }

  @Test
  void aFeedThatIsAheadOfTheLogCannotBeResumed() {
    feed.registers.set(HostRegisters.Field.READ, member.packets.log.end() + 1);

    assertThat(new StepFeed(member.parts(), new Signs(member.site)).resume()).isFalse();
  }

  // ---------------------------------------------------------------- reports

  @ParameterizedTest
  @CsvSource({"NOT_STARTED, 2", "FOREIGN, 2", "AT_REST, 3"})
  void aServerThatIsNotTheOneThatWasFedGetsNoStepAndNoVote(State state, long step) {
    sends();

    reports(state, step, 0, 4_000, "odd");
    ends(2, 0, "stored");
    member.logs("02 put");

    assertThat(votes()).isEmpty();
    assertThat(sends()).isEqualTo(2);
    assertThat(feed.isInStep()).isFalse();
  }

  @Test
  void aDoubledReportCountsOnce() {
    sends();
    begins(2, 0, "a");
    begins(2, 0, "a");
    ends(2, 1, "b");

    assertThat(votes()).containsExactly("a", "b");
    assertThat(member.digests.of(2, 0).isBinding()).isTrue();
  }

  @Test
  void aReplyWithAGapIsOnlyADraftAndAnswersNoRetry() {
    sends();
    begins(2, 0, "a");
    ends(2, 2, "c");

    assertThat(member.digests.of(2, 0).isDraft()).isTrue();
    assertThat(votesOnRetry()).containsExactly("abstains");
  }

  @Test
  void aReplyThatContradictsTheHostsEarlierVoteIsWithheld() {
    member.digests.put(2, 0, Bench.digest("stored"));
    sends();

    ends(2, 0, "refused");

    assertThat(votes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplayedReplyAnswersRetriesAndIsRecordedUnlessTheProofIsWaived(boolean isWaived) {
    feed.demands.waive(isWaived);
    replaysTheLog();

    ends(2, 0, "stored");

    assertThat(votes()).isEmpty();
    assertThat(member.digests.of(2, 0).hasReply()).isEqualTo(!isWaived);
    assertThat(votesOnRetry()).containsExactly("stored");
  }

  @Test
  void aRetryWaitsForItsOriginalAndGetsOnlyWhatItsSenderGot() {
    member.logs("01 put");
    sends();
    assertThat(votes()).isEmpty();
    reports(State.RUNNING, 2, 0, 5_000, "to a watcher");
    ends(2, 1, "stored");
    assertThat(votes()).containsExactly("to a watcher", "stored");

    sends();

    assertThat(votes()).containsExactly("stored");
  }
}
