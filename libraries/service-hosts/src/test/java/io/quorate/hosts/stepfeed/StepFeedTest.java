package io.quorate.hosts.stepfeed;

import static io.quorate.hosts.Bench.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.HostKeeper.Look;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.feed.HostPort;
import io.quorate.hosts.feed.Phase;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepReport.State;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which steps host 0 gets, and which of its reports count. Step 1 is a tick, and 2 a request. */
final class StepFeedTest {

  private final PlayedServer server = new PlayedServer();
  private final Bench member = server.member;
  private final StepFeed feed = server.feed;
  private final Request first = member.logs("01 put");

  private void logs(int requests, String tail) {
    IntStream.range(0, requests).forEach(each -> member.logs(5_000 + each, "02 put" + tail));
  }

  private void clientsGot(long step, String reply) {
    member.digests.put(step, 1, Bench.digest(reply));
    member.digests.put(step, 2, Bench.digest(reply));
  }

  private boolean resumes() {
    return new StepFeed(member.seat(), new Signs(member.site)).resume();
  }

  // ---------------------------------------------------------------- steps

  @Test
  void afterAPowerCutNoNewStepIsSentUntilItsRulingCanBeKnown() {
    feed.registers.set(HostRegisters.FINISHED, 1);
    feed.registers.set(HostRegisters.PERHAPS_FINISHED, Long.MAX_VALUE);

    assertThat(server.sends()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"100, 0, 64", "600, 0, 256", "10, 20000, 5"})
  void theStepsUnderWayFitTheServersSocket(int requests, int bytes, int sent) {
    logs(requests, "x".repeat(bytes));

    assertThat(server.sends()).isEqualTo(sent);
  }

  @ParameterizedTest
  @CsvSource({"10, 3, QS", "3000, 3, QC", "3000, 2, QS"})
  void aStepHasAChecksumIfItIsFragmentedAndTheServersRevisionCanReadOne(
      int bytes, int revision, String mark) {
    PlayedServer other = new PlayedServer(new Bench(revision, null));
    other.sends();
    other.steps();

    other.member.logs("x".repeat(bytes));
    other.sends();

    int payloadAt = Ethernet.HEADER_BYTES + Ipv4.HEADER_BYTES + Udp.BYTES;
    assertThat(new String(other.member.toHosts.getFirst(), payloadAt, 2, UTF_8)).isEqualTo(mark);
  }

  @Test
  void stepsThatThePortRefusesAreOfferedAgainAndShowNoHang() {
    member.isPortFull = true;
    assertThat(feed.send()).isEqualTo(member.nowNs() + HostPort.RETRY_NS);
    member.logs("02 put");
    member.waits(1);
    assertThat(server.shows(Look.NONE)).isNull();
    assertThat(server.sends()).isEqualTo(2);
    assertThat(feed.stalledNs()).isZero();
    assertThat(feed.mustGoOn()).isTrue();

    member.isPortFull = false;

    assertThat(feed.send()).isEqualTo(Long.MAX_VALUE);
    assertThat(server.steps()).extracting(Step::number).containsExactly(1L, 2L, 3L);
    assertThat(feed.mustGoOn()).isFalse();
  }

  @Test
  void lostStepsAreSentAgainEvenWhileTheServerIsToBecomeIdle() {
    server.sends();
    server.steps();
    member.waits(1);

    assertThat(server.shows(Look.NONE)).isNull();
    assertThat(feed.mustGoOn()).isTrue();

    server.sends();
    assertThat(server.steps()).extracting(Step::number).containsExactly(1L, 2L);
    server.ends(2);
    assertThat(feed.mustGoOn()).isFalse();
  }

  // ---------------------------------------------------------------- where a server stands

  @Test
  void aReplayGoesOnOverWhatTheSwitchHasYetToCopy() {
    member.packets.reached(new LogEntry.Position(9, 0));
    assertThat(server.replays()).isEqualTo(2);

    assertThat(feed.counts(member.logs("02 put").offset())).isFalse();
  }

  @Test
  void aServerHasCaughtUpOnlyWithAllThatItsHostHasEverFinishedAndAllThatIsChosen() {
    server.sends();
    feed.registers.set(HostRegisters.FINISHED, 2);
    assertThat(feed.hasCaughtUp()).isFalse();
    server.ends(2, 0, "stored");
    assertThat(feed.hasCaughtUp()).isTrue();

    member.packets.reached(new LogEntry.Position(9, 0));
    assertThat(feed.hasCaughtUp()).isFalse();
  }

  @Test
  void aServerThatIsFarBehindIsNotInStep() {
    logs(Feed.BEHIND_MAX - 2, "");
    assertThat(feed.isInStep()).isTrue();

    member.logs("03 put");

    assertThat(feed.isInStep() || feed.hasCaughtUp()).isFalse();
  }

  @Test
  void aServerThatBeginsWithASavedStateMustReplay() {
    assertThat(feed.begin(new SavedStates.State(first.offset(), 1), Look.NONE)).isTrue();
  }

  @Test
  void aFirstServerNeedsNoReplayUnlessItComesLate() {
    logs(Feed.BEHIND_MAX - 2, "");
    assertThat(feed.begin(new SavedStates.State(0, 0), Look.NONE)).isFalse();

    member.logs("03 put");
    assertThat(feed.begin(new SavedStates.State(0, 0), Look.NONE)).isTrue();
  }

  @Test
  void aFeedIsResumedOnlyWithinTheLog() {
    long end = member.packets.log.end();
    assertThat(resumes()).isTrue();
    feed.registers.set(HostRegisters.Field.READ, end);
    assertThat(resumes()).isTrue();
    feed.registers.set(HostRegisters.Field.READ, end + 1);
    assertThat(resumes()).isFalse();

    feed.registers.set(HostRegisters.Field.READ, 0);
    member.packets.beginAt(end);
    assertThat(resumes()).isFalse();
  }

  // ---------------------------------------------------------------- reports

  @ParameterizedTest
  @CsvSource({"NOT_STARTED, 2", "FOREIGN, 2", "AT_REST, 3"})
  void aServerThatIsNotTheOneThatWasFedGetsNoStepAndNoVote(State state, long step) {
    server.sends();

    server.reports(state, step, 0, "odd");
    server.ends(2, 0, "stored");
    member.logs("02 put");

    assertThat(server.votes()).isEmpty();
    assertThat(server.sends()).isEqualTo(2);
    assertThat(feed.isInStep()).isFalse();
    assertThat(feed.lookNs()).isEqualTo(member.nowNs());
  }

  /** An idle server may be saved. */
  @Test
  void aServerThatHasRestartedIsNotIdle() {
    server.sends();
    server.ends(2);
    assertThat(feed.isIdle()).isTrue();

    server.reports(State.NOT_STARTED, 0, 0, null);

    assertThat(feed.isIdle()).isFalse();
  }

  @Test
  void aMalformedReportFinishesNoStep() {
    server.sends();

    server.says(bytes("no report"));
    server.ends(2, StepReport.DATAGRAMS_MAX, "one too many");

    assertThat(feed.read()).isZero();
  }

  @Test
  void aLateReportIsNotTakenForThatOfALaterStep() {
    logs(2, "");
    server.sends();
    member.waits(1);
    server.shows(Look.NONE);
    server.ends(4, 0, "fourth");
    server.sends();

    server.ends(2, 0, "second");
    server.ends(4, 0, "fourth");

    assertThat(server.votes()).containsExactly("abstains", "abstains", "fourth");
  }

  @Test
  void onlyANewReportShowsThatTheServerDoesNotHang() {
    member.waits(5);
    assertThat(feed.stalledNs()).isZero();
    server.sends();
    assertThat(feed.stalledNs()).isZero();
    server.ends(1);
    member.waits(1);
    server.begins(2, 0, "a");
    assertThat(feed.stalledNs()).isZero();

    member.waits(1);
    server.begins(2, 0, "a");

    assertThat(feed.stalledNs()).isEqualTo(member.site.patienceNs);
  }

  // ---------------------------------------------------------------- the proof

  @Test
  void aServerThatHasFailedItsProofHasNoVoteAndGetsNoFurtherStep() {
    clientsGot(2, "stored");
    server.replays();
    member.logs("02 put");
    server.sends();

    server.ends(2, 0, "refused");
    server.ends(3, 0, "stored");
    member.logs("01 put");
    member.logs("03 put");

    assertThat(server.sends()).isEqualTo(3);
    assertThat(server.votes()).isEmpty();
    assertThat(server.failure()).matches(each -> each.kind() == Feed.Failure.Kind.WRONG);
  }

  @ParameterizedTest
  @CsvSource({"0, KEPT", "1, WRONG"})
  void aFailedProofOutlastsTheSwitchButCostsNoOriginalItsData(int epoch, Phase stored) {
    feed.registers.set(HostRegisters.Field.EPOCH, epoch);
    clientsGot(2, "stored");
    server.replays();

    server.ends(2, 0, "refused");

    assertThat(feed.registers.get(HostRegisters.Field.PHASE)).isEqualTo(stored.stored);
  }

  @Test
  void aLaterReportDoesNotCoverUpAFailedStep() {
    clientsGot(2, "stored");
    logs(2, "");
    server.replays();

    server.ends(4);

    assertThat(server.failure()).matches(each -> each.kind() == Feed.Failure.Kind.LOST);
    assertThat(feed.read()).isEqualTo(2);
  }

  @Test
  void aWaivedReplayMayDiffer() {
    clientsGot(2, "stored");
    feed.demands.waive(true);
    server.replays();

    server.ends(2, 0, "refused");

    assertThat(server.failure()).isNull();
  }

  @Test
  void aStepThatCountsIsLeftToTheVoteAndTheAudit() {
    clientsGot(2, "stored");
    server.sends();

    server.ends(2, 0, "refused");

    assertThat(server.failure()).isNull();
  }
}
