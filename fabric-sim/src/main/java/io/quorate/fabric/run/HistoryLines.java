package io.quorate.fabric.run;

import static io.quorate.fabric.report.Line.counted;
import static io.quorate.fabric.report.Line.object;

import io.quorate.check.judge.HistoryJudge;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.RunLines;
import java.util.ArrayList;
import java.util.List;

/** The lines with the verdicts on a simulated run's histories. */
final class HistoryLines {

  private final Scenario scenario;
  private final RunResult result;

  HistoryLines(Scenario scenario, RunResult result) {
    this.scenario = scenario;
    this.result = result;
  }

  List<Line> lines() {
    if (result.services().isEmpty()) {
      return List.of();
    }
    if (!scenario.application().hasModel()) {
      return List.of(
          RunLines.history(
                  result.verdict(),
                  ": these requests have no model, so answers are compared with a single server's")
              .with("history", RunLines.NOT_CHECKED));
    }
    boolean several = result.services().size() > 1;
    List<Line> lines = new ArrayList<>(List.of(Line.field("history", word(result.verdict()))));
    List<Object> groups = new ArrayList<>();
    for (ServiceVerdict each : result.services()) {
      String group =
          "; group %s, %s answered, %s"
              .formatted(each.group(), each.answered(), counted(each.slots(), "slot"));
      lines.add(RunLines.history(each.verdict(), several ? group : ""));
      lines.add(
          RunLines.explanation(List.of(RunLines.NOTHING_CHECKED))
              .when(result.violations().isEmpty() && !each.hasCheckedReplies()));
      if (each.verdict() instanceof Verdict.Invalid invalid) {
        lines.add(RunLines.explanation(explanation(each, invalid)));
      }
      groups.add(
          object(
              "group", each.group(),
              "history", word(each.verdict()),
              "answered", each.answered(),
              "slots", each.slots()));
    }
    List<Verdict> verdicts = result.services().stream().map(ServiceVerdict::verdict).toList();
    lines.add(RunLines.despite(SimulatedReport.outcome(result.checked()), verdicts));
    lines.add(Line.field("groups", groups).when(several));
    return lines;
  }

  List<String> explanation(ServiceVerdict service, Verdict.Invalid invalid) {
    if (scenario.application() instanceof OwnMachine) {
      return invalid.explanation().lines().toList();
    }
    List<Host> clients =
        scenario.fabric().hosts().stream().filter(each -> each.role() == Host.Role.CLIENT).toList();
    int many = scenario.workload().processesPerClient();
    int first = result.services().indexOf(service) * many;
    return invalid
        .explanation(process ->
            ClientProcesses.processName(clients.get(process / many).name(), first + process % many))
        .lines()
        .toList();
  }

  static String word(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Valid _ -> "linearizable";
      case Verdict.Invalid _ -> "not-linearizable";
      case Verdict.Unknown _ ->
          HistoryJudge.hasCheckedNothing(verdict) ? RunLines.NOT_CHECKED : "unknown";
    };
  }
}
