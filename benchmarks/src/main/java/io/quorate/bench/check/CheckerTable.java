package io.quorate.bench.check;

import io.quorate.base.disk.FileTrees;
import io.quorate.bench.ProcessorTime;
import io.quorate.bench.Samples;
import io.quorate.bench.WholeCommand;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Measures each {@link CheckerRow} with this project and with the peer, in rounds, each row in a
 * JVM of its own, and prints a table of milliseconds of processor time, by {@link ProcessorTime}:
 * the median of all iterations.
 *
 * <p>The peer is {@code LinearizabilityChecker} of {@code org.opensearch.test:framework}, a port of
 * Porcupine to Java, and not Porcupine itself. Both get the same warm-up, heap, collector and time
 * limit, and both split a history by key. Neither reads a file or explains a violation. Each gets
 * the history in its own form, in which this project's equal calls already have one number. The
 * last column has all of that too: {@code quorate check} on the history as an EDN file.
 *
 * <p>{@code BusyClients} generates the histories from a fixed seed: <i>c</i> clients always have an
 * operation pending, until there are <i>n</i>. Half are reads, a quarter writes and a quarter cas,
 * of the values 0 to 4. Many concurrent equal calls suit this project's search, and few clients
 * suit the peer's. With "distinct writes" every write has its own value and there is no cas, for
 * which this project needs no search. No history has positions.
 */
public final class CheckerTable {
  /** Of warm-up, and again of measurement. */
  private static final int ITERATIONS = Integer.getInteger("iterations", 5);

  private static final String OURS = "VerdictBenchmark";
  private static final String PEER = "OpenSearchBenchmark";

  /** Milliseconds that were measured for a row; one without an answer makes it unanswered. */
  private static final class Times {
    final List<Double> ms = new ArrayList<>();
    boolean unanswered;
  }

  private final Map<CheckerRow, Times> ours = new EnumMap<>(CheckerRow.class);
  private final Map<CheckerRow, Times> peers = new EnumMap<>(CheckerRow.class);
  private final Map<CheckerRow, Times> commands = new EnumMap<>(CheckerRow.class);

  private CheckerTable() {}

  /** Arguments: the number of rounds and, optionally, the names of rows. */
  public static void main(String[] args) throws RunnerException, IOException {
    int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 3;
    List<CheckerRow> asked =
        args.length > 1
            ? Stream.of(args).skip(1).map(CheckerRow::valueOf).toList()
            : List.of(CheckerRow.values());
    String[] rows =
        asked.stream().filter(row -> !row.isAbsent()).map(CheckerRow::name).toArray(String[]::new);
    CheckerTable table = new CheckerTable();
    for (int round = 1; round <= rounds && rows.length > 0; round++) {
      System.err.println("round " + round + " of " + rounds);
      table.take(new Runner(options(OURS, rows)).run(), table.ours);
      table.take(new Runner(options(PEER, rows)).run(), table.peers);
      table.timeCommands(Stream.of(rows).map(CheckerRow::valueOf).toList());
    }
    table.print(asked, System.out);
  }

  private void timeCommands(List<CheckerRow> rows) throws IOException {
    Path root = Path.of(System.getProperty("quorate.root", ""));
    Path folder = Files.createTempDirectory("quorate-histories");
    try {
      for (CheckerRow row : rows) {
        WholeCommand command = row.command(folder);
        command.prepare(root);
        List<Double> ms = commands.computeIfAbsent(row, _ -> new Times()).ms;
        for (int i = 0; i < ITERATIONS; i++) {
          ms.add(1_000 * command.time(root).processorS());
        }
      }
    } finally {
      FileTrees.delete(folder);
    }
  }

  private static Options options(String benchmark, String[] rows) {
    var options =
        new OptionsBuilder()
            .include("io\\.quorate\\.bench\\.check\\." + benchmark)
            .forks(1)
            .jvmArgs(
                "-Xmx4g",
                "-XX:+UseSerialGC",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dquorate.root=" + System.getProperty("quorate.root", ""))
            .warmupIterations(ITERATIONS)
            .warmupTime(TimeValue.milliseconds(800))
            .measurementIterations(ITERATIONS)
            .measurementTime(TimeValue.milliseconds(600))
            .addProfiler(ProcessorTime.class)
            .verbosity(VerboseMode.SILENT)
            .shouldFailOnError(true);
    return options.param("row", rows).build();
  }

  private void take(Collection<RunResult> results, Map<CheckerRow, Times> into) {
    for (RunResult result : results) {
      CheckerRow row = CheckerRow.valueOf(result.getParams().getParam("row"));
      Times times = into.computeIfAbsent(row, key -> new Times());
      var unanswered = Objects.requireNonNull(result.getSecondaryResults().get("unanswered"));
      times.unanswered |= unanswered.getScore() > 0;
      result
          .getBenchmarkResults()
          .forEach(
              fork -> fork.getIterationResults().forEach(one -> times.ms.add(processorMs(one))));
    }
  }

  private static double processorMs(IterationResult one) {
    var share = Objects.requireNonNull(one.getSecondaryResults().get(ProcessorTime.LABEL));
    return one.getPrimaryResult().getScore() * share.getScore();
  }

  private void print(List<CheckerRow> rows, PrintStream out) {
    out.println("| history | warm, ms | OpenSearch, warm, ms | whole command, ms |");
    out.println("| --- | ---: | ---: | ---: |");
    for (CheckerRow row : rows) {
      out.printf(
          Locale.ROOT,
          "| %s | %s | %s | %s |%n",
          row.title(),
          text(ours.get(row)),
          row.isForThePeer() ? text(peers.get(row)) : "–",
          text(commands.get(row)));
    }
  }

  private static String text(@Nullable Times times) {
    if (times == null) {
      return "data absent";
    }
    if (times.unanswered) {
      return "no answer in 10 s";
    }
    return figure(new Samples.Series(times.ms).median());
  }

  private static String figure(double ms) {
    return String.format(Locale.ROOT, ms < 10 ? "%.2f" : "%,.0f", ms);
  }
}
