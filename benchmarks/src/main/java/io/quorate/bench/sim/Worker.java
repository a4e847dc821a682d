package io.quorate.bench.sim;

import com.sun.management.ThreadMXBean;
import io.quorate.bench.Shipped;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.Knobs;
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

/**
 * The measured JVM. For each line {@code TASK FABRIC [NUMBER…]} on its input it prints one line of
 * numbers. It uses only the stable API, so it also runs on the classes of an older checkout.
 */
public final class Worker {

  /** With no memory to search in, the checker gives up at once. */
  static final Budget NO_CHECK = Budget.unlimitedTime().withMemoryBytes(0);

  private static final long RUN_NS = 200_000_000;

  /** The default of {@code quorate soak}. */
  private static final long SOAK_NS = 8_000_000_000L;

  private Worker() {}

  public static void main(String[] args) {
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      String[] words = line.split(" ", -1);
      Fabric fabric = Shipped.fabric(words[1]);
      LongStream figures =
          switch (words[0]) {
            case "run" -> run(fabric);
            case "campaign" ->
                campaign(fabric, Integer.parseInt(words[2]), Integer.parseInt(words[3]));
            default -> throw new IllegalArgumentException("no task " + words[0]);
          };
      System.out.println(figures.mapToObj(Long::toString).collect(Collectors.joining(" ")));
    }
  }

  /** Returns the digest, the requests, the thread's processor time and its allocated bytes. */
  private static LongStream run(Fabric fabric) {
    Workload load = Workload.parse("kv:clients=64,keys=1000,think=0");
    Scenario scenario = new Scenario(fabric, load, FaultSchedule.NONE, 1, RUN_NS);
    ThreadMXBean thread = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long startBytes = thread.getCurrentThreadAllocatedBytes();
    long startNs = thread.getCurrentThreadCpuTime();
    RunResult result = requireFine(Run.execute(scenario, Outputs.NONE, Progress.NONE, NO_CHECK));
    return LongStream.of(
        result.digest(),
        result.count(Figure.ANSWERED),
        thread.getCurrentThreadCpuTime() - startNs,
        thread.getCurrentThreadAllocatedBytes() - startBytes);
  }

  static RunResult requireFine(RunResult result) {
    if (!result.violations().isEmpty() || result.count(Figure.ANSWERED) == 0) {
      throw new IllegalStateException("the run is not fine: " + result.violations());
    }
    return result;
  }

  /** Returns milliseconds: elapsed, of the process's processor time, in collections, compiling. */
  private static LongStream campaign(Fabric fabric, int seeds, int jobs) {
    long[] before = clocksMs();
    SoakReport report =
        Soak.run(
            seed -> Knobs.drawn(fabric, Workload.DEFAULT, seed, SOAK_NS),
            new SeedRange(1, seeds),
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
