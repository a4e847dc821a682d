package io.quorate.fabric.run;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.OwnMachine;
import java.io.UncheckedIOException;

/**
 * One run of a scenario, in two phases. First clients send requests while faults are injected. Then
 * everything is healed, clients send only listed requests that are overdue, every request must be
 * answered, and every replica must catch up. Safety is checked throughout. Liveness is checked at
 * the end, and before that for the clients that a healthy quorum can serve.
 *
 * <p>A plain network is probed and checked against its {@code expect} instead, and a fabric with
 * both gets both. A state machine for nodes runs on the fabric's hosts, and the switches only
 * forward.
 *
 * <p>Runs on the calling thread; runs on several threads do not disturb each other.
 */
public final class Run {

  private Run() {}

  /**
   * Runs the scenario to its end, or to its first violation, and checks it. An exception during the
   * run is a violation too, so that the run's records are kept.
   *
   * @param budget for the check of the history
   * @throws io.quorate.base.file.BadFile if a flow in the fabric file is wrong, or a real server
   *     cannot start
   * @throws UncheckedIOException if an output cannot be written
   */
  public static RunResult execute(
      Scenario scenario, Outputs outputs, Progress progress, Budget budget) {
    return execute(scenario, outputs, progress, budget, Long.MAX_VALUE).withLeftOut(scenario);
  }

  /** As above, but a Paxos run stops at a virtual time, without checking liveness beyond it. */
  public static RunResult execute(
      Scenario scenario, Outputs outputs, Progress progress, Budget budget, long endNs) {
    if (scenario.fabric().hasPaxos() && ProvidedController.isIn(scenario.fabric())) {
      return ProvidedController.of(scenario.fabric())
          .execute(scenario, outputs, progress, budget, endNs);
    }
    long cutNs = scenario.fabric().hasPaxos() ? endNs : Long.MAX_VALUE;
    try (Simulation simulation = simulation(scenario, outputs)) {
      return new RunLoop(simulation, progress, cutNs).execute(scenario.durationNs(), budget);
    }
  }

  /**
   * As above, but a run in switches also ends once its clients have all their answers. It has the
   * history of the whole run, and lacks the checks of the replicas that would follow.
   */
  public static RunResult untilAnswered(Scenario scenario, Budget budget, long endNs) {
    if (!Disturbed.isInSwitches(scenario)) {
      return execute(scenario, Outputs.NONE, Progress.NONE, budget, endNs);
    }
    try (PaxosRun run = new PaxosRun(new RunContext(scenario, Outputs.NONE))) {
      run.endWithTheLastAnswer();
      return new RunLoop(run, Progress.NONE, endNs).execute(scenario.durationNs(), budget);
    }
  }

  private static Simulation simulation(Scenario scenario, Outputs outputs) {
    if (!scenario.fabric().hasPaxos()) {
      return new NetworkRun(scenario, outputs);
    }
    return scenario.application() instanceof OwnMachine machine
        ? new NodeRun(scenario, machine, null, outputs)
        : new PaxosRun(new RunContext(scenario, outputs));
  }
}
