package io.quorate.bench.sim;

import io.quorate.bench.Samples;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.file.TextFile;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.LongStream;

/**
 * The cost of an event in fabrics of 5, 50 and 500 switches. Each is a tree: three members,
 * aggregation switches, and edge switches with one client host each. All have the same number of
 * client processes and the same path lengths, so only the size differs, and every switch carries
 * traffic. A last row has 500 switches and all clients at one of them, which tells the cost of
 * large tables from that of touching many switches' memory.
 *
 * <p>The runs have assertions and all checks, but no faults and no files. The JVM is warm, and only
 * the simulating thread's processor time counts.
 *
 * <p>Argument: the rounds. {@code -Dbench.warmup} counts the rounds that are discarded.
 */
public final class EventCost {

  private static final int WARM_UP_ROUNDS = Integer.getInteger("bench.warmup", 2);
  private static final int MEMBERS = 3;
  private static final int PROCESSES = 480;
  private static final long RUN_NS = 300_000_000;

  private EventCost() {}

  public static void main(String[] args) {
    Map<String, String> trees = new LinkedHashMap<>();
    trees.put("5", "1 1 1");
    trees.put("50", "7 40 40");
    trees.put("500", "17 480 480");
    trees.put("500, traffic at one edge", "17 480 1");
    Samples samples = new Samples();
    try (WorkerProcess worker = new WorkerProcess(WorkerProcess.THIS_CHECKOUT, List.of())) {
      for (int i = 0; i < WARM_UP_ROUNDS; i++) {
        trees.values().forEach(tree -> figures(worker, tree));
      }
      Samples.repeat(
          args[0], () -> trees.forEach((row, tree) -> samples.add(row, figures(worker, tree))));
    }
    samples.print(0, "switches", "ns an event", "set-up, ms", "thousand events");
    for (String row : trees.keySet().stream().skip(1).toList()) {
      System.out.println(
          row + " / 5: " + samples.series(row, 0).over(samples.series("5", 0)).text(2));
    }
  }

  private static double[] figures(WorkerProcess worker, String tree) {
    long[] measured = worker.measure("events " + tree);
    return new double[] {(double) measured[0] / measured[2], measured[1] / 1e6, measured[2] / 1e3};
  }

  /**
   * Returns the nanoseconds after the first report of progress, those before it, and the events
   * after it. The first include the checks and counts at the end.
   */
  static LongStream measure(int aggregations, int edges, int busyEdges) {
    Scenario scenario = tree(aggregations, edges, busyEdges);
    SetUp setUp = new SetUp();
    long startNs = cpuNs();
    long events = Worker.checked(scenario, Outputs.NONE, setUp).count(Figure.EVENTS);
    long eventsNs = cpuNs() - setUp.cpuNs;
    RunResult beginning =
        Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime(), setUp.virtualNs);
    return LongStream.of(eventsNs, setUp.cpuNs - startNs, events - beginning.count(Figure.EVENTS));
  }

  /** Notes the first report of progress, which ends the set-up. */
  private static final class SetUp implements Progress {
    long cpuNs;
    long virtualNs;

    @Override
    public void show(Status status) {
      if (virtualNs == 0) {
        virtualNs = status.nowNs();
        cpuNs = cpuNs();
      }
    }
  }

  private static long cpuNs() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private static Scenario tree(int aggregations, int edges, int busyEdges) {
    StringJoiner switches = new StringJoiner(", ");
    StringJoiner links = new StringJoiner(", ");
    StringJoiner hosts = new StringJoiner(", ");
    for (int i = 0; i < MEMBERS; i++) {
      switches.add("M" + i);
      links.add(link("M" + i, "M" + (i + 1) % MEMBERS));
    }
    for (int i = 0; i < aggregations; i++) {
      switches.add("A" + i);
      links.add(link("A" + i, "M0"));
    }
    for (int i = 0; i < edges; i++) {
      switches.add("E" + i);
      links.add(link("E" + i, "A" + i % aggregations));
      hosts.add("{clients: [c" + i + "], on: E" + i + ", latency: 400us..900us, queue: 1000}");
    }
    String text =
        """
        fabric: tree
        service: {ip: 10.9.0.1, port: 7000, delivery: state machine}
        paxos: {members: [M0, M1, M2], leader: M0, durability: durable}
        switches: [%s]
        hosts: [%s]
        links: [%s]
        """
            .formatted(switches, hosts, links);
    Fabric fabric = FabricFile.parse(new TextFile("tree.yaml", text));
    Workload load =
        Workload.parse(
            "kv:keys=1000,think=0,askers=%s,clients=%s"
                .formatted(busyEdges, PROCESSES / busyEdges));
    return new Scenario(fabric, load, FaultSchedule.NONE, 1, RUN_NS);
  }

  private static String link(String a, String b) {
    return "{between: [" + a + ", " + b + "], latency: 80us..120us, queue: 1000}";
  }
}
