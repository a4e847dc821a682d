package io.quorate.bench.sim;

import com.sun.management.ThreadMXBean;
import io.quorate.bench.Shipped;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.lang.management.ManagementFactory;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The measured JVM. For each line {@code run FABRIC} on its input it prints one line of numbers. It
 * uses only the stable API, so it also works on the classes of an older checkout.
 */
public final class Worker {

  private static final long RUN_NS = 200_000_000;

  private Worker() {}

  public static void main(String[] args) {
    for (String line = IO.readln(); line != null; line = IO.readln()) {
      LongStream figures = run(Shipped.fabric(line.split(" ", -1)[1]));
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
    return checked(scenario, Outputs.NONE);
  }

  public static RunResult checked(Scenario scenario, Outputs outputs) {
    RunResult result = Run.execute(scenario, outputs, Progress.NONE, Budget.unlimitedTime());
    if (result.outcome() != RunResult.Outcome.FINE || result.count(Figure.ANSWERED) == 0) {
      throw new IllegalStateException("the run is not fine: " + result.violations());
    }
    return result;
  }
}
