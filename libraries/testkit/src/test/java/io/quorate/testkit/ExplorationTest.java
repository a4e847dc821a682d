package io.quorate.testkit;

import static io.quorate.testkit.Exploration.ANY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.cause.Cause;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.view.RunPage;
import io.quorate.fixture.Timelines;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import io.quorate.testkit.example.Raft;
import io.quorate.testkit.example.TwoPhaseCommit;
import io.quorate.testkit.example.TwoPhaseCommit.Phase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExplorationTest {

  @TempDir private Path runs = Path.of("");

  private Exploration<TwoPhaseCommit> commit(int resourceManagers, int votesMissed) {
    return Exploration.of(() -> new TwoPhaseCommit(votesMissed))
        .members(1 + resourceManagers)
        .values(0)
        .timeouts(ANY)
        .duplicates(ANY)
        .reorderings(ANY)
        .invariant(
            "consistent",
            TwoPhaseCommit::phase,
            phases -> !phases.containsAll(List.of(Phase.COMMITTED, Phase.ABORTED)))
        .keptIn(runs);
  }

  /** The counts are those that Stateright's example asserts. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"3, 288", "5, 8832"})
  void twoPhaseCommitHasThePublishedNumberOfStates(int resourceManagers, long states) {
    assertThat(commit(resourceManagers, 0).withoutReductions().check()).isEqualTo(states);
    assertThat(commit(resourceManagers, 0).check()).isLessThan(states);
  }

  /** Two prepare, the manager hears both and commits, and the third aborts. */
  @Test
  void aViolationIsAShortestRunThatViewAndExplainTake() {
    assertThatThrownBy(commit(3, 1)::check)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("6 steps after the start; none is shorter")
        .hasMessageContaining("S1 receives Prepared from")
        .hasMessageContaining(
            "Broken rule: consistent: it does not hold for the members [COMMITTED");

    Path run =
        runs.resolve("ExplorationTest.aViolationIsAShortestRunThatViewAndExplainTake-explored");
    SavedRun opened = SavedRun.open(run);
    RunPage.write(
        opened, Cause.of(opened), runs.resolve("view.html"), RunPage.ANYWHERE, RunPage.EVENTS_MAX);
    assertThat(runs.resolve("view.html")).isNotEmptyFile();
    assertThat(Timelines.text(run)).contains("VIOLATION consistent");
  }

  @Tag("slow")
  @Test
  void aRaftThatElectsAnyLogBreaksAgreement() {
    Exploration.of(() -> new Raft(Raft.UP_TO_DATE)).keptIn(runs).check();

    assertThatThrownBy(Exploration.of(() -> new Raft((_, _) -> 0)).keptIn(runs)::check)
        .hasMessageContaining("Broken rule: agreement");
  }

  /** Fails unless it receives 1, 2 and so on. */
  private static class Counting implements OrderingProtocol {
    private int last;

    @Override
    public void start(ProtocolNode node, List<byte[]> saved) {}

    @Override
    public void receive(int from, byte[] frame) {
      if (frame[0] != ++last) {
        throw new IllegalStateException("got " + frame[0] + " in place of " + last);
      }
    }
  }

  private static final class SendsBeforeItSaves extends Counting {
    private ProtocolNode node;
    private boolean hasSent;

    @Override
    public void start(ProtocolNode started, List<byte[]> saved) {
      node = started;
      hasSent = !saved.isEmpty();
    }

    @Override
    public void receive(int from, byte[] frame) {
      if (from != ProtocolNode.CLIENT) {
        super.receive(from, frame);
      } else if (node.id() == 1 && !hasSent) {
        hasSent = true;
        node.send(2, new byte[] {1});
        node.save(new byte[0]);
      }
    }
  }

  private static final class SendsTwo extends Counting {
    @Override
    public void start(ProtocolNode node, List<byte[]> saved) {
      if (node.id() == 1) {
        node.send(2, new byte[] {1});
        node.send(2, new byte[] {2});
      }
    }
  }

  private Exploration<SendsTwo> sendsTwo() {
    return Exploration.of(SendsTwo::new).members(2).values(0).keptIn(runs);
  }

  @Test
  void eachFaultHappensOnlyIfTheScopeHasIt() {
    assertThat(sendsTwo().withoutReductions().check()).isEqualTo(3);
    assertThatThrownBy(sendsTwo().losses(1)::check)
        .hasMessageContainingAll("got 2 in place of 1", "2 steps");
    assertThatThrownBy(sendsTwo().reorderings(1)::check)
        .hasMessageContainingAll("got 2 in place of 1", "1 step ");
    assertThatThrownBy(sendsTwo().duplicates(1)::check)
        .hasMessageContainingAll("got 1 in place of 2", "2 steps");
    assertThatThrownBy(sendsTwo().crashes(1)::check).hasMessageContaining("restarts");
  }

  @Test
  void aCrashFallsBetweenASendAndASave() {
    Exploration<SendsBeforeItSaves> twice =
        Exploration.of(SendsBeforeItSaves::new).members(2).keptIn(runs);
    twice.check();

    assertThatThrownBy(twice.crashes(1)::check)
        .hasMessageContainingAll("got 1 in place of 2", "S1 crashes");
  }

  @Test
  void aSearchThatRunsOutOfTimeFailsAndSaysHowFarItCame() {
    assertThatThrownBy(commit(5, 0).within(Duration.ZERO)::check)
        .hasMessageContainingAll("incomplete", "out of time; no violation in any run of up to");
  }

  @Test
  void stateThatCannotBeReadIsRefused() {
    class Gambler extends Counting {
      @SuppressWarnings("UnusedVariable") // Reflection finds it.
      private final Random random = new Random(1);
    }

    assertThatThrownBy(Exploration.of(Gambler::new)::check)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("cannot compare states that hold a java.util.Random");
  }

  @Test
  void aViolationThatDependsOnOtherInstancesIsNotReportedAsOne() {
    int[] calls = {0};
    class FailsOnce extends Counting {
      private final transient int[] shared = calls;

      @Override
      public void receive(int from, byte[] frame) {
        if (shared[0]++ == 0) {
          throw new IllegalStateException("first");
        }
      }
    }

    assertThatThrownBy(Exploration.of(FailsOnce::new).keptIn(runs)::check)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("a violation did not repeat");
  }
}
