package io.quorate.bench;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs benchmarks in rounds and prints a table. A round runs each benchmark once, in a JVM of its
 * own; so what else happens on the machine falls on all of them, and two figures that are compared
 * were measured within minutes of each other. Rates are per second of {@link ProcessorTime}.
 */
public final class Table {

  private static final int WARM_UPS = Integer.getInteger("bench.warmup", 8);
  private static final int ITERATIONS = Integer.getInteger("bench.seconds", 4);

  private final Samples rates = new Samples();

  /** A rate that the project wants to reach, in operations a second. */
  private record Aim(String row, double rate) {}

  /** Two rates whose ratio is printed. */
  private record Comparison(String meaning, String row, String other) {}

  private static final List<Aim> AIMS =
      List.of(
          new Aim("CoreBenchmark.direct", 1e6),
          new Aim("CoreBenchmark.encoded", 5e5),
          new Aim("FabricBenchmark.run packets", 1e5),
          new Aim("FabricBenchmark.run events", 2e6));

  private static final List<Comparison> COMPARISONS =
      List.of(
          new Comparison(
              "batches, handed over / MicroRaft",
              "CoreBenchmark.directBatches",
              "MicroRaftBenchmark.oneThreadBatches"),
          new Comparison(
              "batches, handed over, 4 sessions / MicroRaft",
              "CoreBenchmark.directBatchesFewSessions",
              "MicroRaftBenchmark.oneThreadBatches"),
          new Comparison(
              "batches, encoded / MicroRaft",
              "CoreBenchmark.encodedBatches",
              "MicroRaftBenchmark.oneThreadBatches"),
          new Comparison(
              "batches, encoded, clients too / MicroRaft",
              "CoreBenchmark.encodedBatchesAndClients",
              "MicroRaftBenchmark.oneThreadBatches"),
          new Comparison(
              "defaults, handed over / MicroRaft",
              "CoreBenchmark.preset",
              "MicroRaftBenchmark.oneThread"),
          new Comparison(
              "one at a time: defaults / no batches",
              "CoreBenchmark.presetOneAtATime",
              "CoreBenchmark.directOneAtATime"),
          new Comparison(
              "no batches, handed over / MicroRaft",
              "CoreBenchmark.direct",
              "MicroRaftBenchmark.oneThread"),
          new Comparison(
              "core, direct / MicroRaft, its own threads",
              "CoreBenchmark.direct",
              "MicroRaftBenchmark.ownThreads"),
          new Comparison(
              "one at a time: core, direct / MicroRaft, one thread",
              "CoreBenchmark.directOneAtATime",
              "MicroRaftBenchmark.oneThreadOneAtATime"),
          new Comparison(
              "core: encoded / direct", "CoreBenchmark.encoded", "CoreBenchmark.direct"));

  private Table() {}

  /** Arguments: the number of rounds and, optionally, a pattern for benchmark names. */
  public static void main(String[] args) throws RunnerException {
    int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 5;
    String include = args.length > 1 ? args[1] : ".*";
    Table table = new Table();
    for (int round = 1; round <= rounds; round++) {
      System.err.println("round " + round + " of " + rounds);
      table.take(new Runner(options(include)).run());
    }
    table.print();
  }

  private static Options options(String include) {
    return new OptionsBuilder()
        .include(include)
        .exclude("io\\.quorate\\.bench\\.check\\..*")
        .mode(Mode.Throughput)
        .forks(1)
        .threads(1)
        .warmupIterations(WARM_UPS)
        .warmupTime(TimeValue.seconds(1))
        .measurementIterations(ITERATIONS)
        .measurementTime(TimeValue.seconds(1))
        .addProfiler(ProcessorTime.class)
        .verbosity(VerboseMode.SILENT)
        .shouldFailOnError(true)
        .build();
  }

  private void take(Collection<RunResult> results) {
    for (RunResult result : results) {
      double processor = secondary(result, ProcessorTime.LABEL);
      String name = name(result.getParams());
      boolean counted = false;
      for (String label : result.getSecondaryResults().keySet()) {
        if (!label.equals(ProcessorTime.LABEL)) {
          counted = true;
          add(name(name, label), secondary(result, label), processor);
        }
      }
      if (!counted) {
        add(name, result.getPrimaryResult().getScore(), processor);
      }
    }
  }

  private static double secondary(RunResult result, String label) {
    return Objects.requireNonNull(result.getSecondaryResults().get(label)).getScore();
  }

  private void add(String name, double rate, double processor) {
    rates.add(name, rate / processor, rate);
  }

  private static String name(BenchmarkParams params) {
    String method = params.getBenchmark();
    StringBuilder name = new StringBuilder(method.substring("io.quorate.bench.".length()));
    for (String key : params.getParamsKeys()) {
      name.append(' ').append(key).append('=').append(params.getParam(key));
    }
    return name.toString();
  }

  /** A counter stands behind the method, before the parameters. */
  private static String name(String benchmark, String counter) {
    int end = benchmark.indexOf(' ');
    return end < 0
        ? benchmark + " " + counter
        : benchmark.substring(0, end) + " " + counter + benchmark.substring(end);
  }

  private void print() {
    rates.print(0, "benchmark", "1/s of processor time", "1/s by the wall");
    for (String row : rates.rows()) {
      for (Aim aim : AIMS) {
        if ((row + " ").startsWith(aim.row() + " ")) {
          System.out.printf(
              Locale.ROOT,
              "%s: %.2f of the aim%n",
              row,
              rates.series(row, 0).median() / aim.rate());
        }
      }
    }
    for (Comparison each : COMPARISONS) {
      if (rates.rows().containsAll(List.of(each.row(), each.other()))) {
        String ratio = rates.series(each.row(), 0).ratioTo(rates.series(each.other(), 0));
        System.out.println(each.meaning() + ": " + ratio);
      }
    }
  }
}
