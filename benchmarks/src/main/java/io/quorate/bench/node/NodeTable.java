package io.quorate.bench.node;

import io.quorate.bench.Samples;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Three durable nodes beside Aeron Cluster, Apache Ratis and SOFAJRaft. All JVMs stay warm for the
 * whole run, and are stopped while another system is measured.
 *
 * <p>Each system is measured once as soon as it has a leader. It then warms up for 12 s, and until
 * its compilers are quiet, for at most 120 s. Each round measures every system for 2 s a row. A
 * preloaded library counts {@code fsync} and {@code fdatasync}; syncs and processor time are sums
 * over the three members. {@code -Dbench.warmup}, {@code -Dbench.compile}, {@code -Dbench.seconds}
 * and {@code -Dbench.folder} in {@code BENCH_JAVA_OPTIONS} change the times and the disk. {@code
 * -Dbench.systems} is a regular expression for the names of {@link Contender}; {@code .*} adds
 * Ratis, and SOFAJRaft with its defaults.
 *
 * <p>Quorate has its defaults, and takes snapshots; the peers take none. Ratis and SOFAJRaft run
 * with their defaults, and with larger batches and less bookkeeping ({@code tune} in {@code
 * RatisMember} and {@code JRaftMember}). Ratis always has an election timeout of 1 s, like
 * SOFAJRaft and Quorate. Aeron has an appointed leader, and the shared threads that its
 * documentation advises for few cores; its idle threads back off or yield, since sleeping is
 * slower. It has datagrams of 8 KiB and no bounds checks. Its commands pass a client and shared
 * memory, whereas the others are called directly. A ratio is to a peer's best setting, round by
 * round.
 */
public final class NodeTable {

  private static final List<Integer> CALLERS = List.of(1, 64, 1024);
  private static final int COMPILE_PERCENT_MAX = 10;
  private static final int HEAP_MIB = 1024;
  private static final String SYSTEMS =
      System.getProperty("bench.systems", "quorate|aeron.*|jraft_tuned");
  private static final int COLD_CALLERS = 64;
  private static final int RATE = 0;
  private static final int MEAN = 1;
  private static final int P50 = 2;
  private static final int P99 = 3;
  private static final int COMPILING = 6;

  private final List<Cluster> clusters = new ArrayList<>();
  private final Samples samples = new Samples();

  private NodeTable() {}

  /** The argument is the number of rounds. */
  public static void main(String[] args) throws IOException, InterruptedException {
    NodeTable table = new NodeTable();
    try {
      for (Contender contender : Contender.values()) {
        if (contender.name().matches("(?i)" + SYSTEMS)) {
          table.warmUp(contender);
        }
      }
      for (int round = 0; round < Integer.parseInt(args[0]); round++) {
        for (Cluster cluster : table.clusters) {
          table.measure(cluster);
        }
      }
      table.print();
    } finally {
      table.clusters.forEach(Cluster::close);
    }
  }

  static Duration seconds(String name, int fallback) {
    return Duration.ofSeconds(Integer.getInteger("bench." + name, fallback));
  }

  private void warmUp(Contender contender) throws IOException, InterruptedException {
    System.err.println("warming up " + contender.title());
    Cluster cluster = new Cluster(contender, HEAP_MIB);
    clusters.add(cluster);
    add(row(contender, COLD_CALLERS) + ", cold", cluster, COLD_CALLERS);
    // One caller comes last: that leaves the compiler a processor to finish its work.
    for (int callers : CALLERS.reversed()) {
      cluster.settle(callers);
      cluster.load(callers, seconds("warmup", 12).dividedBy(CALLERS.size()));
    }
    awaitCompilers(cluster);
    cluster.pause(1, 2, 3);
  }

  /** Goes on until the compilers are quiet: on few cores, three JVMs take minutes for that. */
  static void awaitCompilers(Cluster cluster) throws IOException, InterruptedException {
    long deadlineNs = System.nanoTime() + seconds("compile", 120).toNanos();
    boolean busy = true;
    while (busy && System.nanoTime() - deadlineNs < 0) {
      busy = false;
      for (int callers : CALLERS) {
        busy |=
            cluster.measure(callers, Duration.ofSeconds(1)).compilePercent() > COMPILE_PERCENT_MAX;
      }
    }
    if (busy) {
      System.err.println(cluster.contender().title() + " is still compiling: its figures are low");
    }
  }

  private void measure(Cluster cluster) throws IOException, InterruptedException {
    cluster.resume(1, 2, 3);
    for (int callers : CALLERS) {
      add(row(cluster.contender(), callers), cluster, callers);
    }
    cluster.pause(1, 2, 3);
  }

  private void add(String row, Cluster cluster, int callers)
      throws IOException, InterruptedException {
    Cluster.Run run = cluster.measure(callers, seconds("seconds", 2));
    Measurement load = run.load();
    samples.add(
        row,
        load.perSecond(),
        load.meanNs() / 1e3,
        load.p50Ns() / 1e3,
        load.p99Ns() / 1e3,
        run.syncs() * 1e3 / load.commands(),
        run.cpuTime().toNanos() / (double) load.commands(),
        run.compilePercent());
  }

  private static String row(Contender contender, int callers) {
    return contender.title() + ": " + callers;
  }

  private void print() {
    samples.print(
        0,
        "system: callers",
        "commands a second",
        "mean, µs",
        "p50, µs",
        "p99, µs",
        "syncs per 1,000 commands",
        "CPU a command, ns",
        "JIT, % of the time");
    if (clusters.size() > 1 && clusters.getFirst().contender() == Contender.QUORATE) {
      System.out.println();
      CALLERS.forEach(this::printRatio);
    }
  }

  /** Compares each figure with that of a peer's setting which is best at it. */
  private void printRatio(int callers) {
    Map<String, List<Contender>> settings =
        clusters.stream()
            .skip(1)
            .map(Cluster::contender)
            .collect(
                Collectors.groupingBy(Contender::system, LinkedHashMap::new, Collectors.toList()));
    settings.forEach((system, peers) ->
        System.out.printf(
            "%s callers, beside %s: rate %s; p50 %s; mean %s; p99 %s%n",
            callers,
            system,
            ratio(peers, callers, RATE),
            ratio(peers, callers, P50),
            ratio(peers, callers, MEAN),
            ratio(peers, callers, P99)));
  }

  private String ratio(List<Contender> settings, int callers, int column) {
    Comparator<Contender> byFigure =
        Comparator.comparingDouble(each -> samples.series(row(each, callers), column).median());
    Contender peer = Collections.max(settings, column == RATE ? byFigure : byFigure.reversed());
    Samples.Series ours = samples.series(row(Contender.QUORATE, callers), column);
    boolean isCompiling =
        samples.series(row(peer, callers), COMPILING).median() > COMPILE_PERCENT_MAX;
    return ours.ratioTo(samples.series(row(peer, callers), column))
        + (isCompiling ? ", while the peer was still compiling" : "");
  }
}
