package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FlowLine;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.Scenario;
import java.util.List;

/**
 * A short run that checks whether the user's flow entries block clients. Otherwise the real run
 * would look like a protocol failure.
 */
final class TrialRun {

  private static final long SHORT_NS = 20_000_000;

  /** Entries that are tried one by one; each costs a run. */
  private static final int TRIED_MAX = 10;

  private final Scenario calm;
  private final String fabricName;

  TrialRun(Scenario calm, String fabricName) {
    this.calm = calm;
    this.fabricName = fabricName;
  }

  /**
   * Runs for a moment, if the fabric has entries of its own.
   *
   * @throws BadFile naming the entry, if with it somebody is never answered, and without it all are
   */
  void requireAnswers() {
    List<FlowLine> flows = calm.fabric().flows();
    // Some entries go after a while, so nothing is said before the whole time was tried.
    if (flows.isEmpty()
        || allAnswered(flows, SHORT_NS)
        || allAnswered(flows, calm.durationNs())
        || !allAnswered(List.of(), SHORT_NS)) {
      return;
    }
    throw BadFile.whole(
        culprit(flows),
        "clients get no replies even without faults: your own flows drop the requests or the"
            + " replies",
        "see docs/files/flows.md");
  }

  /** The location of the one entry that blocks clients, or of all entries. */
  private String culprit(List<FlowLine> flows) {
    if (flows.size() <= TRIED_MAX) {
      for (FlowLine one : flows) {
        if (allAnswered(flows.stream().filter(each -> !each.equals(one)).toList(), SHORT_NS)) {
          return one.source();
        }
      }
    }
    return fabricName;
  }

  private boolean allAnswered(List<FlowLine> flows, long durationNs) {
    Fabric fabric = calm.fabric().withFlows(flows);
    Scenario scenario =
        new Scenario(fabric, calm.workload(), FaultSchedule.NONE, calm.seed(), durationNs);
    return Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime())
        .violations()
        .stream()
        .noneMatch(each -> each.invariant().equals(Invariant.LIVENESS.name()));
  }
}
