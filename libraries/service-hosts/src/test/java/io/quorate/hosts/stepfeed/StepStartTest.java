package io.quorate.hosts.stepfeed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.HostKeeper.Look;
import io.quorate.hosts.driver.MajorityClock;
import io.quorate.hosts.feed.Feed.Readiness;
import io.quorate.hosts.log.RestartMark;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport.State;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a new server of host 0 is started, and when it is ready. */
final class StepStartTest {

  private static final long DAY_NS = 86_400_000 * Site.MS;

  private PlayedServer server;
  private Bench member;
  private SavedStates.State state = new SavedStates.State(0, 0);

  StepStartTest() {
    start(Revision.NEWEST, null);
  }

  private void start(int revision, @Nullable MajorityClock clock) {
    member = new Bench(revision, clock);
    server = new PlayedServer(member);
    server.isFed = false;
  }

  private Readiness readiness() {
    return server.feed.prepare(state, Look.NONE);
  }

  private void waitsADay() {
    member.waits((double) DAY_NS / member.site.patienceNs);
  }

  private void plansRestart(int revision) {
    state = new SavedStates.State(member.packets.log.end(), 1);
    member.append(new RestartMark.Plan(1, 2, false, new Step.Seed(7, 7), revision).encode());
  }

  /** The start that a server gets once the member's amendment is ordered. */
  private Step amendedStart() {
    readiness();
    assertThat(server.steps()).isEmpty();
    member.append(member.proposed.removeFirst());
    readiness();
    assertThat(member.proposed).isEmpty();
    return server.steps().getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "AT_REST, 0, READY",
    "AT_REST, 1, NOT_EMPTY",
    "FOREIGN, 0, NOT_EMPTY",
    "RUNNING, 1, STARTING",
    "NOT_STARTED, 0, STARTING"
  })
  void aServerIsReadyOnlyIfItRestsAtTheStepOfItsState(State answer, long step, Readiness result) {
    assertThat(readiness()).isEqualTo(Readiness.STARTING);

    server.reports(answer, step, 0, null);

    assertThat(readiness()).isEqualTo(result);
  }

  @Test
  void aReportFromBeforeTheStartIsAFormerServers() {
    server.ends(0);

    assertThat(readiness()).isEqualTo(Readiness.STARTING);
  }

  @Test
  void aStartIsRepeatedUnlessOneWaitsInTheSocket() {
    server.feed.prepare(state, PlayedServer.HAS_QUEUE);
    assertThat(server.steps())
        .as("it names no port for TCP")
        .extracting(Step::port)
        .containsExactly(0);
    server.feed.prepare(state, PlayedServer.HAS_QUEUE);
    assertThat(server.steps()).isEmpty();

    readiness();

    assertThat(server.steps()).hasSize(1);
  }

  @Test
  void aServerThatDoesNotComeToRestIsNamedOnce() {
    readiness();
    assertThat(server.feed.awaited()).isEqualTo("its server is starting");
    assertThat(member.events).isEmpty();

    waitsADay();
    readiness();
    readiness();

    assertThat(server.feed.awaited()).contains("does not come to rest");
    assertThat(member.events).hasSize(1);
  }

  @Test
  void noServerStartsAtAStateWhoseTimeHasLeftTheLog() {
    state = new SavedStates.State(member.packets.log.end() + 1, 1);

    readiness();

    assertThat(server.steps()).isEmpty();
  }

  // ---------------------------------------------------------------- a restart from files

  @Test
  void aRestartThatWasPlannedLongAgoBeginsAtTheTrueTime() {
    plansRestart(Revision.NEWEST);
    waitsADay();

    assertThat(amendedStart().timeNs()).isEqualTo(member.nowNs());
  }

  @Test
  void aRestartBeginsWithTheRevisionThatTheOperatorWantsNow() {
    plansRestart(Revision.SECOND);

    assertThat(amendedStart().revision()).isEqualTo(Revision.NEWEST);
  }

  @Test
  void aMachineThatRunsOnlyTheFirstRevisionDoesNotTakeTheOthersBackToIt() {
    start(Revision.FIRST, null);
    plansRestart(Revision.NEWEST);

    readiness();

    assertThat(member.proposed).isEmpty();
  }

  @Test
  void aRestartWaitsUntilTheTrueTimeIsKnown() {
    start(Revision.NEWEST, new MajorityClock(2));
    plansRestart(Revision.NEWEST);

    readiness();

    assertThat(server.steps()).isEmpty();
    assertThat(member.proposed).isEmpty();
  }

  /** An amendment voids the servers that have started, so a slow server would never be ready. */
  @Test
  void theTermsOfARestartAreNotAmendedOnceAServerHasBegunToStart() {
    long slot = member.packets.log.next().slot();
    plansRestart(Revision.NEWEST);
    readiness();
    waitsADay();
    readiness();
    assertThat(member.proposed).isEmpty();
    assertThat(server.steps()).hasSize(2);

    member.append(new RestartMark.Progress(slot, 1, RestartMark.Stage.CANCELLED).encode());
    plansRestart(Revision.NEWEST);

    assertThat(amendedStart().timeNs()).as("the next restart").isEqualTo(member.nowNs());
  }
}
