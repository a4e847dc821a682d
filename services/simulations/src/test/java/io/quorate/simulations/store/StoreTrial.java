package io.quorate.simulations.store;

import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.Knobs;
import io.quorate.fabric.planted.OneVerdict;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.NodeRun;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Runs a seed in {@link #SWITCHES}, as {@code soak} does, or in {@link #NODES}. */
public final class StoreTrial implements BiFunction<String, Long, List<String>> {
  static final String SWITCHES = "switches";
  static final String NODES = "nodes";

  private static final long DURATION_NS = 8_000_000_000L;
  private static final Budget BUDGET = Budget.of(Duration.ofMinutes(1));
  private static final Fabric FABRIC = TestFabrics.shipped("wan-three-store");

  @Override
  public List<String> apply(String place, Long seed) {
    return problems(place.equals(NODES) ? run(new StoreInNodes(seed)) : inSwitches(seed));
  }

  static RunResult inSwitches(long seed) {
    Scenario scenario =
        Knobs.drawn(FABRIC, Workload.DEFAULT, seed, DURATION_NS, new StoreApplication());
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, BUDGET);
    if (result.verdict() instanceof Verdict.Invalid wrong) {
      OneVerdict.require(scenario, wrong);
    }
    return result;
  }

  static RunResult run(StoreInNodes store) {
    return NodeRun.execute(store.scenario(), store, BUDGET);
  }

  /** Each line begins with an invariant and a colon. */
  static List<String> problems(RunResult result) {
    Stream<String> verdict =
        switch (result.verdict()) {
          case Verdict.Valid _ -> Stream.empty();
          case Verdict.Invalid invalid -> Stream.of("linearizability: " + invalid.explanation());
          case Verdict.Unknown _ when result.count(Figure.ANSWERED) == 0 -> Stream.empty();
          default -> Stream.of("no verdict: " + result.verdict());
        };
    return Stream.concat(
            result.violations().stream().map(each -> each.invariant() + ": " + each.what()),
            verdict)
        .toList();
  }
}
