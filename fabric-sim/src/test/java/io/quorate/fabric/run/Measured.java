package io.quorate.fabric.run;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs with written faults and a workload of writes, as a user makes them for a figure. */
final class Measured {
  static final long US = 1_000;
  static final long MS = 1_000_000;

  private Measured() {}

  /** An edge and three volatile members around one switch, where a request takes 820 us. */
  static Fabric pod(String delivery, String paxos) {
    String hosts =
        ", {service-host: h1, on: T1, WIRE}, {service-host: h2, on: T2, WIRE}, {service-host: h3, on: T3, WIRE}";
    return TestFabrics.parse(
        "fabric: pod",
        "service: {delivery: " + delivery + "}",
        "switches: [E, C, T1, T2, T3]",
        "hosts: [{client: c1, on: E, latency: 10us, bandwidth: unlimited}"
            + (delivery.equals("packets")
                ? hosts.replace("WIRE", "latency: 50us, bandwidth: unlimited")
                : "")
            + "]",
        Stream.of("E", "T1", "T2", "T3")
            .map(end -> "{between: [C, " + end + "], bandwidth: unlimited}")
            .collect(joining(", ", "links: [", "]")),
        "paxos: {" + paxos + "}");
  }

  static Scenario scenario(
      Fabric fabric, String workload, String faults, long durationNs, long seed) {
    return new Scenario(
        fabric,
        Workload.parse("kv:reads=0,keys=100," + workload),
        TestFabrics.faults("faults: [" + faults + "]", fabric),
        seed,
        durationNs);
  }

  static RunResult run(Fabric fabric, String workload, String faults, long durationNs) {
    return run(scenario(fabric, workload, faults, durationNs, 1));
  }

  static RunResult run(Scenario scenario) {
    RunResult result =
        Run.execute(
            scenario,
            Outputs.NONE,
            Progress.NONE,
            Budget.unlimitedTime().withMemoryBytes(1L << 28));
    assertThat(result.problems()).isEmpty();
    return result;
  }

  /** The latencies in microseconds of the answered requests that began in a span of time. */
  static long[] latenciesUs(RunResult result, long fromNs, long toNs) {
    return IntStream.range(0, result.history().size())
        .mapToObj(result.history()::operation)
        .filter(each -> each.invokedNs() >= fromNs && each.invokedNs() < toNs)
        .mapToLong(each -> (each.returnedNs() - each.invokedNs()) / US)
        .toArray();
  }
}
