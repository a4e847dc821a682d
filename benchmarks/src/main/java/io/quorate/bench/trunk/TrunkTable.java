package io.quorate.bench.trunk;

import io.quorate.bench.Samples;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.loop.LoopClient;
import io.quorate.trunk.loop.Payloads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One-way throughput of a trunk beside a {@link BareStream}. Arguments: the rounds, and optionally
 * a regular expression for the rows. The properties {@code trunk.millis} and {@code trunk.warmups}
 * set the length of a measurement and the number of rounds that are discarded.
 *
 * <p>The peer is a bare Netty stream with the same allocator, batches and read sizes, which flushes
 * every 256 KiB and only counts the bytes that arrive; with LZ4 it uses the trunk's codec. It has
 * no messages and no checksums, so it is the limit rather than a rival.
 */
public final class TrunkTable {

  private static final Duration DURATION = Duration.ofMillis(Long.getLong("trunk.millis", 500));
  private static final int WARM_UPS = Integer.getInteger("trunk.warmups", 3);
  private static final int BLOCK_BYTES = 64 << 10;

  private record Row(String name, int bytes, boolean bare, PeerOptions options) {}

  private static final Row BATCHED = new Row("messages, trunk", 64, false, PeerOptions.DEFAULT);
  private static final Row UNBATCHED =
      new Row("messages, trunk without batches", 64, false, PeerOptions.DEFAULT.withBatch(false));
  private static final Row BARE_MESSAGES =
      new Row("messages, Netty", 64, true, PeerOptions.DEFAULT);
  private static final Row BLOCKS =
      new Row("blocks, trunk", BLOCK_BYTES, false, PeerOptions.DEFAULT);
  private static final Row BARE_BLOCKS =
      new Row("blocks, Netty", BLOCK_BYTES, true, PeerOptions.DEFAULT);
  private static final Row UNCHECKED =
      new Row(
          "blocks, trunk without checksums",
          BLOCK_BYTES,
          false,
          PeerOptions.DEFAULT.withChecksum(false));
  private static final Row LZ4 =
      new Row("LZ4 blocks, trunk", BLOCK_BYTES, false, PeerOptions.DEFAULT.withCompress(true));
  private static final Row BARE_LZ4 =
      new Row("LZ4 blocks, Netty", BLOCK_BYTES, true, PeerOptions.DEFAULT.withCompress(true));

  private TrunkTable() {}

  public static void main(String[] args) {
    Pattern wanted = Pattern.compile(args.length > 1 ? args[1] : "");
    List<Row> rows =
        Stream.of(BATCHED, UNBATCHED, BARE_MESSAGES, BLOCKS, BARE_BLOCKS, UNCHECKED, LZ4, BARE_LZ4)
            .filter(row -> wanted.matcher(row.name()).find())
            .toList();
    for (int i = 0; i < WARM_UPS; i++) {
      rows.forEach(TrunkTable::measure);
    }
    Samples samples = new Samples();
    Samples.repeat(args[0], () -> rows.forEach(row -> samples.add(row.name(), measure(row))));
    samples.print(0, "", "payloads/s", "MB/s", "CPU ns each");
    System.out.println("\n| ratio | by the clock | by CPU time |\n| --- | ---: | ---: |");
    printRatio(samples, BATCHED, UNBATCHED);
    printRatio(samples, BATCHED, BARE_MESSAGES);
    printRatio(samples, BLOCKS, BARE_BLOCKS);
    printRatio(samples, UNCHECKED, BARE_BLOCKS);
    printRatio(samples, LZ4, BARE_LZ4);
    printRatio(samples, LZ4, BARE_BLOCKS);
  }

  private static double[] measure(Row row) {
    Payloads payloads = new Payloads(row.bytes(), false);
    if (row.bare()) {
      try (BareStream stream = new BareStream(payloads, row.options().compress())) {
        return columns(row, () -> stream.throughput(DURATION));
      }
    }
    try (LoopClient client = LoopClient.local(row.options())) {
      client.awaitConnection(Duration.ofSeconds(30));
      return columns(row, () -> client.throughput(payloads, DURATION).messagesPerSecond());
    }
  }

  private static double[] columns(Row row, DoubleSupplier measurement) {
    long[] threads = ManagementFactory.getThreadMXBean().getAllThreadIds();
    long[] before = cpuNanos(threads);
    long start = System.nanoTime();
    double rate = measurement.getAsDouble();
    double payloads = rate * (System.nanoTime() - start) / 1e9;
    long[] after = cpuNanos(threads);
    // A thread that has ended reports -1.
    long cpu =
        IntStream.range(0, threads.length).mapToLong(i -> Math.max(0, after[i] - before[i])).sum();
    return new double[] {rate, rate * row.bytes() / 1e6, cpu / payloads};
  }

  private static long[] cpuNanos(long[] threads) {
    ThreadMXBean bean = ManagementFactory.getThreadMXBean();
    return Arrays.stream(threads).map(bean::getThreadCpuTime).toArray();
  }

  private static void printRatio(Samples samples, Row row, Row other) {
    if (samples.rows().containsAll(List.of(row.name(), other.name()))) {
      System.out.printf(
          "| %s : %s | %s | %s |%n",
          row.name(),
          other.name(),
          samples.series(row.name(), 0).ratioTo(samples.series(other.name(), 0)),
          samples.series(other.name(), 2).ratioTo(samples.series(row.name(), 2)));
    }
  }
}
