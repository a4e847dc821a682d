package io.quorate.fabric.planted;

import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Runs a scenario that was found in another world. Gives the invariants that did not hold.
 *
 * <p>The number says how: 0 as it is, {@link #PATIENT} with members that wait a tenth longer before
 * they become candidates, n without the n-th fault.
 */
public final class RepeatTrial implements BiFunction<List<String>, Long, List<String>> {

  static final long PATIENT = -1;

  /** Stands for the requests of a workload that lists none. */
  static final String GENERATED = "generated";

  private static final Budget BUDGET = Budget.of(Duration.ofSeconds(2));

  @Override
  public List<String> apply(List<String> written, Long how) {
    Fabric fabric = FabricFile.parse(file(written.get(0)));
    FaultSchedule schedule = FaultFile.parse(file(written.get(1)), fabric);
    List<TimedFault> faults = new ArrayList<>(schedule.faults());
    if (how > 0) {
      faults.remove((int) (how - 1));
    }
    Scenario scenario =
        new Scenario(
            how == PATIENT ? patient(fabric) : fabric,
            workload(written.get(2), written.get(5)),
            new FaultSchedule(faults),
            Long.parseLong(written.get(3)),
            Long.parseLong(written.get(4)));
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, BUDGET);
    List<String> broken =
        new ArrayList<>(result.violations().stream().map(Violation::invariant).toList());
    if (result.verdict() instanceof Verdict.Invalid) {
      broken.add("not linearizable");
    }
    return broken;
  }

  private static Workload workload(String settings, String requests) {
    Workload workload = Workload.parse(settings);
    return requests.equals(GENERATED)
        ? workload
        : workload.listing(
            requests
                .lines()
                .map(line -> line.split(" ", 3))
                .map(words -> new ListedRequest(words[0], Long.parseLong(words[1]), words[2]))
                .toList());
  }

  private static TextFile file(String text) {
    return TextFile.of("written", text.getBytes(StandardCharsets.UTF_8));
  }

  private static Fabric patient(Fabric fabric) {
    PaxosGroup group = fabric.group();
    return fabric.with(
        group.turned(
            group.heartbeatTicks(),
            Math.ceilDiv(group.electionTicksMin() * 11, 10),
            Math.ceilDiv(group.electionTicksMax() * 11, 10),
            group.retransmitTicks(),
            group.windowSlots(),
            group.quorums(),
            group.limits(),
            group.reads()),
        fabric.mtuBytes());
  }
}
