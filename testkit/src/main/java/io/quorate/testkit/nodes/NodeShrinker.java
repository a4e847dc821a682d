package io.quorate.testkit.nodes;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Takes faults, clients and time out of a failed run for as long as it fails in the same way. */
public final class NodeShrinker {

  /** The smallest failed run found, and whether the search ended before its time did. */
  public record Outcome(NodeResult smallest, boolean isFinished) {}

  private final MachineUnderTest subject;
  private final Problem.Kind kind;
  private final Budget budget;
  private final long beganNs;
  private final long limitNs;
  private NodeResult best;

  private NodeShrinker(NodeResult failed, MachineUnderTest subject, Duration limit) {
    this.subject = subject;
    this.kind = Objects.requireNonNull(failed.problem()).kind();
    this.budget = Budget.of(limit);
    this.beganNs = budget.clockNs().getAsLong();
    this.limitNs = limit.toNanos();
    this.best = failed;
  }

  /** Returns the smallest failed run that it finds within the limit of real time. */
  public static Outcome shrink(NodeResult failed, MachineUnderTest subject, Duration limit) {
    NodeShrinker shrinker = new NodeShrinker(failed, subject, limit);
    NodeScenario before;
    do {
      before = shrinker.scenario();
      shrinker.shorten();
      shrinker.removeFaults();
      shrinker.removeClients();
    } while (!shrinker.scenario().equals(before));
    return new Outcome(shrinker.best, !shrinker.isOverdue());
  }

  private NodeScenario scenario() {
    return best.scenario();
  }

  /** Tries the shortest first, since the end of every run has commands, snapshots and restarts. */
  private void shorten() {
    long lengthNs = 0;
    while (lengthNs < scenario().lengthNs() && !accepts(scenario().lasting(lengthNs))) {
      lengthNs = Math.max(NodeScenario.TICK_NS, 2 * lengthNs);
    }
  }

  /** In ever smaller chunks, the last ones first. */
  private void removeFaults() {
    for (int chunk = scenario().faults().faults().size(); chunk > 0; chunk /= 2) {
      for (int end = scenario().faults().faults().size(); end > 0; end -= chunk) {
        List<TimedFault> rest = new ArrayList<>(scenario().faults().faults());
        if (end <= rest.size()) {
          rest.subList(Math.max(0, end - chunk), end).clear();
          accepts(scenario().with(FaultSchedule.keeping(rest)));
        }
      }
    }
  }

  private void removeClients() {
    int clients = 1;
    while (clients < scenario().clients() && !accepts(scenario().withClients(clients))) {
      clients++;
    }
  }

  private boolean isOverdue() {
    return budget.clockNs().getAsLong() - beganNs >= limitNs;
  }

  private boolean accepts(NodeScenario candidate) {
    if (isOverdue()) {
      return false;
    }
    NodeResult result = NodeRun.execute(candidate, subject, budget.since(beganNs));
    Problem problem = result.problem();
    boolean failsAlike = problem != null && problem.kind() == kind;
    best = failsAlike ? result : best;
    return failsAlike;
  }
}
