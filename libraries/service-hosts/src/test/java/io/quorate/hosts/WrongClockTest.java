package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.step.Revision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One wrong clock does not move the servers' time, and a restart begins at the true time. */
final class WrongClockTest {

  private static final long SECOND_NS = 1_000 * Rack.MS;
  private static final long YEAR_NS = 365 * 86_400 * SECOND_NS;
  private static final List<String> MEMBERS = List.of("S1", "S2", "S3");

  private final Rack rack = Rack.stepped();
  private final Map<String, Long> aheadNs = new HashMap<>();

  WrongClockTest() {
    rack.aheadNs = name -> aheadNs.getOrDefault(name, 0L);
    rack.hasFiles = true;
  }

  private void assertServersAreAhead(long expectedNs) {
    rack.replies.clear();
    rack.send("add");
    rack.send("time");
    rack.runUntil(() -> rack.replies.size() == 2);
    assertThat(Long.parseLong(rack.replies.getLast()) - rack.wallNs())
        .isCloseTo(expectedNs, within(2 * SECOND_NS));
  }

  private LogStatus status(String member) {
    return Objects.requireNonNull(rack.node(member).hosts.logStatus());
  }

  private void restart(RestartOrder order) {
    rack.node("S1").act(each -> each.restartServers(order));
    rack.run(3_000);
  }

  private void startAll() {
    MEMBERS.forEach(each -> rack.node(each).start());
    rack.run(3_000);
  }

  private void runAYearAhead() {
    MEMBERS.forEach(each -> aheadNs.put(each, YEAR_NS));
    rack.started().run(1_000);
    assertServersAreAhead(YEAR_NS);
  }

  @ParameterizedTest
  @CsvSource({"S1,1", "S2,1", "S3,1", "S1,-1", "S2,-1"})
  void aMachineThatBootsWithAWrongClockIsIgnoredAndNamed(String wrong, int years) {
    aheadNs.put(wrong, years * YEAR_NS);
    rack.started().run(1_000);
    rack.send("every 100");
    rack.run(5_000);

    assertServersAreAhead(0);
    assertThat(status(wrong).wrongClock())
        .contains(wrong, "365 days", years > 0 ? "ahead" : "behind");
    restart(RestartOrder.NOW);
    assertServersAreAhead(0);
  }

  @Test
  void aClockThatJumpsIsIgnoredAtOnce() {
    rack.started().run(1_500);
    aheadNs.put("S1", YEAR_NS);

    assertServersAreAhead(0);
    assertThat(status("S2").wrongClock()).isEmpty();
  }

  @Test
  void ofTwoClocksTheEarlierOneCounts() {
    rack.started().run(1_000);
    rack.node("S3").isOff = true;
    aheadNs.put("S1", YEAR_NS);
    rack.node("S1").start();
    rack.run(3_000);

    assertServersAreAhead(0);
    assertThat(status("S1").wrongClock()).contains("differ by 365 days");
  }

  @Test
  void amongMembersThatTellNoTimeTheLogKeepsItsPace() {
    rack.started().run(1_000);
    rack.losesNote = Note.Reading.class::isInstance;
    aheadNs.put("S1", YEAR_NS);
    rack.node("S1").start();
    rack.run(20_000);

    assertServersAreAhead(0);
  }

  @Test
  void aRestartSetsTheTimeBackAlsoForALaterReplay() {
    runAYearAhead();
    aheadNs.clear();
    rack.run(2_000);
    assertThat(status("S2").wrongClock()).contains("365 days ahead", "live restart");

    restart(RestartOrder.NOW);

    assertServersAreAhead(0);
    assertThat(status("S2").wrongClock()).isEmpty();
    rack.server("h2").restart();
    rack.node("S2").start();
    rack.run(5_000);
    rack.assertAllInStep();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aRestartForTheNextStartTakesTheTimeAndTheRevisionOfThatStart(int years) {
    runAYearAhead();
    restart(RestartOrder.AT_NEXT_START);
    MEMBERS.forEach(each -> aheadNs.put(each, years * YEAR_NS));
    rack.chosenRevision = Revision.SECOND;

    startAll();

    assertServersAreAhead(years * YEAR_NS);
    rack.run(100);
    rack.assertAllInStep();
    assertThat(rack.server("h3").revisions).containsExactly(Revision.SECOND, Revision.NEWEST);
    assertThat(rack.server("h3").startNs - rack.wallNs())
        .isCloseTo(years * YEAR_NS, within(5 * SECOND_NS));
  }
}
