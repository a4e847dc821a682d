package io.quorate.fabric.run;

import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.measure.Load;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.measure.Measurement;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Measures simulated runs. */
public final class MeasuredRuns {

  private MeasuredRuns() {}

  /** Returns the same run, measured with these options. */
  public static RunResult with(MeasureOptions options, Scenario scenario, RunResult result) {
    if (options.equals(result.measuring())) {
      return result;
    }
    return new RunResult(
        result.digest(),
        result.violations(),
        result.services(),
        result.counts(),
        latencies(measure(scenario, result.services(), result.counts(), options)),
        result.failOvers(),
        result.drops(),
        result.flows(),
        result.troubles(),
        result.moments(),
        result.samplers(),
        result.work(),
        options);
  }

  /** The options with which the run in this directory was measured. */
  public static MeasureOptions recorded(Path directory) {
    Path file = directory.resolve(RunDirectory.SCENARIO);
    return ScenarioFile.measureOptions(YamlFile.parse(TextFile.read(file)));
  }

  static Measurement measure(
      Scenario scenario,
      List<ServiceVerdict> services,
      Map<Figure, Long> counts,
      MeasureOptions options) {
    return new Load(
            scenario.application() instanceof OwnMachine ? Load.Kind.NODES : Load.Kind.SIMULATED,
            scenario.fabric(),
            scenario.workload(),
            scenario.seed(),
            counts.getOrDefault(Figure.LOAD_START_NS, 0L),
            counts.getOrDefault(Figure.LOAD_END_NS, scenario.durationNs()),
            counts.getOrDefault(Figure.END_NS, 0L),
            services.stream().map(ServiceVerdict::history).toList())
        .measure(options);
  }

  static RunResult.Latencies latencies(
      Scenario scenario, List<ServiceVerdict> services, Map<Figure, Long> counts) {
    return latencies(measure(scenario, services, counts, MeasureOptions.DEFAULT));
  }

  private static RunResult.Latencies latencies(Measurement of) {
    return new RunResult.Latencies(
        of.latencyNs(50),
        of.latencyNs(90),
        of.latencyNs(99),
        of.latencyNs(99.9),
        of.latencyNs(100));
  }
}
