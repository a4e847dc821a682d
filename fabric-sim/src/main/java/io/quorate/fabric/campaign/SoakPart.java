package io.quorate.fabric.campaign;

import io.quorate.base.json.JsonKey;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult.Outcome;
import io.quorate.fabric.run.Scenario;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The result of a range of seeds, in a form that can be added to that of other ranges without loss,
 * and written as JSON. The components are those of {@link SoakReport}.
 *
 * @param failOvers how many fail-overs took each time, in nanoseconds to two digits
 */
public record SoakPart(
    SeedRange seeds,
    long done,
    Map<Outcome, Long> outcomes,
    List<Long> unknown,
    Map<Figure, Long> totals,
    Map<String, Long> faults,
    Map<Probe, Long> probes,
    @JsonKey("fail-overs") Map<String, Long> failOvers,
    SoakReport.@Nullable Failure failure,
    @JsonKey("elapsed-ns") long elapsedNs,
    @JsonKey("slowest-seed") long slowestSeed,
    @JsonKey("slowest-ns") long slowestNs) {

  /** Runs seeds on this machine, as {@link Soak#run} does. */
  public static SoakPart run(
      LongFunction<Scenario> scenarios,
      SeedRange seeds,
      int jobs,
      Budget budget,
      long limitNs,
      SoakProgress progress) {
    return Soak.part(scenarios, seeds, jobs, budget, limitNs, progress);
  }

  public SoakReport report() {
    SoakTally tally = new SoakTally();
    tally.add(this);
    return tally.report(seeds, elapsedNs);
  }
}
