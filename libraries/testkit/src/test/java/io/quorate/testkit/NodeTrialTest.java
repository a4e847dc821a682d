package io.quorate.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.base.file.BadFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.campaign.NodeScenarios;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.PlayedFaults;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fixture.Timelines;
import io.quorate.node.FrozenQueryMachine;
import io.quorate.node.Stamp;
import io.quorate.node.StampedStateMachine;
import io.quorate.node.StreamingStateMachine;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.machine.PiecewiseStateMachine;
import io.quorate.paxos.machine.SnapshotReader;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.sim.shrink.Shrinker;
import io.quorate.sim.shrink.Shrunk;
import io.quorate.spi.Step;
import io.quorate.testkit.example.Stock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A trial of nodes passes correct machines, and finds each kind of mistake in a wrong one. */
class NodeTrialTest {

  @TempDir Path runs;

  private NodeTrial trial(Supplier<? extends StateMachine> copies) {
    return NodeTrial.of(copies)
        .commands(random -> Integer.toString(1 + random.nextInt(9)))
        .questions(_ -> "count")
        .runs(10)
        .longestRun(Duration.ofSeconds(1))
        .shrinking(Duration.ZERO)
        .keptIn(runs);
  }

  private static AssertionError failure(NodeTrial trial) {
    AssertionError error = catchThrowableOfType(AssertionError.class, trial::check);
    assertThat(error).as("the trial's failure").isNotNull();
    return error;
  }

  private Path faults(String lines) throws IOException {
    return Files.writeString(runs.resolve("faults.yaml"), "faults:\n" + lines);
  }

  /** Streams the stock from a copy, or wrongly from the live state. */
  private static final class StreamedStock extends Stock implements StreamingStateMachine {
    private final boolean freezes;

    StreamedStock(boolean freezes) {
      this.freezes = freezes;
    }

    @Override
    public View freeze() {
      byte[] frozen = snapshot();
      return out -> out.write(freezes ? frozen : snapshot());
    }

    @Override
    public void restore(InputStream in) throws IOException {
      restore(in.readAllBytes());
    }
  }

  /**
   * Adds the logged time to each command, and answers from a copy or wrongly from the live state.
   */
  private static final class TimedStock extends Stock
      implements StampedStateMachine, FrozenQueryMachine {
    private final boolean freezes;
    private final AtomicLong latestMs;

    TimedStock(boolean freezes, AtomicLong latestMs) {
      this.freezes = freezes;
      this.latestMs = latestMs;
    }

    @Override
    public byte[] apply(byte[] command, Stamp stamp) {
      latestMs.accumulateAndGet(stamp.timeMs(), Math::max);
      super.apply(command);
      super.apply(Long.toString(stamp.timeMs()).getBytes(UTF_8));
      return query(command);
    }

    @Override
    public byte[] apply(byte[] command) {
      return StampedStateMachine.super.apply(command);
    }

    @Override
    public Optional<Supplier<byte[]>> freezeQuery(byte[] question) {
      byte[] frozen = query(question);
      return Optional.of(() -> freezes ? frozen : query(question));
    }
  }

  @Tag("slow")
  @Test
  void aMachineGetsStampsAndFrozenQueries() {
    AtomicLong latestMs = new AtomicLong();

    assertThat(trial(() -> new TimedStock(true, latestMs)).check().runs()).isEqualTo(10);
    assertThat(latestMs).hasValueGreaterThan(100);
  }

  @Test
  void aViewThatIsNotFrozenIsFound() {
    assertThat(failure(trial(() -> new TimedStock(false, new AtomicLong()))))
        .hasMessageContainingAll("answered \"count\"", "a single copy");
  }

  /** Saves the state as it is when the piece is asked for, not as it was at {@code save}. */
  private static final class LatePieces extends Stock implements PiecewiseStateMachine {
    @Override
    public Saving save() {
      return out -> {
        out.writeBytes(snapshot());
        return false;
      };
    }

    @Override
    public Loading load() {
      return new Loading() {
        private byte[] saved = new byte[0];

        @Override
        public boolean load(SnapshotReader in) {
          saved = in.readBytes();
          return false;
        }

        @Override
        public void become() {
          restore(saved);
        }
      };
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void aCorrectMachinePassesAndIsRestoredInEveryRun(int nodes) {
    NodeTrialReport report = trial(Stock::new).nodes(nodes).runs(4).check();

    assertThat(report.runs()).isEqualTo(4);
    assertThat(report.faults()).isPositive();
    assertThat(report.answered()).isGreaterThan(4L * nodes);
    assertThat(report.restores()).isGreaterThanOrEqualTo(4);
  }

  @Tag("slow")
  @Test
  void piecewiseAndStreamingMachinesPass() {
    trial(() -> new StreamedStock(true)).runs(3).check();
    trial(KeyValueMachine::new)
        .commands(random -> "put k" + random.nextInt(5) + " v" + random.nextInt(99))
        .questions(random -> "get k" + random.nextInt(5))
        .runs(3)
        .check();
  }

  @Tag("slow")
  @Test
  void aViewOrPieceThatFollowsLaterCommandsIsFound() {
    assertThat(failure(trial(() -> new StreamedStock(false)).named("view")))
        .hasMessageContaining("restored the snapshot");
    assertThat(failure(trial(LatePieces::new))).hasMessageContaining("restored the snapshot");
  }

  @Tag("long")
  @Test
  void aSnapshotThatLosesStateIsFoundShrunkSavedAndRepeated() {
    class Forgetful extends Stock {
      @Override
      public byte[] snapshot() {
        return new byte[Long.BYTES];
      }
    }
    String name = "NodeTrialTest.aSnapshotThatLosesStateIsFoundShrunkSavedAndRepeated";
    AssertionError error =
        failure(trial(Forgetful::new).named(name).seed(7).shrinking(Duration.ofHours(1)));

    assertThat(error)
        .hasMessageStartingWith(name + " on nodes failed with seed 7:")
        .hasMessageContaining("does a snapshot hold the whole state")
        .hasMessageContaining("-Dquorate.seed=7")
        .hasMessageContainingAll("Shrunk to no fault, ", "by 1 client")
        .hasMessageNotContaining("ran out of time");
    assertThat(
            failure(trial(Forgetful::new).named("hurried").seed(7).shrinking(Duration.ofNanos(1))))
        .hasMessageContaining("Shrinking ran out of time");
    assertThat(Timelines.text(runs.resolve(name + "-7-shrunk"))).contains("restored the snapshot");
    assertThat(runs.resolve(name + "-7-shrunk/timeline.txt"))
        .content()
        .contains("restored the snapshot");
    assertThat(runs.resolve(name + "-7/history.edn")).content().contains("propose ");
    assertThat(runs.resolve(name + "-7/summary.txt"))
        .content()
        .contains("restored copies are equal");
    assertThat(failure(trial(Forgetful::new).named(name).seed(99)))
        .hasMessageStartingWith(name + " still fails as in " + runs.resolve(name + "-7-shrunk"));
    trial(Stock::new).named(name).runs(1).check();
    System.setProperty(Trial.SEED_PROPERTY, "7");
    try {
      // What follows is the story, which a shrunk failure tells of the smaller run.
      String end = "it is saved in " + runs.resolve(name + "-7") + ".\n";
      String alone = String.valueOf(failure(trial(Forgetful::new).named(name)).getMessage());
      assertThat(alone).contains(end);
      assertThat(error).hasMessageStartingWith(alone.substring(0, alone.indexOf(end)) + end);
    } finally {
      System.clearProperty(Trial.SEED_PROPERTY);
    }
  }

  @Tag("slow")
  @Test
  void stateThatNeitherSnapshotNorDigestCoversIsFoundByTheReplies() {
    class Numbering extends Stock {
      private int orders;

      @Override
      public byte[] apply(byte[] command) {
        super.apply(command);
        return Integer.toString(++orders).getBytes(UTF_8);
      }
    }
    assertThat(failure(trial(Numbering::new).withoutFaults().runs(1)))
        .hasMessageStartingWith(
            "NodeTrialTest.stateThatNeitherSnapshotNorDigestCoversIsFoundByTheReplies on nodes failed")
        .hasMessageContainingAll("but a single copy with", "does a snapshot hold the whole state");
  }

  @Tag("slow")
  @Test
  void aRestoreThatKeepsOldStateIsFoundWhenAMemberLags() {
    class Merging extends Stock {
      @Override
      public void restore(byte[] snapshot) {
        apply(Long.toString(ByteBuffer.wrap(snapshot).getLong()).getBytes(UTF_8));
      }
    }

    assertThat(failure(trial(Merging::new))).hasMessageContaining("over an older state");
  }

  @Test
  void anApplyThatIsNotDeterministicIsFound() {
    AtomicInteger shared = new AtomicInteger();
    class Erratic extends Stock {
      @Override
      public byte[] apply(byte[] command) {
        return super.apply(Integer.toString(shared.incrementAndGet()).getBytes(UTF_8));
      }
    }
    assertThat(failure(trial(Erratic::new)))
        .hasMessageContainingAll(
            "differs from a single copy's after command 1,", "state that copies share");
  }

  @Test
  void aQueryThatChangesTheStateIsFound() {
    class Counting extends Stock {
      @Override
      public byte[] query(byte[] question) {
        return apply("1".getBytes(UTF_8));
      }
    }
    assertThat(failure(trial(Counting::new)))
        .hasMessageContaining("query(\"count\"), which must change nothing");
  }

  @Tag("slow")
  @Test
  void anExceptionIsTheFailuresCause() {
    assertThat(failure(trial(Stock::new).commands(_ -> "many")))
        .hasMessageContaining("apply(\"many\") at S")
        .hasCauseInstanceOf(NumberFormatException.class);
    class WithoutSnapshots extends Stock {
      @Override
      public byte[] snapshot() {
        throw new UnsupportedOperationException();
      }
    }
    assertThat(failure(trial(WithoutSnapshots::new).named("snapshots")))
        .hasCauseInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void soIsACheckedExceptionThatIsNotDeclared() {
    class Undeclared extends Stock {
      @Override
      public byte[] apply(byte[] command) {
        return undeclared(new IOException());
      }

      @SuppressWarnings("unchecked")
      private static <T extends Throwable> byte[] undeclared(Throwable thrown) throws T {
        throw (T) thrown;
      }
    }
    assertThat(failure(trial(Undeclared::new))).hasCauseInstanceOf(IOException.class);
  }

  @Tag("slow")
  @Test
  void aMachineThatContradictsItsModelIsNotLinearizable() {
    NodeTrial trial =
        trial(Stock::new)
            .model(
                0,
                (count, request) ->
                    new Step<>(count + 1, request.equals("count") ? count.toString() : "ok"));

    assertThat(failure(trial)).hasMessageContainingAll("read count", "the right answer is");
  }

  @Tag("long")
  @Test
  void binaryRequestsReachTheModelInHexadecimal() {
    NodeTrial trial =
        trial(Stock::new).binaryCommands(_ -> new byte[] {'7'}).runs(1).withoutFaults();

    trial.check();
    trial
        .model(0, (state, request) -> new Step<>(state, request.equals("37") ? "6f6b" : null))
        .check();
    assertThat(failure(trial.model(0, (state, _) -> new Step<>(state, "ok"))))
        .hasMessageContaining("the right answer is \"ok\"");
  }

  @Test
  void aWorkloadThatIsNotDeterministicIsFound() {
    AtomicInteger shared = new AtomicInteger();

    assertThat(failure(trial(Stock::new).commands(_ -> "" + shared.incrementAndGet())))
        .hasMessageContainingAll("Seed 1 does not repeat", "propose 1\"");
  }

  @Test
  @Tag("long")
  void aGroupThatStaysDownFailsAndOnlyTheFaultsThatCauseItRemain() throws IOException {
    Path lost =
        faults(
            """
            - {at: 1ms, slow-disk: {on: S3, times: 2}}
            - {at: 3ms, disk-lost: S1}
            - {at: 3ms, reboot: S3}
            - {at: 3ms, disk-lost: S2}
            """);
    NodeTrial trial =
        trial(Stock::new).faults(lost).named("down").longestRun(Duration.ofMillis(50));
    assertThat(failure(trial))
        .hasMessageContainingAll("after healing, within ", "has lost its disk");

    // Each failing run waits for the liveness bound, so the search gets few of them.
    OwnMachine stock =
        new OwnMachine(Stock::new, _ -> new byte[] {'1'}, null, null, false, _ -> {});
    Scenario saved = RunDirectory.read(runs.resolve("down-1"), stock, same -> same).scenario();
    Budget unlimited = Budget.unlimitedTime();
    RunResult result = Run.execute(saved, Outputs.NONE, Progress.NONE, unlimited);
    Shrunk shrunk =
        Shrinker.shrink(saved, result, Shrinker.simulator(saved, result, unlimited), 70, unlimited);
    assertThat(shrunk.scenario().faults().faults())
        .map(TimedFault::fault)
        .containsExactly(new Fault.DiskLost("S1"), new Fault.DiskLost("S2"));
  }

  @Test
  @Tag("slow")
  void aFaultHitsTheNodeThatLeadsAndTheSavedRunRepeatsThat() throws IOException {
    Path file =
        faults(
            """
            - {at: 1ms, hand-over: {to: S3}}
            - {at: 300ms, crash: leader, for: 600ms}
            - {at: 300ms, reboot: leader}
            """);
    OwnMachine stock =
        new OwnMachine(Stock::new, _ -> new byte[] {'1'}, null, null, false, _ -> {});
    Scenario scenario = new NodeScenarios(stock, 3, 100_000_000).following(file).apply(1);
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());
    FaultSchedule played = PlayedFaults.of(scenario.faults(), result.moments()).schedule();
    assertThat(played.faults().get(1).fault()).isEqualTo(new Fault.Crash("S3"));
    assertThat(played.faults().get(2).fault().target()).isIn("S1", "S2");
    assertThat(
            Run.execute(scenario.with(played), Outputs.NONE, Progress.NONE, Budget.unlimitedTime())
                .digest())
        .isEqualTo(result.digest());
  }

  @Test
  void aTrialWithoutAFaultIsInconclusive() throws IOException {
    Path never = faults("- {at: when slot 999999 is decided, crash: S1}");

    assertThat(failure(trial(Stock::new).faults(never).runs(1).longestRun(Duration.ofMillis(50))))
        .hasMessageContaining("is inconclusive: no fault was injected");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"fail-over", "leader-dies", "power-cut", "replace-a-switch"})
  void shippedFaultFilesApply(String name) throws IOException {
    Path file = Path.of(System.getProperty("quorate.root", ".."), "faults", name + ".yaml");
    long faults = Files.readAllLines(file).stream().filter(line -> line.contains("at: ")).count();

    assertThat(trial(Stock::new).faults(file).runs(1).check().faults()).isEqualTo(faults);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "clock-jump: {on: S1, back: 5 ticks}",
        "crash: WAN0",
        "reconfigure: {acceptors: [S1, S2, S3], phase2: 1}"
      })
  void aFaultThatNodesCannotHaveIsRefused(String fault) throws IOException {
    NodeTrial trial = trial(Stock::new).faults(faults("- {at: 1ms, " + fault + "}"));

    assertThatThrownBy(trial::check)
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("does not apply to nodes");
  }

  @Test
  void aDirectoryOfTheFormatWithoutAScenarioIsReplaced() throws IOException {
    Path old = Files.createDirectories(runs.resolve("old-1"));
    Files.writeString(old.resolve("timeline.txt"), "0us healed\n");
    assertThat(failure(trial(Stock::new).named("old").commands(_ -> "many")))
        .hasMessageContaining("failed with seed 1");
    assertThat(old.resolve("scenario.yaml")).exists();
  }

  @Test
  void commandsAreRequired() {
    assertThatThrownBy(NodeTrial.of(Stock::new)::check).hasMessageContaining("needs commands");
  }
}
