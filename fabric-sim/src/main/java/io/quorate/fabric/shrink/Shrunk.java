package io.quorate.fabric.shrink;

import io.quorate.fabric.Host;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.file.Units;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.util.List;

/**
 * The result of shrinking.
 *
 * @param scenario the smallest failing scenario found
 * @param result its run
 * @param failure the property that both it and the original break
 * @param odds how reliably it fails
 * @param runs how many runs the search took
 * @param isFinished false if the budget ended the search
 */
public record Shrunk(
    Scenario scenario, RunResult result, Failure failure, Odds odds, int runs, boolean isFinished) {

  /** A finished search wins if it is more reliable; with more faults, only if its odds are high. */
  boolean isBetterThan(Shrunk other) {
    int faults = scenario.faults().faults().size();
    int others = other.scenario.faults().faults().size();
    boolean isSurer = odds.failed() * other.odds.asked() > other.odds.failed() * odds.asked();
    return isFinished && isSurer && (faults <= others || odds.areHigh());
  }

  /** The same after more runs that found nothing better. */
  Shrunk after(int allRuns, boolean finished) {
    return new Shrunk(scenario, result, failure, odds, allRuns, finished);
  }

  /** A line of figures, then one line for each fault. */
  public String describe() {
    List<TimedFault> faults = scenario.faults().faults();
    long hosts =
        scenario.fabric().hosts().stream().filter(each -> each.role() == Host.Role.CLIENT).count();
    StringBuilder text = new StringBuilder();
    text.append(
        "%s, %s by %s, %s, %s"
            .formatted(
                faults.isEmpty() ? "no fault" : counted(faults.size(), "fault"),
                counted(result.count(Figure.OPERATIONS), "request"),
                counted(
                    Math.min(hosts, scenario.workload().askers())
                        * scenario.workload().processesPerClient(),
                    "client"),
                counted(scenario.fabric().switches().size(), "switch"),
                Units.time(scenario.durationNs())));
    for (TimedFault each : faults) {
      text.append("\n  ").append(each.isTimed() ? "at " : "").append(each.describe());
    }
    return text.append('\n').toString();
  }

  private static String counted(long number, String thing) {
    String many = thing.endsWith("h") ? thing + "es" : thing + "s";
    return number + " " + (number == 1 ? thing : many);
  }
}
