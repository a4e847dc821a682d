package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Rehearsal;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.scenario.Spared;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.sim.swarm.DrawnServers;
import io.quorate.sim.swarm.HostFaults;
import io.quorate.spi.Feature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Adds aimed faults to a scenario: it plays one tactic after another in a rehearsal of the run. */
public final class Nemesis {
  private final StagedRun stage;
  private final SeededRandom random;

  /** Each tactic, as often as it is to be drawn. */
  private final List<Runnable> lots = new ArrayList<>();

  private Nemesis(StagedRun stage) {
    this.stage = stage;
    this.random = stage.random;
  }

  /**
   * True if the fabric has a group to aim at, and no ordinary hosts, whose probes depend on the
   * run's length.
   */
  public static boolean canAimAt(Fabric fabric) {
    return fabric.hasPaxos() && !fabric.hasNetwork() && fabric.group().acceptors().size() >= 3;
  }

  /**
   * The scenario with aimed faults. It ends after the last tactic or at the first violation, if its
   * duration allows. It depends on the scenario, its code and the coverage alone.
   *
   * @param tactics how many are played at most
   * @param coverage of earlier rehearsals; this one is added
   */
  public static Scenario aim(Scenario scenario, int tactics, Coverage coverage) {
    Rehearsal rehearsal = rehearse(scenario, tactics, coverage);
    rehearsal.drop();
    return rehearsal.result();
  }

  /** As {@link #aim}, but gives the rehearsal, which can go on as the run. */
  public static Rehearsal rehearse(Scenario scenario, int tactics, Coverage coverage) {
    SeededRandom random = new SeededRandom(scenario.seed()).split("nemesis");
    StagedRun stage = new StagedRun(withHostFaults(scenario), random, coverage);
    Nemesis nemesis = new Nemesis(stage);
    if (scenario.fabric().ownProtocol() == null) {
      nemesis.playAgainstPaxos(tactics);
    } else {
      nemesis.playAgainstAProtocol(tactics);
    }
    return stage.rehearsal;
  }

  /** Hosts get their habits, and fail at random times while the tactics are played. */
  private static Scenario withHostFaults(Scenario scenario) {
    if (Spared.HOSTS_OF_A_USERS_PROTOCOL.when(scenario.fabric().ownProtocol() != null)
        || tacticsEndNs(scenario) == 0) {
      return scenario;
    }
    SeededRandom random = new SeededRandom(scenario.seed()).split("hosts");
    List<TimedFault> faults = new ArrayList<>(scenario.faults().faults());
    faults.addAll(
        new HostFaults(scenario.fabric(), random, 0, tacticsEndNs(scenario)).beside(faults));
    return scenario.with(
        DrawnServers.add(
            FaultSchedule.inOrder(faults),
            scenario.fabric(),
            scenario.application(),
            scenario.seed(),
            tacticsEndNs(scenario)));
  }

  private static long tacticsEndNs(Scenario scenario) {
    return scenario.durationNs() * 2 / 3;
  }

  /**
   * The time to the first decision, which is about an election timeout if the protocol begins with
   * an election; 0 if there is none in the scenario's duration.
   */
  public static long startUpNs(Scenario scenario) {
    StagedRun stage = new StagedRun(scenario, new SeededRandom(scenario.seed()), new Coverage());
    Sighting first = stage.await(each -> each.step().decides(), scenario.durationNs());
    return first == null ? 0 : stage.nowNs();
  }

  /**
   * @param weight of the two tactics that need most luck
   */
  private void addGeneralTactics(int weight) {
    add(weight, () -> new LeaderChase(stage).play());
    add(weight, () -> new Duel(stage).play());
    add(1, () -> Laggard.play(stage));
    LateMessages late = new LateMessages(stage);
    add(1, late::playWithinATerm);
    add(1, late::playAcrossElections);
    add(1, late::playAgainstACandidate);
    add(1, late::playAgainstASuccessor);
    add(stage.hasDisks() ? 1 : 4, late::playAcrossARestart);
    Restarts restarts = new Restarts(stage);
    add(1, restarts::playAgainstAMajority);
    add(1, restarts::playAnywhere);
  }

  /** A run of Paxos spends this time on tactics of its own. */
  private void addLongerTactics() {
    add(2, () -> new StaleAnswers(stage).playAgainstACandidate());
    add(1, () -> new StaleAnswers(stage).playAgainstALeader());
    add(3, () -> new StaleAnswers(stage).playAgainstAReturningLeader());
    add(stage.members().size() > 3 ? 2 : 0, () -> new Duel(stage).playAmongMany());
  }

  private void add(int weight, Runnable tactic) {
    lots.addAll(Collections.nCopies(weight, tactic));
  }

  private void playAgainstAProtocol(int tactics) {
    stage.measureTimeout(each -> each.step().decides());
    addGeneralTactics(3);
    addLongerTactics();
    Set<Feature> features = ProtocolCode.features(stage.scenario.fabric());
    if (features.isEmpty()) {
      play(tactics, stage.scenario.durationNs());
      return;
    }
    FeatureTactics aimed = new FeatureTactics(stage);
    List<Runnable> endings = new ArrayList<>();
    if (features.contains(Feature.SNAPSHOTS)) {
      add(2, aimed::repeatASnapshot);
      add(2, aimed::relyOnASnapshot);
    }
    if (features.contains(Feature.SNAPSHOTS) || features.contains(Feature.LONG_MESSAGES)) {
      add(2, aimed::breakATransfer);
      // A transfer that never resumes shows only if no later leader begins it anew.
      endings.add(aimed::breakATransfer);
    }
    if (features.contains(Feature.READS)) {
      add(2, aimed::strandAReader);
      add(2, aimed::hideADecision);
    }
    if (features.contains(Feature.CHANGES)) {
      add(2, aimed::splitOldFromNew);
      add(2, aimed::hideAChange);
      add(3, aimed::interruptAChange);
      endings.add(aimed::shrinkTheGroup);
    }
    play(tactics, tacticsEndNs(stage.scenario));
    if (!endings.isEmpty() && random.nextBoolean()) {
      endings.get(random.nextInt(endings.size())).run();
    }
  }

  private void playAgainstPaxos(int tactics) {
    PaxosGroup group = stage.scenario.fabric().group();
    PaxosTactics paxos = new PaxosTactics(stage);
    addGeneralTactics(1);
    add(2, () -> Laggard.play(stage));
    add(group.reads().lease().isOn() ? 2 : 0, paxos::strandWithReaders);
    add(group.hasReserve() ? 3 : 0, paxos::changeTheGroup);
    add(group.hasReserve() ? 2 : 0, paxos::outgrowTheQuorum);
    // A run without requests for a hand-over shows whether a leader hands back too soon.
    boolean handsOver = group.handBackTicks() == 0 || random.nextBoolean();
    if (handsOver) {
      add(2, paxos::handOver);
      add(2, paxos::script);
      add(paxos.canRenewAVote() ? 2 : 0, paxos::renewAVote);
      add(stage.hasDisks() ? 1 : 3, paxos::storm);
    }
    paxos.addNoise();
    Runnable silence = stage.keepFaults();
    play(tactics, tacticsEndNs(stage.scenario));
    silence.run();
    stage.pass(stage.timeoutNs());
    if (!stage.hasDisks() && random.nextInt(3) == 0) {
      paxos.restartAnInformant();
    } else if (!(handsOver && random.nextInt(4) > 0 && paxos.exchangeADisk())) {
      paxos.muteBriefly();
    }
  }

  /** Draws without putting back, so that a long run has every tactic. */
  private void play(int tactics, long untilNs) {
    List<Runnable> left = new ArrayList<>();
    for (int played = 0; settle() && played < tactics && stage.nowNs() < untilNs; played++) {
      if (left.isEmpty()) {
        left.addAll(lots);
      }
      left.remove(random.nextInt(left.size())).run();
      stage.heal();
    }
  }

  /**
   * Waits until the group decides again, with a new leader if it needs one; false if it does not.
   */
  private boolean settle() {
    Predicate<Sighting> decides = each -> each.step().decides();
    if (!stage.hasDisks()) {
      stage.pass(stage.timeoutNs());
    }
    if (stage.await(decides, stage.timeoutNs() / 4) == null
        && stage.hurryUntil(stage.members(), decides.or(Sighting::wins)) == null
        && stage.await(decides) == null) {
      return false;
    }
    stage.awaitTimes(1 + random.nextInt(2 * stage.members().size()), decides);
    return !stage.isOver();
  }
}
