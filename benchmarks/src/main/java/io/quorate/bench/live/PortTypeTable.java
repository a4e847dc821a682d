package io.quorate.bench.live;

import io.quorate.bench.Samples;
import io.quorate.bench.live.MeasuredFabric.Load;
import io.quorate.ovs.topology.PortType;
import io.quorate.ovs.topology.TopologyException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures {@code wan-three-kv} on ovs-vswitchd, without a cache, beside the switch alone: plain,
 * batched, and with AF_XDP ports. Each fabric warms up once, and they take turns in every round.
 */
public final class PortTypeTable {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", "."));
  private static final Path FOLDER = Path.of(System.getProperty("bench.folder", "/var/tmp"));
  private static final Path PLAIN = ROOT.resolve("fabrics/wan-three-kv.yaml");
  private static final Path BATCHED = ROOT.resolve("benchmarks/wan-three-kv-batched.yaml");
  private static final int CLIENTS = 64;
  private static final int MANY_CLIENTS = 1_024;

  private final Path program;
  private final Samples ratios = new Samples();
  private final Samples loads = new Samples();
  private final Samples processors = new Samples();
  private final Samples floods = new Samples();
  private final Samples bare = new Samples();

  private final List<String> absent = new ArrayList<>();

  /** What one round measured of one type of port. */
  private record Ports(double framesPerSecond, Load many, Load one) {}

  private PortTypeTable(Path program) {
    this.program = program;
  }

  /** Arguments: the number of rounds, the C program. */
  public static void main(String[] args) {
    PortTypeTable table = new PortTypeTable(Path.of(args[1]));
    table.measure(args[0]);
    table.print();
  }

  private void measure(String rounds) {
    try (MeasuredFabric system = new MeasuredFabric("system", PLAIN, FOLDER, PortType.SYSTEM);
        MeasuredFabric batched = new MeasuredFabric("batched", BATCHED, FOLDER, PortType.SYSTEM)) {
      system.warmUp(CLIENTS);
      batched.warmUp(CLIENTS);
      List<MeasuredFabric> xdp = xdpFabrics();
      Samples.repeat(
          rounds,
          () -> {
            batches(batched);
            Ports base = ports(system);
            latency(system, base.one());
            xdp.forEach(each -> compare(each.name(), ports(each), base));
          });
      xdp.forEach(MeasuredFabric::close);
    }
  }

  private List<MeasuredFabric> xdpFabrics() {
    List<MeasuredFabric> fabrics = new ArrayList<>();
    for (PortType type : List.of(PortType.AFXDP, PortType.AFXDP_NONPMD)) {
      try {
        fabrics.add(new MeasuredFabric(type.word(), PLAIN, FOLDER, type));
      } catch (TopologyException e) {
        absent.add(type.word() + " ports were not measured: " + e.getMessage());
        continue;
      }
      fabrics.getLast().warmUp(CLIENTS);
    }
    return fabrics;
  }

  private void batches(MeasuredFabric fabric) {
    double forwarded = flood(fabric);
    for (int clients : List.of(CLIENTS, MANY_CLIENTS)) {
      Load load = load(fabric, clients);
      ratios.add(
          "batched, %d clients ÷ the switch's limit%s"
              .formatted(clients, clients == CLIENTS ? " (aim ≥ 0.9)" : ""),
          load.perSecond() * load.framesPerCommit() / forwarded);
    }
  }

  private Ports ports(MeasuredFabric fabric) {
    return new Ports(flood(fabric), load(fabric, CLIENTS), load(fabric, 1));
  }

  private void latency(MeasuredFabric fabric, Load one) {
    double outerUs = fabric.baseline(program, SwitchBaseline::clientAndLeader)[0];
    double innerUs = fabric.baseline(program, SwitchBaseline::leaderAndFollower)[0];
    double syncUs = BareSync.medianUs(FOLDER, 1);
    double bareUs = outerUs + innerUs;
    ratios.add("one client, p50 ÷ two bare round trips (aim ≤ 1.6)", one.latencyUs(50) / bareUs);
    ratios.add("the same for those round trips plus a bare sync", (bareUs + syncUs) / bareUs);
    bare.add("bare round trip, client and leader", outerUs);
    bare.add("bare round trip, leader and follower", innerUs);
    bare.add("bare sync", syncUs);
  }

  private void compare(String name, Ports xdp, Ports system) {
    String row =
        name + " ÷ system ports, %s" + (name.equals(PortType.AFXDP.word()) ? " (aim ≥ 1.4)" : "");
    ratios.add(row.formatted("frames forwarded"), xdp.framesPerSecond() / system.framesPerSecond());
    ratios.add(
        row.formatted("commits of one client"), xdp.one().perSecond() / system.one().perSecond());
    ratios.add(
        row.formatted("commits of " + CLIENTS + " clients"),
        xdp.many().perSecond() / system.many().perSecond());
  }

  private double flood(MeasuredFabric fabric) {
    SwitchBaseline.Forwarding flood = fabric.baseline(program, SwitchBaseline::forwarding);
    floods.add(fabric.name(), flood.perSecond(), flood.cpuNs());
    return flood.perSecond();
  }

  private Load load(MeasuredFabric fabric, int clients) {
    Load load = fabric.load(clients);
    String row = fabric.name() + ", " + clients;
    loads.add(
        row,
        load.perSecond(),
        load.latencyUs(50),
        load.latencyUs(99),
        (double) load.switchCpuNs() / load.frames());
    processors.add(
        row,
        load.framesPerCommit(),
        load.cores(load.switchCpuNs()),
        load.cores(load.replicasCpuNs()),
        load.cores(load.clients().cpuNs()));
    return load;
  }

  private void print() {
    ratios.print(2, "ratio", "median (min – max)");
    System.out.println();

    bare.print(0, "without replicas, system ports", "p50, µs");
    System.out.println();
    floods.print(0, "the switch alone", "frames/s", "switch CPU, ns a frame");
    System.out.println();
    loads.print(0, "fabric, clients", "commits/s", "p50, µs", "p99, µs", "switch CPU, ns a frame");
    System.out.println();
    processors.print(
        2, "fabric, clients", "frames a commit", "cores: switch", "replicas", "clients");
    absent.forEach(line -> System.out.println("\n" + line));
  }
}
