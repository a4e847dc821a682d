package io.quorate.bench.live;

import io.quorate.ovs.topology.PortType;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;

/**
 * A fabric with replicas and clients, and a twin without them for the baseline. Both are paused
 * between measurements, so that several fabrics can take turns and stay warm.
 */
final class MeasuredFabric implements AutoCloseable {

  private static final long WARM_UP_MS = Long.getLong("bench.warm-up.ms", 5_000);
  private static final long MEASURE_MS = Long.getLong("bench.ms", 2_000);
  private static final long SETTLE_MS = 500;
  private static final long DRAIN_MS = 100;
  private static final long TIMEOUT_NS = 500_000_000;

  /** One interval under load. {@code frames} counts those that entered a bridge. */
  record Load(LoadGenerator.Figures clients, long frames, long switchCpuNs, long replicasCpuNs) {

    double perSecond() {
      return clients.answered() * 1e9 / clients.ns();
    }

    double framesPerCommit() {
      return (double) frames / clients.answered();
    }

    double latencyUs(double percentile) {
      return clients.latencies().getValueAtPercentile(percentile) / 1e3;
    }

    double cores(long cpuNs) {
      return (double) cpuNs / clients.ns();
    }
  }

  private final String name;
  private final Testbed bare;
  private final Testbed testbed;
  private final LoadGenerator clients;

  /** Builds both; throws {@link TopologyException} if this machine lacks such ports. */
  MeasuredFabric(String name, Path file, Path folder, PortType ports) {
    this.name = name;
    this.bare = Testbed.make(file, folder, false, ports);
    bare.pause();
    this.testbed = Testbed.make(file, folder, true, ports);
    this.clients = new LoadGenerator(testbed.live);
  }

  String name() {
    return name;
  }

  /** Starts the replicas and lets the JIT compile them. */
  void warmUp(int sessions) {
    testbed.processes.start();
    clients.ask(new LoadGenerator.Pace(sessions, 0, TIMEOUT_NS));
    Wait.sleep(WARM_UP_MS);
    pause();
  }

  private void pause() {
    clients.ask(LoadGenerator.Pace.NONE);
    Wait.sleep(DRAIN_MS);
    testbed.pause();
  }

  <T> T baseline(Path program, Function<SwitchBaseline, T> measurement) {
    bare.resume();
    T result = measurement.apply(new SwitchBaseline(bare, program));
    bare.pause();
    return result;
  }

  Load load(int sessions) {
    testbed.resume();
    clients.ask(new LoadGenerator.Pace(sessions, 0, TIMEOUT_NS));
    Wait.sleep(SETTLE_MS);
    testbed.awaitLed();
    clients.awaitAnswers(sessions);
    Load load = measure();
    pause();
    return load;
  }

  private Load measure() {
    long framesBefore = testbed.framesIntoSwitches();
    Map<String, Long> cpuBefore = ProcessCpuTime.by(testbed.live);
    var _ = clients.figures();

    Wait.sleep(MEASURE_MS);
    long frames = testbed.framesIntoSwitches() - framesBefore;
    Map<String, Long> cpu = ProcessCpuTime.since(cpuBefore, testbed.live);
    LoadGenerator.Figures seen = clients.figures();
    long switchNs = cpu.getOrDefault(ProcessCpuTime.SWITCH, 0L);
    long allNs = cpu.values().stream().mapToLong(Long::longValue).sum();
    return new Load(seen, frames, switchNs, allNs - switchNs);
  }

  @Override
  public void close() {
    clients.close();
    testbed.close();
    bare.close();
  }
}
