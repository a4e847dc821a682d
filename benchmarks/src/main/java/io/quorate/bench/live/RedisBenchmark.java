package io.quorate.bench.live;

import io.quorate.bench.Command;
import io.quorate.ovs.topology.Wait;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs the real {@code redis-benchmark} on a fabric's first client, with SETs of 64 bytes. */
final class RedisBenchmark {

  private static final long MEASURE_MS = Long.getLong("bench.ms", 2_000);
  private static final Duration WARM_UP_MAX =
      Duration.ofMillis(Long.getLong("bench.warm-up.ms", 60_000));

  /** A service is warm once its compilers take less than this part of a core. */
  private static final double COMPILING_MAX = 0.05;

  /** So many clients, each of which sends so many requests at a time. */
  enum Load {
    ONE(1, 1),
    FIFTY(50, 1),
    PIPELINED(50, 16);

    private final int clients;
    private final int pipeline;

    Load(int clients, int pipeline) {
      this.clients = clients;
      this.pipeline = pipeline;
    }
  }

  record Reading(double perSecond, double meanUs, double p50Us) {}

  final Testbed testbed;
  private final String onClient;
  private final String address;
  private final Map<String, String> environment;

  /** The program takes a number of requests and no duration, so the latest rate gives that. */
  private final Map<Load, Double> rates = new EnumMap<>(Load.class);

  RedisBenchmark(Testbed testbed, InetSocketAddress server, Map<String, String> environment) {
    this.testbed = testbed;
    this.onClient = "nsenter --net=" + testbed.live.hostNamespace("c1");
    this.address = "-h " + server.getHostString() + " -p " + server.getPort();
    this.environment = environment;
  }

  private String command(Load load, long requests) {
    return "%s redis-benchmark %s -t set -d 64 -r 100000 --csv -c %s -P %s -n %s"
        .formatted(onClient, address, load.clients, load.pipeline, requests);
  }

  /** Throws if a connection breaks, or if the server answers with an error. */
  Reading measure(Load load) {
    double rate = rates.getOrDefault(load, 1_000.0 * load.pipeline);
    String said = Command.run(command(load, Math.round(rate * MEASURE_MS / 1e3)), environment);
    List<String> lines = said.replace("\"", "").lines().toList();
    List<String> names = List.of(lines.get(lines.size() - 2).split(",", -1));
    String[] values = lines.getLast().split(",", -1);
    Reading reading =
        new Reading(
            Double.parseDouble(values[names.indexOf("rps")]),
            1e3 * Double.parseDouble(values[names.indexOf("avg_latency_ms")]),
            1e3 * Double.parseDouble(values[names.indexOf("p50_latency_ms")]));
    rates.put(load, reading.perSecond());
    return reading;
  }

  /** The rate of 50 clients on a server that has had no SET yet, including their connecting. */
  double firstRate(Duration time) {
    List<String> endless = List.of(command(Load.FIFTY, Integer.MAX_VALUE).split(" ", -1));
    long startNs = System.nanoTime();
    Process clients = Command.start(ProcessBuilder.Redirect.INHERIT, List.of(), endless, List.of());
    Wait.sleep(time.toMillis());
    if (!clients.isAlive()) {
      throw new IllegalStateException("redis-benchmark has ended early");
    }
    clients.destroyForcibly().onExit().join();
    long tookNs = System.nanoTime() - startNs;
    String sets = info("commandstats").replaceFirst("(?s).*cmdstat_set:calls=(\\d+).*", "$1");
    return Long.parseLong(sets) * 1e9 / tookNs;
  }

  String info(String section) {
    return Command.run("%s redis-cli %s info %s".formatted(onClient, address, section));
  }

  /** Runs all loads until the compilers rest; false if the time ends first. */
  boolean warmUp() {
    return Wait.atMost(WARM_UP_MAX, () -> compilingDuringAllLoads() < COMPILING_MAX);
  }

  private double compilingDuringAllLoads() {
    long startNs = System.nanoTime();
    long compiledNs = ProcessorUse.ofCompilers(testbed.live);
    for (Load load : Load.values()) {
      var _ = measure(load);
    }
    compiledNs = ProcessorUse.ofCompilers(testbed.live) - compiledNs;
    return (double) compiledNs / (System.nanoTime() - startNs);
  }
}
