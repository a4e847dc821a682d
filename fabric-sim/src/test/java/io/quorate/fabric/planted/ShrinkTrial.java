package io.quorate.fabric.planted;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.sim.shrink.Shrinker;
import io.quorate.sim.shrink.Shrunk;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes the run in which a bug shows smaller. Gives what {@link ShrunkBug} is made of, or nothing
 * if no run from that seed on shows the bug soon.
 */
public final class ShrinkTrial implements BiFunction<String, Long, List<String>> {

  /** Seeds that are tried, should the first not show the bug in today's code. */
  static final int SEEDS_MAX = 100;

  private static final Budget BUDGET = Budget.of(Duration.ofSeconds(2));

  @Override
  public List<String> apply(String name, Long from) {
    LongFunction<Scenario> campaign = Trial.campaign(name);
    for (long seed = from; seed < from + SEEDS_MAX; seed++) {
      Scenario scenario = campaign.apply(seed);
      RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, BUDGET);
      if (result.outcome() == RunResult.Outcome.VIOLATION) {
        return shrink(scenario, result);
      }
    }
    return List.of();
  }

  /** By time of the processor, so that the machine's other work does not matter. */
  private static List<String> shrink(Scenario scenario, RunResult result) {
    Duration time = Duration.ofSeconds(Integer.getInteger(ShrunkBug.SECONDS, 60));
    LongSupplier clock = ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime;
    long beganNs = clock.getAsLong();
    Shrunk shrunk =
        Shrinker.shrink(
            scenario,
            result,
            Shrinker.simulator(scenario, result, BUDGET),
            Integer.getInteger(ShrunkBug.RUNS, Shrinker.RUNS_MAX),
            Budget.of(time).withClock(clock));
    Scenario small = shrunk.scenario();
    return List.of(
        shrunk.failure().invariant(),
        Integer.toString(scenario.faults().faults().size()),
        Integer.toString(small.faults().faults().size()),
        Integer.toString(shrunk.runs()),
        shrunk.odds().toString(),
        FabricFile.write(small.fabric()),
        FaultFile.write(small.faults()),
        small.workload().toString(),
        Long.toString(small.seed()),
        Long.toString(small.durationNs()),
        lines(small.workload().listed()),
        Long.toString(result.count(Figure.OPERATIONS)),
        Long.toString(shrunk.result().count(Figure.OPERATIONS)),
        Double.toString((clock.getAsLong() - beganNs) / 1e9),
        shrunk.describe());
  }

  private static String lines(@Nullable List<ListedRequest> requests) {
    return requests == null
        ? RepeatTrial.GENERATED
        : requests.stream()
            .map(each -> each.client() + " " + each.atNs() + " " + each.text())
            .collect(Collectors.joining("\n"));
  }
}
