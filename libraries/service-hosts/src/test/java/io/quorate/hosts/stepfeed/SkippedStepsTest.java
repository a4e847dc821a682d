package io.quorate.hosts.stepfeed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.feed.FatalStepSearch;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.Ruling;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.site.Stance;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which step is blamed when the servers of host 0 end, and what a skip leaves. Step 1 is a tick.
 */
final class SkippedStepsTest {

  private final PlayedServer server = new PlayedServer();
  private final Bench member = server.member;
  private final StepFeed feed = server.feed;
  private final FatalStepSearch search = feed.fatalSearch;
  private int requests;

  SkippedStepsTest() {
    server.sends();
    server.ends(1);
    server.steps();
  }

  private Request request() {
    return member.logs("%02d put".formatted(++requests));
  }

  private List<Long> nextSteps() {
    server.sends();
    return server.steps().stream().map(Step::number).toList();
  }

  private void crashesTwiceAt(Request request) {
    for (int crash = 0; crash < 2; crash++) {
      assertThat(nextSteps()).containsExactly(request.number());
      server.crashes();
    }
  }

  private void skipsManyRequests() {
    for (int skip = 0; skip < Stance.SKIPS_IN_A_ROW_MAX; skip++) {
      Request request = request();
      member.append(Ruling.skip(request, request.number()).encode());
      nextSteps();
      server.ends(request.number());
    }
  }

  // ---------------------------------------------------------------- the search

  @Test
  void aServerThatEndsWhileItIsIdleBlamesNoRequest() {
    request();

    server.crashes();

    assertThat(search.hasSuspects()).isFalse();
  }

  @Test
  void theStepsThatWereUnderWayGoAloneUntilAServerHasPassedThem() {
    request();
    request();
    assertThat(nextSteps()).containsExactly(2L, 3L);
    server.crashes();
    request();
    request();

    assertThat(nextSteps()).containsExactly(2L);
    server.ends(2);
    assertThat(nextSteps()).containsExactly(3L);
    server.ends(3);
    assertThat(nextSteps()).containsExactly(4L, 5L);
    assertThat(search.hasSuspects()).isFalse();
  }

  @Test
  void aStepIsFatalOnlyIfItWasASuspectAndThenUnderWayAlone() {
    Request earlier = request();
    Request suspect = request();
    Request later = request();

    search.add(suspect, suspect.number(), false);
    search.add(later, later.number(), false);
    assertThat(search.fatalStep()).isZero();
    search.add(suspect, suspect.number(), false);
    assertThat(search.fatalStep()).isZero();
    search.add(earlier, suspect.number(), false);
    assertThat(search.fatalStep()).isZero();

    search.add(suspect, suspect.number(), false);
    assertThat(search.fatal()).isSameAs(suspect);
  }

  @Test
  void aFatalStepIsTriedAgainAfterGrowingPausesUntilAServerFinishesIt() {
    crashesTwiceAt(request());
    assertThat(feed.isInStep()).isFalse();
    for (int pause : List.of(10, 20)) {
      assertThat(nextSteps()).isEmpty();
      member.waits(pause - 1);
      assertThat(nextSteps()).isEmpty();
      member.waits(1);
      assertThat(nextSteps()).containsExactly(2L);
      server.crashes();
    }
    assertThat(member.events).as("it is reported once").hasSize(1);
    nextSteps();
    member.waits(40);
    nextSteps();

    server.ends(2);

    assertThat(feed.isInStep()).isTrue();
  }

  // ---------------------------------------------------------------- skips

  @Test
  void noReplyVotesFromAStepOnThatTheMemberHasAgreedToSkip() {
    request();
    request();
    server.sends();
    var _ = member.packets.consents.give(2);

    server.ends(2, 0, "stored");
    server.ends(3, 0, "stored");

    assertThat(server.votes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"reply, 0, false", "'', 0, true", ", 0, true", ", 600, true", ", 601, false"})
  void onlyAReplyOrALongTimeEndsARowOfSkips(@Nullable String reply, int seconds, boolean isRow) {
    skipsManyRequests();
    member.waits(seconds * 1_000.0 * Site.MS / member.site.patienceNs);
    Request harmless = request();
    member.append(Ruling.keep(harmless.number()).encode());
    nextSteps();
    server.reports(StepReport.State.AT_REST, harmless.number(), 0, reply);

    crashesTwiceAt(request());

    assertThat(search.followsManySkips()).isEqualTo(isRow);
  }

  @Test
  void whatATimerSendsEndsNoRowOfSkips() {
    skipsManyRequests();
    member.waits(1);
    member.append(Stamps.tick(member.nowNs()));
    server.ends(nextSteps().getFirst(), 0, "news");

    crashesTwiceAt(request());

    assertThat(search.followsManySkips()).isTrue();
  }

  /** A new process of the edge could order them a second time. */
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 0"})
  void theDatagramsOfASkippedEntryGoBackToTheirEdgeButNotInAReplay(long finished, int notes) {
    Request joined = member.logsJoined("c1", "c2");
    member.append(Ruling.skip(joined, joined.number()).encode());
    feed.registers.set(HostRegisters.FINISHED, finished);

    server.sends();

    assertThat(member.sent(Note.Split.class)).hasSize(notes);
  }
}
