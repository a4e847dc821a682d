package io.quorate.fabric.campaign;

import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.PlayedFaults;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.fault.TimedMoment;
import io.quorate.fabric.report.LostFrames;
import io.quorate.fabric.run.FailOvers;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.run.SimulatedReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a campaign keeps of one run: figures, and no history.
 *
 * @param outcome of its checks
 * @param problems why it was not fine, a line each; empty if it was
 * @param figures what was counted
 * @param failOvers how long clients waited when a leader was lost
 * @param drops what programs did not pass on, by reason
 * @param faults faults of the schedule that began, by kind
 * @param elapsedNs by the machine's clock
 */
record SeedReport(
    long seed,
    RunResult.Outcome outcome,
    List<String> problems,
    Map<Figure, Long> figures,
    FailOvers failOvers,
    Map<String, Long> drops,
    Map<String, Long> faults,
    long elapsedNs) {

  /** Of a run that came to its end. */
  static SeedReport of(Scenario scenario, RunResult result, long elapsedNs) {
    List<Fault> begun = begun(scenario, result);
    Map<Figure, Long> figures = new TreeMap<>(result.counts());
    long leftOut = (long) Disturbances.others(scenario.faults()).size() - begun.size();
    if (leftOut > 0) {
      figures.put(Figure.FAULTS_LEFT_OUT, leftOut);
    }
    Map<String, Long> kinds = new TreeMap<>();
    begun.forEach(fault -> kinds.merge(fault.kind(), 1L, Long::sum));
    return new SeedReport(
        scenario.seed(),
        result.checked(),
        result.checked() == RunResult.Outcome.FINE
            ? List.of()
            : SimulatedReport.problems(scenario, result),
        figures,
        result.failOvers(),
        LostFrames.othersIn(result.drops()),
        kinds,
        elapsedNs);
  }

  /** Of a run that broke off: what was simulated, or the simulator, is broken. */
  static SeedReport broken(long seed, Throwable cause) {
    StackTraceElement[] trace = cause.getStackTrace();
    String place = trace.length == 0 ? "" : ", at " + trace[0];
    return new SeedReport(
        seed,
        RunResult.Outcome.VIOLATION,
        List.of("the run was aborted: " + cause + place),
        new TreeMap<>(),
        FailOvers.NONE,
        new TreeMap<>(),
        new TreeMap<>(),
        0);
  }

  private static List<Fault> begun(Scenario scenario, RunResult result) {
    List<Fault> scheduled =
        PlayedFaults.of(scenario.faults(), result.moments()).played().stream()
            .map(TimedFault::fault)
            .toList();
    if (result.count(Figure.FAULTS) >= scheduled.size()) {
      return scheduled;
    }
    Map<String, Fault> byWords = new TreeMap<>();
    scheduled.forEach(fault -> byWords.put(fault.describe(), fault));
    List<Fault> begun = new ArrayList<>();
    for (TimedMoment each : result.moments()) {
      if (each.moment() instanceof Moment.Begins(String words, _) && byWords.containsKey(words)) {
        begun.add(byWords.get(words));
      }
    }
    // The surplus are faults whose frames never came.
    for (int at = begun.size() - 1; at >= 0 && begun.size() > result.count(Figure.FAULTS); at--) {
      if (begun.get(at) instanceof Fault.Frames) {
        begun.remove(at);
      }
    }
    return begun;
  }

  long figure(Figure figure) {
    return figures.getOrDefault(figure, 0L);
  }
}
