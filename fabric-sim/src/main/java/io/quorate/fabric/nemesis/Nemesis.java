package io.quorate.fabric.nemesis;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.run.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Adds aimed faults to a scenario: it plays one tactic after another in a rehearsal of the run. */
public final class Nemesis {
  private enum Tactic {
    CHASE(3, stage -> new LeaderChase(stage).play()),
    DUEL(3, stage -> new Duel(stage).play()),
    LATE_WITHIN_A_TERM(1, stage -> new LateMessages(stage).playWithinATerm()),
    LATE_ACROSS_ELECTIONS(1, stage -> new LateMessages(stage).playAcrossElections()),
    LATE_FOR_A_CANDIDATE(1, stage -> new LateMessages(stage).playAgainstACandidate()),
    RESTART_IN_A_MAJORITY(1, stage -> new Restarts(stage).playAgainstAMajority()),
    RESTART_ANYWHERE(1, stage -> new Restarts(stage).playAnywhere());

    private final int weight;

    @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
    private final Consumer<StagedRun> play;

    Tactic(int weight, Consumer<StagedRun> play) {
      this.weight = weight;
      this.play = play;
    }
  }

  private static final List<Tactic> LOTS =
      Stream.of(Tactic.values())
          .flatMap(each -> Collections.nCopies(each.weight, each).stream())
          .toList();

  private Nemesis() {}

  /**
   * True if the fabric has a group to aim at, and no other traffic whose pace depends on the run's
   * length.
   */
  public static boolean canAimAt(Fabric fabric) {
    return fabric.hasPaxos() && !fabric.hasNetwork() && fabric.group().members().size() >= 3;
  }

  /**
   * The scenario with aimed faults. It ends after the last tactic or at the first violation, if its
   * duration allows. It depends on the scenario, its code and the coverage alone.
   *
   * @param tactics how many are played at most
   * @param coverage of earlier rehearsals; this one is added
   */
  public static Scenario aim(Scenario scenario, int tactics, Coverage coverage) {
    SeededRandom random = new SeededRandom(scenario.seed()).split("nemesis");
    StagedRun stage = new StagedRun(scenario, random, coverage);
    stage.measureTimeout(each -> each.step().decides());
    for (int played = 0; played < tactics && !stage.isOver(); played++) {
      settle(stage);
      LOTS.get(random.nextInt(LOTS.size())).play.accept(stage);
      stage.heal();
    }
    settle(stage);
    return stage.result();
  }

  /** Waits until the group decides again, with a new leader if it needs one. */
  private static void settle(StagedRun stage) {
    Predicate<Sighting> decides = each -> each.step().decides();
    if (stage.await(decides, stage.timeoutNs() / 4) == null) {
      stage.hurryUntil(stage.members(), decides.or(Sighting::wins));
    }
    stage.awaitTimes(1 + stage.random.nextInt(2 * stage.members().size()), decides);
  }
}
