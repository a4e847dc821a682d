package io.quorate.bench.node;

import static io.quorate.bench.node.NodeTable.seconds;

import io.quorate.bench.Rows;
import io.quorate.bench.Samples;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What a stopped follower, a large snapshot and idle groups cost three nodes.
 *
 * <p>Where the three share a few cores, a stopped follower leaves its part to the others, so that
 * row shows only that nothing stalls.
 *
 * <p>System properties: {@code bench.warmup}, {@code bench.seconds} and {@code bench.stopped} in
 * seconds, {@code bench.state} in MiB, and {@code bench.folder}.
 */
public final class NodeCosts {

  private static final int CALLERS = 64;
  private static final int IDLE_GROUPS = 1_000;
  private static final int STATE_MIB = Integer.getInteger("bench.state", 1024);
  private static final Duration PERIOD = seconds("seconds", 5);

  private final Samples latency = new Samples();
  private final Samples idle = new Samples();

  private NodeCosts() {}

  /**
   * The arguments are the number of rounds, and {@code all}, {@code busy} or {@code idle}. The
   * follower is stopped only once.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    int rounds = Integer.parseInt(args[0]);
    List<String> rows = Rows.chosen(args[1], List.of("busy", "idle"));
    NodeCosts costs = new NodeCosts();
    if (rows.contains("busy")) {
      try (Cluster cluster = new Cluster(Contender.QUORATE, STATE_MIB + 1024)) {
        cluster.settle(CALLERS);
        cluster.load(CALLERS, seconds("warmup", 30));
        NodeTable.awaitCompilers(cluster);
        costs.stopFollower(cluster);
        costs.snapshot(cluster, rounds);
      }
      costs.latency.print(
          2,
          "64 callers",
          "p99 without, ms",
          "p99 with, ms",
          "ratio of p99",
          "ratio of rates",
          "failed");
      System.out.println();
    }
    if (rows.contains("idle")) {
      try (Cluster cluster = new Cluster(Contender.QUORATE, 1024)) {
        costs.idleGroups(cluster, rounds);
      }
      costs.idle.print(1, "1,000 idle groups", "% of a core", "KB a group");
    }
  }

  private void stopFollower(Cluster cluster) throws IOException, InterruptedException {
    Measurement without = cluster.measure(CALLERS, PERIOD).load();
    cluster.pause(3);
    compare("a stopped follower", without, cluster.load(CALLERS, seconds("stopped", 60)));
    cluster.resume(3);
    awaitCatchUp(cluster, 3);
  }

  /** A member answers a command when it has executed it. */
  private static void awaitCatchUp(Cluster cluster, int id) throws IOException {
    if (Measurement.parse(cluster.ask(id, "load 1 0")).failures() > 0) {
      throw new IOException("member " + id + " does not catch up");
    }
  }

  private void snapshot(Cluster cluster, int rounds) throws IOException, InterruptedException {
    cluster.ask(1, "grow " + STATE_MIB);
    for (int round = 0; round < rounds; round++) {
      // After these, no member's log is long enough to start a snapshot of its own accord.
      cluster.askAll("snapshot 0");
      Measurement without = cluster.measure(CALLERS, PERIOD).load();
      Measurement with = Measurement.parse(cluster.ask(1, "snapshot " + CALLERS));
      compare("the leader's snapshot of " + STATE_MIB + " MiB", without, with);
    }
  }

  private void compare(String row, Measurement without, Measurement with) {
    latency.add(
        row,
        without.p99Ns() / 1e6,
        with.p99Ns() / 1e6,
        with.p99Ns() / (double) without.p99Ns(),
        with.perSecond() / without.perSecond(),
        (double) with.failures());
  }

  private void idleGroups(Cluster cluster, int rounds) throws IOException, InterruptedException {
    List<String> memoryBefore = cluster.askAll("memory");
    cluster.askAll("join " + IDLE_GROUPS);
    cluster.ask(1, "use " + IDLE_GROUPS);
    Thread.sleep(seconds("warmup", 30));
    List<String> memoryAfter = cluster.askAll("memory");
    for (int round = 0; round < rounds; round++) {
      List<Duration> cpuBefore = IntStream.rangeClosed(1, 3).mapToObj(cluster::cpuTime).toList();
      Thread.sleep(PERIOD);
      for (int i = 0; i < 3; i++) {
        long cpuNs = cluster.cpuTime(i + 1).minus(cpuBefore.get(i)).toNanos();
        long bytes = Long.parseLong(memoryAfter.get(i)) - Long.parseLong(memoryBefore.get(i));
        idle.add("node " + (i + 1), 100.0 * cpuNs / PERIOD.toNanos(), bytes / 1e3 / IDLE_GROUPS);
      }
    }
  }
}
