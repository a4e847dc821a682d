package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FlowLine;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import java.util.List;
import java.util.Set;

/**
 * A short run that checks whether clients can be answered at all. Otherwise the real run would look
 * like a protocol failure.
 */
final class TrialRun {

  private static final long SHORT_NS = 20_000_000;

  /** Entries that are tried one by one; each costs a run. */
  private static final int TRIED_MAX = 10;

  /** More than all headers and other words of a request need. */
  private static final int HEADERS_BYTES = 300;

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

  /**
   * Sends the workload's longest write, if that may be too long for a message.
   *
   * @throws BadFile if the switches drop it
   */
  void requireRoom() {
    Workload asked = calm.workload();
    int bytes = asked.valueBytes();
    if (bytes == 0
        || asked.protocol().hasStreams()
        || asked.readPercent() == 100
        || asked.puts() + asked.appends() + asked.compares() == 0
        || 2 * bytes + HEADERS_BYTES < calm.fabric().mtuBytes()) {
      return;
    }
    // A compare-and-set has two values, once the client has seen one.
    Workload longest =
        Workload.parse(
            "%s:clients=1,askers=1,keys=1,think=0,requests=12,reads=0,appends=0,deletes=0,puts=1,cas=%s,bytes=%s"
                .formatted(asked.protocol().text(), Math.min(1, asked.compares()), bytes));
    Scenario scenario =
        new Scenario(calm.fabric(), longest, FaultSchedule.NONE, calm.seed(), calm.durationNs());
    Set<String> drops = execute(scenario).drops().keySet();
    if (drops.contains(Reason.PACKET_TOO_LONG.meaning())
        || drops.contains(Reason.REFUSED_TOO_LARGE.meaning())) {
      throw BadFile.whole(
          "--workload bytes=" + bytes,
          "the switches would drop writes with such values, since they do not fit a message",
          "write fewer bytes, or raise the fabric's mtu");
    }
  }

  private static RunResult execute(Scenario scenario) {
    return Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());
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
    return execute(scenario).violations().stream()
        .noneMatch(each -> each.invariant().equals(Invariant.LIVENESS.name()));
  }
}
