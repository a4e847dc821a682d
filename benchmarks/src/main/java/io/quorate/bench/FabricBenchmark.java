package io.quorate.bench;

import io.quorate.bench.sim.Worker;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.trace.PcapngWriter;
import io.quorate.fabric.trace.TraceLog;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Whole runs of a shipped fabric: flow tables, programs, links, hosts, clients, trace digest,
 * assertions, invariants and the check of the history. One operation is one run; what counts are
 * the packets committed and the simulator's events. Unlike {@code quorate run}, it has no faults
 * and no timeline, and a warm JVM with the harness's options.
 */
@Fork(jvmArgsAppend = "-ea:io.quorate...")
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class FabricBenchmark {

  @State(Scope.Thread)
  public static class Setup {

    /** Virtual time before the clients stop asking. */
    @Param("200")
    public int virtualMs;

    @Param({"wan-three", "wan-three-kv", "leaf-spine-five"})
    public String fabric = "wan-three";

    Scenario scenario(long seed) {
      return new Scenario(
          Shipped.fabric(fabric),
          Workload.parse("kv:clients=64,keys=1000,think=0"),
          FaultSchedule.NONE,
          seed,
          virtualMs * 1_000_000L);
    }
  }

  /** Counters that JMH divides by the time. */
  @AuxCounters
  @State(Scope.Thread)
  public static class Done {
    public long packets;
    public long events;

    void add(RunResult result) {
      packets += result.count(Figure.SLOTS);
      events += result.count(Figure.EVENTS);
    }
  }

  @Benchmark
  public long run(Setup setup, Done done) {
    RunResult result = Worker.checked(setup.scenario(1));
    done.add(result);
    return result.digest();
  }

  /** The same with every frame written to a capture, which goes nowhere. */
  @Benchmark
  public long runWithCapture(Setup setup, Done done) {
    try (PcapngWriter capture = new PcapngWriter(OutputStream.nullOutputStream(), "")) {
      Outputs outputs = new Outputs(capture, TraceLog.NONE);
      RunResult result = Worker.checked(setup.scenario(1), outputs);
      done.add(result);
      return result.digest();
    }
  }
}
