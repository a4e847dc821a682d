package io.quorate.bench.live;

import io.quorate.bench.Samples;
import io.quorate.bench.live.LiveContenders.Entrant;
import io.quorate.bench.live.LiveContenders.Reading;
import io.quorate.bench.live.LiveContenders.Setup;
import io.quorate.ovs.topology.UpOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Measures live fabrics beside those of releases, and Paxos behind the switches beside the same
 * core on end hosts. Each ratio is of two readings from the same round.
 *
 * <p>Each service warms up once for 8 s (with packets 64 s, until the compilers are done), and a
 * reading takes 1 s while all other fabrics are stopped ({@code -Dbench.warm-up.ms}, {@code
 * -Dbench.ms} and, for the disk, {@code -Dbench.folder} in {@code BENCH_JAVA_OPTIONS}). Each ratio
 * is of two readings from one round. <i>One sync of three logs</i> is the time of a sync when three
 * files begin theirs together.
 *
 * <p><b>On end hosts</b> the same replicas and state machine run on one host of each member's
 * switch. The switches, links, datapath, clients, JVM flags and priorities are the same. The hosts
 * use UDP sockets, as ordinary programs do, or the raw ports of a switch process. The
 * <i>unreplicated</i> service is the state machine alone, on the leader's host. The rows {@code
 * curve} read them with 1 to 256 clients.
 *
 * <p>On one machine a switch's process is attached like a host, by a veth pair, so a frame crosses
 * as many links either way. The hosts with raw ports have all that a switch's process has: its
 * ring, its shared event loop, and frames that hold several messages. Those with UDP sockets have a
 * thread each, and send a datagram for each message.
 */
public final class LiveTable {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", "."));
  private static final Path FOLDER = Path.of(System.getProperty("bench.folder", "/var/tmp"));
  private static final int CLIENTS = 64;
  private static final List<Integer> CURVE = List.of(1, 4, 16, CLIENTS, 256);
  private static final String RELEASE = ReleasedCommand.UNCACHED;

  /** By service, and then by the number of clients. */
  private static final Comparator<String> ROW_ORDER =
      Comparator.<String, String>comparing(row -> row.replaceFirst("\\d+$", ""))
          .thenComparingInt(String::length)
          .thenComparing(row -> row);

  private final LiveContenders contenders;
  private final Samples ratios = new Samples();
  private final Samples readings = new Samples();
  private final Samples syncs = new Samples();

  /** The readings of this round, by their rows. */
  private final Map<String, Reading> round = new HashMap<>();

  private final Map<String, Runnable> rows = new LinkedHashMap<>();

  private LiveTable(LiveContenders contenders) {
    this.contenders = contenders;
    rows.put("volatile", () -> latency(Setup.VOLATILE, RELEASE, "0.15"));
    rows.put("packets", this::packets);
    rows.put("proofs", this::proofs);
    rows.put("memcached", this::memcached);
    rows.put("durable", this::durable);
    rows.put("rate", this::rate);
    rows.put("hosts", this::hosts);
    rows.put("kernel", () -> List.of(Setup.VOLATILE, Setup.THREE_HOSTS).forEach(this::kernel));
    rows.put("curve", this::curve);
  }

  /** Arguments: the number of rounds, the rows or "all", the number of leaders to kill. */
  public static void main(String[] args) throws IOException {
    boolean known = true;
    if (Integer.parseInt(args[0]) > 0) {
      try (LiveContenders contenders = new LiveContenders(ROOT, FOLDER)) {
        known = new LiveTable(contenders).run(args[0], args[1]);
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
    if (!rows.keySet().containsAll(chosen)) {
      System.err.println("benchmarks/run: --rows takes some of " + String.join(",", rows.keySet()));
      return false;
    }
    Samples.repeat(
        rounds,
        () -> {
          round.clear();
          chosen.forEach(name -> Objects.requireNonNull(rows.get(name)).run());
        });
    ratios.print(2, "ratio", "median (min – max)");
    System.out.println();
    readings
        .sorted(ROW_ORDER)
        .print(0, "service, clients", "commits/s", "p50, µs", "p99, µs", "CPU, µs a commit");
    if (!syncs.rows().isEmpty()) {
      System.out.println();
      syncs.print(0, "the disk alone", "p50, µs");
    }
    return true;
  }

  private Reading read(Entrant entrant, int clients) {
    return round.computeIfAbsent(
        entrant.title() + ", " + clients,
        row -> {
          Reading read = entrant.measure(clients);
          readings.add(row, read.perSecond(), read.p50Us(), read.p99Us(), read.cpuUs());
          return read;
        });
  }

  private void latency(Setup setup, String release, String aim) {
    ratios.add(
        "%s, one client, p50 ÷ %s (aim ≤ %s)".formatted(setup.title, release, aim),
        read(contenders.today(setup), 1).p50Us()
            / read(contenders.released(setup, release), 1).p50Us());
  }

  private void durable() {
    double volatileUs = read(contenders.today(Setup.VOLATILE), 1).p50Us();
    double durableUs = read(contenders.today(Setup.DURABLE), 1).p50Us();
    double syncUs = BareSync.medianUs(FOLDER, 3);
    syncs.add("a sync, while three logs sync", syncUs);
    ratios.add(
        "durable, one client, p50 ÷ (volatile + one sync of three logs) (aim ≤ 1.3)",
        durableUs / (volatileUs + syncUs));
  }

  private void packets() {
    String release = ReleasedCommand.UNLOGGED;
    latency(Setup.THREE_HOSTS, release, "0.4");
    rate(Setup.THREE_HOSTS, release, "2.2");
    latency(Setup.PACKETS, release, "0.55");
    rate(Setup.PACKETS, release, "1.7");
    rate(Setup.DURABLE_PACKETS, release, "1.5");
  }

  /** What the digests of replies cost. Each version is started by its own launcher. */
  private void proofs() {
    String release = ReleasedCommand.UNPROVED;
    Entrant today = contenders.launched(Setup.THREE_HOSTS, null);
    Entrant before = contenders.launched(Setup.THREE_HOSTS, release);
    ratios.add(
        "%s, one client, p50 ÷ %s (aim ≤ 1.1)".formatted(Setup.THREE_HOSTS.title, release),
        read(today, 1).p50Us() / read(before, 1).p50Us());
    ratios.add(
        "%s, %d clients, commits/s ÷ %s (aim ≥ 0.9)"
            .formatted(Setup.THREE_HOSTS.title, CLIENTS, release),
        read(today, CLIENTS).perSecond() / read(before, CLIENTS).perSecond());
  }

  /** What the log's clock costs. */
  private void memcached() {
    Entrant with = contenders.memcached(true);
    Entrant without = contenders.memcached(false);
    ratios.add(
        "memcached, one client, p50 with --deterministic ÷ without (aim ≤ 1.25)",
        read(with, 1).p50Us() / read(without, 1).p50Us());
    ratios.add(
        "memcached, %d clients, commits/s with --deterministic ÷ without (aim ≥ 0.7)"
            .formatted(CLIENTS),
        read(with, CLIENTS).perSecond() / read(without, CLIENTS).perSecond());
  }

  private void rate() {
    rate(Setup.VOLATILE, RELEASE, "3");
    rate(Setup.DURABLE, RELEASE, "3");
  }

  private void rate(Setup setup, String release, String aim) {
    ratios.add(
        "%s, %d clients, commits/s ÷ %s (aim ≥ %s)".formatted(setup.title, CLIENTS, release, aim),
        read(contenders.today(setup), CLIENTS).perSecond()
            / read(contenders.released(setup, release), CLIENTS).perSecond());
  }

  private void hosts() {
    hosts(EndHosts.UDP_SOCKETS, " (aim ≥ 1.5)", " (aim ≤ 0.9)");
    hosts(EndHosts.RAW_PORTS, " (aim ≥ 1.3)", " (aim ≤ 0.7)");
    hosts(EndHosts.UNREPLICATED, "", " (aim ≤ 2)");
  }

  private void hosts(EndHosts kind, String rateAim, String latencyAim) {
    Entrant switches = contenders.today(Setup.VOLATILE);
    Entrant hosts = contenders.onHosts(kind);
    ratios.add(
        "behind the switches ÷ %s: commits/s of %d clients%s"
            .formatted(kind.title, CLIENTS, rateAim),
        read(switches, CLIENTS).perSecond() / read(hosts, CLIENTS).perSecond());
    ratios.add(
        "behind the switches ÷ %s: p50 of one client%s".formatted(kind.title, latencyAim),
        read(switches, 1).p50Us() / read(hosts, 1).p50Us());
  }

  /** What the fast path gains, and how much of the work it takes. */
  private void kernel(Setup setup) {
    Entrant with = contenders.today(setup);
    Entrant without = contenders.withoutFastPath(setup);
    ratios.add(
        setup.title + ", one client, p50 ÷ --no-fast-path (aim ≤ 0.75)",
        read(with, 1).p50Us() / read(without, 1).p50Us());
    ratios.add(
        "%s, %d clients, commits/s ÷ --no-fast-path".formatted(setup.title, CLIENTS),
        read(with, CLIENTS).perSecond() / read(without, CLIENTS).perSecond());
    for (int clients : List.of(1, CLIENTS)) {
      ratios.add(
          "%s, the kernel's share with %d (aim ≥ 0.95)".formatted(setup.title, clients),
          with.kernelShare(clients));
    }
  }

  /** Latency over load. */
  private void curve() {
    List<Entrant> entrants =
        List.of(
            contenders.today(Setup.VOLATILE),
            contenders.onHosts(EndHosts.UDP_SOCKETS),
            contenders.onHosts(EndHosts.UNREPLICATED));
    entrants.forEach(entrant -> CURVE.forEach(clients -> read(entrant, clients)));
  }
}
