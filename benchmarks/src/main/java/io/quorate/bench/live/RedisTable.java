package io.quorate.bench.live;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.bench.Command;
import io.quorate.bench.Samples;
import io.quorate.bench.live.ClientCodec.Server;
import io.quorate.bench.live.RedisBenchmark.Load;
import io.quorate.bench.live.RedisBenchmark.Reading;
import io.quorate.fabric.Host;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares the Redis recipe with Redis's own replication, and with a single Redis. All run on the
 * recipe's network, and each is stopped while another is measured.
 *
 * <p>The peers' switches only forward. {@code peers/wait.c} adds the {@code WAIT} to the requests.
 */
final class RedisTable implements AutoCloseable {

  private static final String RECIPE = "examples/servers/redis/";
  private static final Duration FIRST_TIME = Duration.ofSeconds(5);

  /** Where {@code live up} keeps its logs by default; this is memory. */
  private static final Path RUN = Path.of("/run");

  /** The replicas get their first copy at once, and their links outlast the fabric's pauses. */
  private static final String PEER =
      "exec redis-server --save '' --protected-mode no --repl-diskless-sync-delay 0"
          + " --repl-timeout 86400";

  private static final String[] HEADER = {
    "Redis", "one client: p50, µs", "mean", "50 clients: answers/s", "with -P 16"
  };

  /** The column of the samples with the rate of 50 clients. */
  private static final int RATE = 2;

  private enum Row {
    README("the README's command"),
    DIRECT("--links direct --no-record"),
    DISK("the same, on a disk"),
    VOLATILE("the same, volatile"),
    WAIT("its own replication with WAIT"),
    SINGLE("not replicated");

    final String title;

    Row(String title) {
      this.title = title;
    }

    boolean isPeer() {
      return this == WAIT || this == SINGLE;
    }
  }

  private final Path checkout;
  private final Path disk;
  private final Path folder;
  private final List<Testbed> testbeds = new ArrayList<>();
  private final Map<Row, RedisBenchmark> started = new EnumMap<>(Row.class);
  private final Map<Row, Double> firstRates = new EnumMap<>(Row.class);
  private final Samples readings = new Samples();

  RedisTable(Path checkout, Path disk) throws IOException {
    this.checkout = checkout;
    this.disk = disk;
    this.folder = Files.createTempDirectory(disk, "qb");
  }

  /** Measures every row once. The first round starts all services beforehand. */
  void round() {
    for (Row row : Row.values()) {
      started.computeIfAbsent(row, this::startWarm);
    }
    started.forEach(this::measure);
  }

  private void measure(Row row, RedisBenchmark redis) {
    Testbed testbed = redis.testbed;
    testbed.resume();
    testbed.awaitLed();
    Wait.until("a host stays out of step", () -> row.isPeer() || testbed.areHostsInStep());
    Reading one = redis.measure(Load.ONE);
    double rate = redis.measure(Load.FIFTY).perSecond();
    double pipelined = redis.measure(Load.PIPELINED).perSecond();
    if (!row.isPeer() && !testbed.areHostsInStep()) {
      throw new IllegalStateException(row.title + " has lost a host: " + testbed.statuses());
    }
    testbed.pause();
    readings.add(row.title, one.p50Us(), one.meanUs(), rate, pipelined);
  }

  private RedisBenchmark startWarm(Row row) {
    String fabric =
        UncheckedIo.get(() -> Files.readString(checkout.resolve(RECIPE + "fabric.yaml")));
    String inMemory = fabric.replace("durability: durable", "durability: volatile");
    RedisBenchmark redis =
        switch (row) {
          case README -> replicated(fabric, disk, List.of());
          case DIRECT -> replicated(fabric, RUN, Testbed.TUNED);
          case DISK -> replicated(fabric, disk, Testbed.TUNED);
          case VOLATILE -> replicated(inMemory, RUN, Testbed.TUNED);
          case WAIT -> peer(inMemory, 2);
          case SINGLE -> peer(inMemory, 0);
        };
    if (!row.isPeer()) {
      firstRates.put(row, redis.firstRate(FIRST_TIME));
    }
    if (!redis.warmUp()) {
      System.err.println(row.title + " is still compiling, so it may be faster than measured");
    }
    redis.testbed.pause();
    return redis;
  }

  private RedisBenchmark replicated(String fabric, Path logs, List<String> tuning) {
    List<String> options = new ArrayList<>(tuning);
    options.addAll(List.of("--tcp", "--server", checkout.resolve(RECIPE + "serve") + " --save ''"));
    Testbed testbed = launch(fabric, logs, options);
    return new RedisBenchmark(
        testbed, Server.of(testbed.live.fabric().service()).address(), Map.of());
  }

  /** The primary has a port of its own, so that nothing of Quorate's watches the primary. */
  private RedisBenchmark peer(String fabric, int replicas) {
    Testbed testbed = launch(forwarding(fabric), RUN, Testbed.TUNED);
    LiveFabric live = testbed.live;
    List<Host> hosts = BareServers.hosts(live.fabric());
    Server primary = Server.on(hosts.getFirst(), live.fabric().service().udpPort() + 1);
    String follow = " --replicaof " + primary.address().getHostString() + " " + primary.port();
    for (int i = 0; i <= replicas; i++) {
      String name = "redis-" + replicas + "-" + i;
      String command =
          "%s --port %s --dir '%s' --dbfilename %s.rdb%s"
              .formatted(PEER, primary.port(), folder, name, i == 0 ? "" : follow);
      var _ = live.startOn(hosts.get(i).name(), name, List.of("sh", "-c", command));
    }
    RedisBenchmark redis =
        new RedisBenchmark(testbed, primary.address(), replicas == 0 ? Map.of() : withWait());
    Wait.until("Redis or its replicas do not start", () -> hasReplicas(redis, replicas));
    return redis;
  }

  private static boolean hasReplicas(RedisBenchmark redis, int count) {
    try {
      return redis.info("replication").lines().filter(each -> each.contains("=online")).count()
          == count;
    } catch (IllegalStateException notListening) {
      return false;
    }
  }

  private Map<String, String> withWait() {
    Path library = folder.resolve("wait.so");
    Command.run(
        "gcc -O2 -shared -fPIC -o %s %s/benchmarks/peers/wait.c".formatted(library, checkout));
    return Map.of("LD_PRELOAD", library.toString());
  }

  /** The idle group sends few heartbeats, so that the peers have the processors to themselves. */
  private static String forwarding(String fabric) {
    StringBuilder text =
        new StringBuilder(fabric.replace("0 ticks", "00 ticks").replace("0..", "00.."));
    text.append("flows:\n");
    String flow = "  - add-flow %s priority=350,in_port=%s,ip,actions=goto_table:2\n";
    text.append(flow.formatted("WAN0", "c1"));
    IntStream.rangeClosed(1, 3).forEach(i -> text.append(flow.formatted("S" + i, "h" + i)));
    return text.toString();
  }

  private Testbed launch(String fabric, Path logs, List<String> options) {
    Path file = folder.resolve(testbeds.size() + ".yaml");
    UncheckedIo.run(() -> Files.writeString(file, fabric));
    testbeds.add(Testbed.launch(checkout, file, logs, options));
    return testbeds.getLast();
  }

  /** Prints nothing before the first round. */
  void print() {
    if (started.isEmpty()) {
      return;
    }
    readings.print(0, HEADER);
    printRatio(Row.VOLATILE, Row.WAIT);
    printRatio(Row.README, Row.WAIT);
    printRatio(Row.DISK, Row.VOLATILE);
    printRatio(Row.README, Row.DIRECT);
    firstRates.forEach((row, first) ->
        System.out.printf(
            "%s: %.0f answers/s in the first %s s, which is %.2f of the warm rate%n",
            row.title,
            first,
            FIRST_TIME.toSeconds(),
            first / readings.series(row.title, RATE).median()));
  }

  private void printRatio(Row one, Row other) {
    String ratios =
        IntStream.range(0, HEADER.length - 1)
            .mapToObj(i -> readings.series(one.title, i).ratioTo(readings.series(other.title, i)))
            .collect(Collectors.joining(" | "));
    System.out.printf("| %s ÷ %s | %s |%n", one.title, other.title, ratios);
  }

  @Override
  public void close() throws IOException {
    testbeds.forEach(Testbed::close);
    FileTrees.delete(folder);
  }
}
