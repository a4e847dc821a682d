package io.quorate.bench.sim;

import com.sun.management.ThreadMXBean;
import io.quorate.bench.Shipped;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.FabricScenarios;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.campaign.SoakReport;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The measured JVM. For each line {@code TASK ARGUMENT…} on its input it prints one line of
 * numbers. The task {@code run} uses only the stable API, so it also works on the classes of an
 * older checkout.
 */
public final class Worker {

  private static final long RUN_NS = 200_000_000;

  /** The default of {@code quorate soak}. */
  private static final long SOAK_NS = 8_000_000_000L;

  private Worker() {}

  public static void main(String[] args) {
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      String[] words = line.split(" ", -1);
      int[] numbers = Stream.of(words).skip(2).mapToInt(Integer::parseInt).toArray();
      LongStream figures =
          switch (words[0]) {
            case "run" -> run(Shipped.fabric(words[1]));
            case "campaign" ->
                campaign(
                    Shipped.fabric(words[1]), new SeedRange(numbers[0], numbers[1]), numbers[2]);
            case "events" -> EventCost.measure(Integer.parseInt(words[1]), numbers[0], numbers[1]);
            default -> throw new IllegalArgumentException("no task " + words[0]);
          };
      System.out.println(figures.mapToObj(Long::toString).collect(Collectors.joining(" ")));
    }
  }

  /** Returns the requests, the events, the thread's processor time and its allocated bytes. */
  private static LongStream run(Fabric fabric) {
    Workload load = Workload.parse("kv:clients=64,keys=1000,think=0");
    Scenario scenario = new Scenario(fabric, load, FaultSchedule.NONE, 1, RUN_NS);
    ThreadMXBean thread = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long startBytes = thread.getCurrentThreadAllocatedBytes();
    long startNs = thread.getCurrentThreadCpuTime();
    RunResult result = checked(scenario);
    return LongStream.of(
        result.count(Figure.ANSWERED),
        result.count(Figure.EVENTS),
        thread.getCurrentThreadCpuTime() - startNs,
        thread.getCurrentThreadAllocatedBytes() - startBytes);
  }

  /** Runs a scenario with all checks, that of its history too, and without files. */
  public static RunResult checked(Scenario scenario) {
    return checked(scenario, Outputs.NONE, Progress.NONE);
  }

  public static RunResult checked(Scenario scenario, Outputs outputs, Progress progress) {
    RunResult result = Run.execute(scenario, outputs, progress, Budget.unlimitedTime());
    if (result.outcome() != RunResult.Outcome.FINE || result.count(Figure.ANSWERED) == 0) {
      throw new IllegalStateException("the run is not fine: " + result.violations());
    }
    return result;
  }

  /** Returns milliseconds: elapsed, of the process's processor time, in collections, compiling. */
  private static LongStream campaign(Fabric fabric, SeedRange seeds, int jobs) {
    long[] before = clocksMs();
    SoakReport report =
        Soak.run(
            new FabricScenarios(
                fabric,
                Workload.DEFAULT,
                SOAK_NS,
                ProvidedStore.orProtocol(fabric, Workload.DEFAULT)),
            seeds,
            jobs,
            Budget.unlimitedTime(),
            Soak.UNLIMITED,
            _ -> {});
    if (report.failure() != null) {
      throw new IllegalStateException("the campaign failed: " + report.failure());
    }
    long[] spent = clocksMs();
    Arrays.setAll(spent, i -> spent[i] - before[i]);
    return LongStream.of(spent);
  }

  private static long[] clocksMs() {
    return new long[] {
      System.nanoTime() / 1_000_000,
      ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis(),
      ManagementFactory.getGarbageCollectorMXBeans().stream()
          .mapToLong(GarbageCollectorMXBean::getCollectionTime)
          .sum(),
      ManagementFactory.getCompilationMXBean().getTotalCompilationTime()
    };
  }
}
