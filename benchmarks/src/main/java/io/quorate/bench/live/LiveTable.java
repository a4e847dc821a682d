package io.quorate.bench.live;

import io.quorate.bench.Samples;
import io.quorate.bench.live.Entrant.Clients;
import io.quorate.bench.live.Entrant.Reading;
import io.quorate.bench.live.LiveContenders.Setup;
import io.quorate.ovs.topology.UpOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Measures live fabrics beside the same service unreplicated, which is their limit, and Paxos in
 * the switches beside the same replicas on end hosts. Each ratio is of two readings from one round.
 *
 * <p>Each service warms up until its compilers rest, and a reading takes 0.7 s while all other
 * fabrics are stopped ({@code -Dbench.warm-up.ms}, {@code -Dbench.ms} and, for the disk, {@code
 * -Dbench.folder} in {@code BENCH_JAVA_OPTIONS}). The rows {@code shipped} are {@link ShippedRun}s
 * instead. <i>A sync of three logs</i> is the time of a sync when three files begin theirs
 * together.
 *
 * <p>The processor time of an answer is given for the whole <i>machine</i>, which must be idle
 * otherwise; for the fabric's <i>processes</i>; for the <i>busiest</i> of those; and for the thread
 * of the <i>clients</i>. The kernel forwards a frame in the system call that sends it.
 *
 * <p>A reading fails unless all service hosts are in step at its end.
 */
public final class LiveTable {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", "."));
  private static final Path FOLDER = Path.of(System.getProperty("bench.folder", "/var/tmp"));
  private static final @Nullable String BESIDE = System.getProperty("bench.beside");
  private static final String ONE_CLIENT = "kv:clients=1,askers=1";
  private static final String MANY_CLIENTS = "kv:clients=64,askers=1,keys=1000,think=0";

  private static final String[] HEADER = {
    "service: clients",
    "answers/s",
    "p50, µs",
    "mean",
    "p99",
    "processor time of an answer, µs: machine",
    "processes",
    "busiest",
    "clients"
  };

  // The columns of the readings
  private static final int RATE = 0;
  private static final int P50 = 1;
  private static final int MEAN = 2;

  private final LiveContenders contenders;
  private final Samples readings = new Samples();
  private final Samples shipped = new Samples();
  private final Samples others = new Samples();

  /** The titles of the services that are compared. */
  private final Set<List<String>> pairs = new LinkedHashSet<>();

  /** The rows that have been read in this round. */
  private final Set<String> round = new HashSet<>();

  /** The two sides of a ratio take turns at being measured first. */
  private boolean peerIsFirst;

  private final Map<String, Runnable> rows = new LinkedHashMap<>();

  private LiveTable(LiveContenders contenders, RedisTable redis) {
    this.contenders = contenders;
    rows.put("shipped", this::shipped);
    rows.put("default", () -> shipped("wan-three", MANY_CLIENTS));
    rows.put("hosts", this::hosts);
    rows.put("kernel", this::kernel);
    rows.put("fast-path", this::fastPath);
    rows.put("durable", this::durable);
    rows.put("packets", this::packets);
    rows.put("nine", this::nineHosts);
    rows.put("unit", () -> compare(contenders.unpinnedMemcached(), contenders.oneMemcached()));
    rows.put("machine", () -> compare(Setup.VOLATILE, contenders.oneMemcached()));
    rows.put("machine-five", () -> compare(Setup.FIVE_MEMBERS, contenders.oneMemcached()));
    rows.put("memcached", () -> memcached(Setup.THREE_HOSTS, "--no-deterministic"));
    rows.put("memcached-durable", () -> memcached(Setup.DURABLE_THREE_HOSTS, "--no-deterministic"));
    rows.put("deterministic", () -> memcached(Setup.THREE_HOSTS, "--deterministic"));
    rows.put("redis", redis::round);
  }

  /** Arguments: the number of rounds, the rows or "all", the number of leaders to kill. */
  public static void main(String[] args) throws IOException {
    boolean known = true;
    if (Integer.parseInt(args[0]) > 0) {
      try (LiveContenders contenders = new LiveContenders(ROOT, FOLDER);
          RedisTable redis = new RedisTable(ROOT, FOLDER)) {
        known = new LiveTable(contenders, redis).run(args[0], args[1]);
        redis.print();
      }
    }
    if (!known) {
      System.exit(2);
    }
    int kills = Integer.parseInt(args[2]);
    if (kills > 0) {
      Path file = ROOT.resolve("fabrics/wan-three-kv.yaml");
      try (Testbed testbed = Testbed.make(file, FOLDER, true, UpOptions.defaults());
          LoadGenerator clients = new LoadGenerator(testbed.live)) {
        System.out.println(new FailoverTrial(testbed, clients).run(kills));
      }
    }
  }

  /** False if a row is unknown. */
  private boolean run(String rounds, String names) {
    List<String> chosen =
        names.equals("all") ? List.copyOf(rows.keySet()) : List.of(names.split(",", -1));
    rows.put("curve", this::curve); // Only on request.
    if (!rows.keySet().containsAll(chosen)) {
      System.err.println("benchmarks/run: --rows takes some of " + String.join(",", rows.keySet()));
      return false;
    }
    Samples.repeat(
        rounds,
        () -> {
          round.clear();
          chosen.forEach(name -> Objects.requireNonNull(rows.get(name)).run());
          peerIsFirst = !peerIsFirst;
        });
    print(shipped, 0, "live run", "answers/s", "p50, µs", "mean, µs", "p99, µs", "machine, µs");
    Samples byService = readings.sorted(Comparator.comparing(row -> row.split(":", -1)[0]));
    print(byService, 1, HEADER);
    if (!pairs.isEmpty()) {
      printRatios();
    }
    print(others, 2, "figure", "median (min – max)");
    return true;
  }

  private static void print(Samples table, int decimals, String... header) {
    if (!table.rows().isEmpty()) {
      table.print(decimals, header);
      System.out.println();
    }
  }

  private void printRatios() {
    System.out.printf(
        "| ratio | one client: p50 | mean | polling: p50 | mean | rate of %s |%n", Clients.MANY);
    System.out.println("| --- |" + " ---: |".repeat(5));
    for (List<String> pair : pairs) {
      System.out.printf(
          "| %s | %s | %s | %s | %s | %s |%n",
          String.join(" ÷ ", pair),
          ratio(pair, Clients.ONE, P50),
          ratio(pair, Clients.ONE, MEAN),
          ratio(pair, Clients.ONE_POLLING, P50),
          ratio(pair, Clients.ONE_POLLING, MEAN),
          ratio(pair, Clients.MANY, RATE));
    }
    System.out.println();
  }

  private String ratio(List<String> pair, Clients clients, int column) {
    return readings
        .series(row(pair.getFirst(), clients), column)
        .ratioTo(readings.series(row(pair.getLast(), clients), column));
  }

  private static String row(String title, Clients clients) {
    return title + ": " + clients;
  }

  /** Measures a service, unless this round has. */
  private void read(Entrant entrant, Clients clients) {
    String row = row(entrant.title(), clients);
    if (round.add(row)) {
      Reading got = entrant.measure(clients);
      readings.add(
          row,
          got.perSecond(),
          got.p50Us(),
          got.meanUs(),
          got.p99Us(),
          got.usOf(got.busy().machine()),
          got.usOf(got.busy().processes()),
          got.usOf(got.busy().busiest()),
          got.usOf(got.clients()));
    }
  }

  private void compare(Entrant one, Entrant other) {
    pairs.add(List.of(one.title(), other.title()));
    for (Clients clients : List.of(Clients.ONE, Clients.ONE_POLLING, Clients.MANY)) {
      inTurn(one, other).forEach(each -> read(each, clients));
    }
  }

  private <T> List<T> inTurn(T own, T peer) {
    return peerIsFirst ? List.of(peer, own) : List.of(own, peer);
  }

  /** Compares a fabric with its peer and, given {@code --beside}, with the other checkout's. */
  private void compare(Setup setup, Entrant peer) {
    compare(contenders.inSwitches(setup), peer);
    if (BESIDE != null) {
      compare(contenders.inSwitches(setup), contenders.beside(Path.of(BESIDE), setup));
    }
  }

  private void shipped() {
    for (String fabric : List.of("wan-three", "wan-three-kv")) {
      shipped(fabric, ONE_CLIENT);
      shipped(fabric, MANY_CLIENTS);
    }
  }

  /** Runs a shipped fabric, unless this round has; given {@code --beside}, in both checkouts. */
  private void shipped(String fabric, String workload) {
    String row = fabric + " --workload " + workload;
    if (!round.add(row)) {
      return;
    }
    if (BESIDE == null) {
      shipped(row, ShippedRun.of(ROOT, fabric, workload));
      return;
    }
    String peer = row + ", other checkout";
    for (String each : inTurn(row, peer)) {
      shipped(each, ShippedRun.of(each.equals(row) ? ROOT : Path.of(BESIDE), fabric, workload));
    }
    boolean isMany = workload.equals(MANY_CLIENTS);
    int column = isMany ? RATE : P50;
    others.add(
        row + (isMany ? ": rate" : ": p50") + " ÷ other checkout",
        shipped.series(row, column).over(shipped.series(peer, column)).values().getLast());
  }

  private void shipped(String row, ShippedRun run) {
    shipped.add(row, run.perSecond(), run.p50Us(), run.meanUs(), run.p99Us(), run.processorUs());
  }

  private void hosts() {
    compare(Setup.VOLATILE, contenders.onHosts());
    compare(contenders.inSwitches(Setup.VOLATILE), contenders.unreplicatedMachine());
  }

  private void fastPath() {
    compare(Setup.VOLATILE, contenders.inSwitches(Setup.VOLATILE, "--no-fast-path"));
    withAndWithout(Setup.THREE_HOSTS, "--no-deterministic");
    withAndWithout(Setup.DURABLE_THREE_HOSTS, "--no-deterministic");
    withAndWithout(Setup.THREE_HOSTS, "--deterministic");
  }

  private void withAndWithout(Setup setup, String mode) {
    compare(
        contenders.memcached(ROOT, setup, mode),
        contenders.memcached(ROOT, setup, mode + " --no-fast-path"));
  }

  /** What is left without the fast path, or without any XDP; and the fast path's share. */
  private void kernel() {
    Entrant without = contenders.inSwitches(Setup.VOLATILE, "--no-fast-path");
    compare(without, contenders.onHosts("--no-fast-path"));
    compare(
        contenders.inSwitches(Setup.VOLATILE, "--datapath", "userspace"),
        contenders.inSwitches(Setup.VOLATILE));
    for (Clients clients : List.of(Clients.ONE, Clients.MANY)) {
      others.add(
          "the share of the requests that the kernel orders with " + clients,
          contenders.inSwitches(Setup.VOLATILE).kernelShare(clients));
    }
  }

  private void durable() {
    compare(contenders.inSwitches(Setup.DURABLE), contenders.unreplicatedMachine());
    others.add("a sync of three logs, µs", BareSync.medianUs(FOLDER, 3));
  }

  private void packets() {
    compare(Setup.THREE_HOSTS, contenders.unreplicatedServer());
  }

  private void nineHosts() {
    compare(contenders.inSwitches(Setup.DURABLE_NINE_HOSTS), contenders.unreplicatedServer());
  }

  private void memcached(Setup setup, String option) {
    Entrant replicated = contenders.memcached(ROOT, setup, option);
    compare(replicated, contenders.oneMemcached());
    if (BESIDE != null) {
      compare(replicated, contenders.memcached(Path.of(BESIDE), setup, option));
    }
  }

  /** Latency over load. */
  private void curve() {
    for (int count : List.of(1, 4, 16, 64, 256)) {
      Clients clients = new Clients(count, false);
      read(contenders.inSwitches(Setup.VOLATILE), clients);
      read(contenders.onHosts(), clients);
      read(contenders.unreplicatedMachine(), clients);
    }
  }
}
