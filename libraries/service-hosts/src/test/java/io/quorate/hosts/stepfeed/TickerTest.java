package io.quorate.hosts.stepfeed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.HostKeeper.Look;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MajorityClock;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.RestartMark;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.site.UrgentProposal;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the server of host 0 needs a tick, and when its member proposes one. */
final class TickerTest {

  private static final long NEVER = Long.MAX_VALUE;

  private final PlayedServer server = new PlayedServer();
  private final Bench member = server.member;
  private final StepFeed feed = server.feed;
  private final Ticker ticker = tickerOf(member, null);

  private static Ticker tickerOf(Bench member, @Nullable MajorityClock clock) {
    HostSetup.Deterministic sources =
        new HostSetup.Deterministic(
            member::nowNs,
            () -> new Step.Seed(5, 5),
            false,
            Revision.NEWEST,
            Revision.NEWEST,
            clock);
    return new Ticker(
        member.site, new UrgentProposal(member, member.site.patienceNs), sources, member.packets);
  }

  /** How many ticks are proposed in so many reply timeouts, for a timer that is due. */
  private int ticksIn(int patiences) {
    member.proposed.clear();
    long timerNs = member.nowNs();
    for (int turn = 0; turn < 10 * patiences; turn++) {
      var _ = ticker.pump(timerNs);
      member.waits(0.1);
    }
    return member.proposed.size();
  }

  // ---------------------------------------------------------------- the server's timers

  @Test
  void onlyAServerThatHasFinishedTheWholeLogAsksForATick() {
    server.timerNs = 2 * member.nowNs();
    assertThat(feed.tickNs()).isEqualTo(NEVER);
    server.sends();
    assertThat(feed.tickNs()).isEqualTo(NEVER);

    server.ends(1);

    assertThat(feed.tickNs()).isEqualTo(server.timerNs);
  }

  /** Loading a state may have set timers that the server's first report did not know. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theFirstTimerOfAnEmptyServerIsBelievedAndALoadedOneIsAsked(boolean isLoaded) {
    SavedStates.State state =
        isLoaded ? new SavedStates.State(member.packets.log.end(), 1) : new SavedStates.State(0, 0);
    server.isFed = false;
    server.timerNs = 2 * member.nowNs();
    feed.prepare(state, Look.NONE);
    server.ends(state.requests());

    feed.begin(state, Look.NONE);

    assertThat(feed.registers.get(HostRegisters.TIMER)).isEqualTo(isLoaded ? 0 : server.timerNs);
  }

  @ParameterizedTest
  @CsvSource({"idles, 1000", "is busy, 1", "sends, 1", "gets a request, 1"})
  void onlyTheTimersOfAnIdleServerMayBeLate(String what, long gapMillis) {
    server.timerNs = 0;
    server.sends();
    server.ends(1);
    var _ = feed.tickNs();
    member.waits(16_000.0 * Site.MS / member.site.patienceNs);
    if (what.equals("gets a request")) {
      member.logs("01 put");
    } else {
      member.append(Stamps.tick(member.nowNs()));
    }
    server.sends();

    server.signs = what.equals("is busy") ? StepReport.BUSY : 0;
    server.reports(StepReport.State.AT_REST, 2, 0, what.equals("sends") ? "news" : null);

    assertThat(feed.tickNs()).isEqualTo(member.nowNs() + gapMillis * Site.MS);
  }

  // ---------------------------------------------------------------- proposals

  @Test
  void withoutATimerNoTickIsProposed() {
    assertThat(ticker.pump(NEVER)).isEqualTo(NEVER);
    assertThat(member.proposed).isEmpty();
  }

  @Test
  void aTickIsRepeatedEverMoreRarelyUntilTheLogGetsAStep() {
    assertThat(ticksIn(1)).isEqualTo(3);
    assertThat(ticksIn(40)).isEqualTo(6);

    member.append(member.proposed.getLast());

    assertThat(ticksIn(1)).isEqualTo(3);
  }

  @Test
  void aMemberThatLacksPartOfTheLogProposesNoTick() {
    member.packets.reached(new LogEntry.Position(9, 0));

    assertThat(ticksIn(1)).isZero();
  }

  @Test
  void noTickIsProposedDuringARestart() {
    member.append(new RestartMark.Plan(1, 2, false, new Step.Seed(7, 7), Revision.NEWEST).encode());

    assertThat(ticksIn(1)).isZero();
  }

  @Test
  void theFirstTickWaitsForTheClocksOfAMajority() {
    Bench empty = new Bench("S1", "majority", false);
    MajorityClock clock = new MajorityClock(2);
    Ticker first = tickerOf(empty, clock);
    clock.heard(1, empty.nowNs(), empty.nowNs());
    assertThat(first.pump(NEVER)).isLessThan(NEVER);
    assertThat(empty.proposed).isEmpty();

    clock.heard(2, empty.nowNs(), empty.nowNs());
    var _ = first.pump(NEVER);

    assertThat(empty.proposed).hasSize(1);
  }

  @Test
  void laterTicksGoOnWithoutThoseClocksAndSoDoesTheTimeOfRequests() {
    MajorityClock clock = new MajorityClock(2);
    Ticker later = tickerOf(member, clock);
    var _ = later.pump(NEVER);
    member.waits(1);

    var _ = later.pump(0);

    assertThat(member.proposed).containsExactly(Stamps.tick(member.nowNs()));
    assertThat(clock.stampNs(NEVER, member.nowNs())).isEqualTo(member.nowNs());
  }
}
