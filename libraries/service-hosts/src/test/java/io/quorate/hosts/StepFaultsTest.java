package io.quorate.hosts;

import static io.quorate.hosts.supervision.HostStatus.State.CATCHING_UP;
import static io.quorate.hosts.supervision.HostStatus.State.KEPT_OUT;
import static io.quorate.hosts.supervision.HostStatus.State.SILENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.supervision.HostStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How servers under the log's clock come through faults. */
final class StepFaultsTest {

  private static final List<String> HOSTS = List.of("h1", "h2", "h3");

  private final Rack rack = Rack.stepped();

  private void add(int requests) {
    for (int left = requests; left > 0; left--) {
      rack.send("add");
      rack.run(1);
    }
    rack.run(10);
  }

  @Test
  void newServersAnswerOnlyOnceTheirFilesWouldOutlastAPowerCut() {
    assertThat(rack.started().ask("add")).hasSize(1);
    rack.keeperFailure = "the disk is full";
    HOSTS.forEach(each -> rack.server(each).restart());
    rack.run(3_000);

    assertThat(rack.ask("add")).isEmpty();
    assertThat(rack.server("h1").clockwork.count).isEqualTo(2);

    rack.keeperFailure = "";
    rack.run(3_000);
    assertThat(rack.replies).singleElement().asString().startsWith("2 ");
  }

  @Test
  void aSwitchThatRestartsBeforeItsNextLookRemembersAFailedProof() {
    Rack slow = Rack.stepped().started();
    Server h1 = slow.server("h1");
    slow.ask("add");
    slow.lookDelayNs = 20 * Rack.MS;
    h1.onStart = server -> server.count = 100;
    h1.restart();
    for (int ms = 0; ms < 5_000 && h1.clockwork.count == 100; ms++) {
      slow.run(1);
    }
    slow.run(1);

    slow.node("S1").start();
    slow.run(15_000);

    assertThat(slow.status("h1").state()).isEqualTo(HostStatus.State.KEPT_OUT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void neitherAStepThatFailsItsProofNorOneBehindItVotes(boolean fails) {
    Server h1 = rack.started().server("h1");
    rack.ask("add");
    List<Note.Vote> votes = new ArrayList<>();
    rack.losesNote =
        note -> {
          if (note instanceof Note.Vote vote && vote.voters().getFirst().host() == 0) {
            votes.add(vote);
          }
          return false;
        };
    h1.onStart = server -> server.count = fails ? 100 : 0;
    h1.delayNs = 5 * Rack.MS;
    h1.restart();
    rack.runUntil(() -> rack.status("h1").state() == CATCHING_UP && h1.steps.nowNs() != 0);
    h1.stall(true);
    add(1);
    rack.run(50);
    rack.lookDelayNs = 200 * Rack.MS;

    h1.stall(false);
    rack.run(100);

    assertThat(h1.clockwork.count % 100).as("the requests that the server has run").isEqualTo(2);
    assertThat(votes).hasSize(fails ? 0 : 1);
  }

  @Test
  void aReplayWhoseRepliesAreLostProvesNothing() {
    Server h1 = rack.started().server("h1");
    add(5);
    rack.ask("time");
    h1.onStart = server -> server.count = 100;
    h1.stepNs = Rack.MS;
    h1.restart();
    rack.runUntil(() -> h1.clockwork.count != 100 || h1.steps.nowNs() != 0);
    h1.stall(true);
    rack.run(1_000);
    rack.node("S1").isOff = true;
    h1.stall(false);
    rack.run(50);

    rack.node("S1").start();
    rack.run(15_000);

    assertThat(rack.status("h1").state()).isEqualTo(HostStatus.State.KEPT_OUT);
  }

  @Tag("long")
  @Test
  void aRestartedServerGetsAnHourOfLogInSeconds() {
    rack.started().send("every 1000");
    for (int minute = 0; minute < 60; minute++) {
      add(100);
      rack.run(60_000);
    }

    rack.server("h2").restart();
    rack.run(2_000);

    rack.assertAllInStep();
    assertThat(rack.server("h2").starts).isEqualTo(2);
    assertThat(rack.events).map(HostEvent::kind).containsExactly(Kind.RESTARTED, Kind.BACK);
    assertThat(rack.replies).hasSize(6_000);
  }

  @Test
  void noNewServerRunsARequestEvenIfAllRestartAtOnce() {
    rack.started();
    add(5);
    HOSTS.forEach(host -> rack.server(host).restart());

    assertThat(rack.ask("add")).allMatch(reply -> reply.startsWith("6 "));
    rack.run(1_000);
    assertThat(rack.ask("add")).singleElement().asString().startsWith("7 ");
  }

  @Test
  void lostAndDoubledStepsAndReportsRestartNoServer() {
    Random random = new Random(1);
    rack.started().send(5_000, "watch");
    for (String host : HOSTS) {
      rack.server(host).loses = _ -> random.nextInt(20) == 0;
      rack.server(host).doubles = () -> random.nextInt(10) == 0;
    }

    add(1_000);
    rack.run(3_000);

    rack.assertAllInStep();
    assertThat(rack.events).isEmpty();
    assertThat(rack.count(Count.LOST_REPORT)).isPositive();
    assertThat(rack.replies).doesNotHaveDuplicates().hasSizeGreaterThan(1_950);
    assertThat(rack.server("h1").clockwork.count).isEqualTo(1_000);
  }

  @Test
  void aSwitchThatIsKilledAtAnyWriteGoesOnWithTheSameServer() {
    for (int write = 1; write < 16; write++) {
      Rack each = Rack.stepped().started();
      each.send("ring 300");
      each.node("S2").killedAtWrite = write;
      for (int left = 8; left > 0; left--) {
        each.send("add");
      }
      each.run(1_000);

      each.assertAllInStep();
      assertThat(each.events).isEmpty();
      assertThat(each.replies).hasSize(9).doesNotHaveDuplicates();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void noMixOfFaultsMakesAHostDifferOrAClientHearTwice(long seed) {
    Random random = new Random(seed);
    rack.logBytes = 1 << 16;
    rack.canSave = true;
    rack.noteCopies = () -> random.nextInt(20) == 0 ? random.nextInt(3) : 1;
    rack.noteDelayNs = () -> random.nextLong(Rack.MS);
    rack.started();

    for (int round = 0; round < 40; round++) {
      Server server = rack.server(HOSTS.get(random.nextInt(3)));
      Rack.Node node = rack.node("S" + (1 + random.nextInt(3)));
      switch (random.nextInt(5)) {
        case 0 -> server.restart();
        case 1 -> node.killedAtWrite = 1 + random.nextInt(20);
        case 2 -> node.isOff = true;
        case 3 -> server.stall(true);
        default -> server.loses = _ -> random.nextInt(4) == 0;
      }
      add(random.nextInt(80));
      rack.run(random.nextInt(700));
      server.stall(false);
      server.loses = _ -> false;
      node.killedAtWrite = 0;
      node.start();
    }
    rack.run(10_000);

    rack.assertAllInStep();
    assertThat(rack.events)
        .map(HostEvent::kind)
        .doesNotContain(Kind.CONTRADICTED, Kind.UNPROVEN, Kind.SPLIT, Kind.KEPT_OUT);
    assertThat(rack.replies)
        .map(each -> each.split(" ", -1)[0])
        .doesNotHaveDuplicates()
        .isNotEmpty();
  }

  @Test
  void aTimerOutlastsARestartOfAllSwitches() {
    rack.started().ask("ring 1000");
    List.of("W", "S1", "S2", "S3").forEach(name -> rack.node(name).start());

    rack.run(1_000);

    assertThat(rack.replies).containsExactly("ring");
  }

  @Test
  void aServerIsStartedAtTheStepAndTimeOfItsStateBeforeItIsLoaded() {
    rack.logBytes = 1 << 16;
    rack.canSave = true;
    rack.started();
    add(1_000);
    rack.node("S3").isOff = true;
    add(1_000);

    rack.server("h3").restart();
    rack.node("S3").start();
    rack.run(3_000);

    rack.assertAllInStep();
    assertThat(rack.server("h3").loads).isEqualTo(1);
    assertThat(rack.server("h3").received).isLessThan(1_700);
  }

  @Test
  void aHostThatIsFedAgainFailsByADatagramWhereNoneWas() {
    rack.started().send(5_000, "watch");
    rack.ask("nothing");
    rack.server("h1").onStart = program -> program.stray = "stray";
    rack.server("h1").signs = StepReport.HOST_COUNTERS;

    rack.server("h1").restart();
    rack.run(10_000);

    assertThat(rack.status("h1").state()).isEqualTo(KEPT_OUT);
    assertThat(rack.events(Kind.UNPROVEN).getFirst())
        .contains("'nothing' otherwise than before", "its host's own counters");
    assertThat(rack.events(Kind.KEPT_OUT).getFirst())
        .contains("try `quorate qualify --deterministic`")
        .containsOnlyOnce("--deterministic");
    assertThat(rack.replies).isEmpty();

    rack.node("S1").act(hosts -> hosts.trust("h1"));
    add(1);
    rack.assertAllInStep();
  }

  @Test
  void aServerThatDoesNotComeToRestIsNamedAndComesBackByItself() {
    rack.started().server("h3").stall(true);
    add(200);
    rack.run(1_000);

    assertThat(rack.status("h3").state()).isEqualTo(SILENT);
    assertThat(rack.status("h3").reason()).contains("does not come to rest", "'add'");
    assertThat(rack.replies).hasSize(200);

    rack.server("h3").stall(false);
    rack.run(1_000);
    rack.assertAllInStep();
    assertThat(rack.server("h3").starts).isEqualTo(1);
  }

  @Test
  void aSlowStartIsWaitedForAndNamedIfItLasts() {
    rack.server("h3").stall(true);
    rack.started().run(3_000);
    assertThat(rack.status("h3").state()).isEqualTo(CATCHING_UP);
    assertThat(rack.events).isEmpty();

    rack.run(60_000);
    assertThat(rack.status("h3").reason()).contains("does not come to rest");

    rack.server("h3").stall(false);
    rack.run(1_000);
    rack.assertAllInStep();
  }

  @Test
  void aServerOfAnotherFabricIsReplaced() {
    Step start = Step.without(Step.Kind.START, 0, 0, 1, new Step.Seed(-1, -1));
    assertThat(rack.server("h2").steps.take(start)).hasSize(1);

    rack.started().run(1_000);

    assertThat(rack.events(Kind.MISSED)).containsExactly("h2 has a server that was started before");
    rack.assertAllInStep();
  }
}
