package io.quorate.bench.command;

import io.quorate.base.disk.FileTrees;
import io.quorate.bench.Rows;
import io.quorate.bench.Samples;
import io.quorate.bench.WholeCommand;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import io.quorate.testkit.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Times what a user waits for: the README's trial, which passes, and the {@link PlantedTrials},
 * until they report their failure and until they have shrunk and explained it. Each round begins
 * with another seed. With {@code bench.beside}, two checkouts take turns at going first.
 */
public final class TrialTable {

  private static final String README = "readme";

  /** Odd, so that the rounds begin with small and with whole fabrics. */
  private static final long SEEDS_APART = 100_001;

  private static final String[] PASSED = {"wall time, s", "processor time, s", "answers", "faults"};
  private static final String[] FAILED = {
    "story: wall time, s", "processor time, s", "failure: wall time, s", "processor time, s",
    "runs", "faults left", "requests left", "files, MB"
  };

  /** The columns of {@link #FAILED} that are times. */
  private static final int TIMES = 4;

  private record Side(String name, TrialProgram program, Samples passed, Samples failed) {}

  private final List<Side> sides = new ArrayList<>();
  private int turns;

  private TrialTable() {}

  /** The README's service, and its trial as a program. */
  public static final class Tickets implements TextService {
    private long last;

    @Override
    public String answer(String request) {
      last++;
      return Long.toString(last);
    }

    /** The argument is the first seed. */
    public static void main(String[] args) {
      System.out.println(
          Trial.service(Tickets::new)
              .on("wan-three")
              .seed(Long.parseLong(args[0]))
              .runs(50)
              .requests(_ -> "next")
              .model(0L, (last, _) -> new Step<>(last + 1, Long.toString(last + 1)))
              .check());
    }
  }

  /** Arguments: the number of rounds, and "all" or the names of rows with commas between them. */
  public static void main(String[] args) throws IOException {
    List<String> rows =
        Rows.chosen(
            args[1], Stream.concat(Stream.of(README), PlantedTrials.names().stream()).toList());
    TrialTable table = new TrialTable();
    Path folder = Files.createTempDirectory("quorate-trials");
    try {
      table.add("this checkout", System.getProperty("quorate.root", ""), folder.resolve("ours"));
      String beside = System.getProperty("bench.beside");
      if (beside != null) {
        table.add(beside, beside, folder.resolve("other"));
      }
      for (int round = 0; round < Integer.parseInt(args[0]); round++) {
        for (String row : rows) {
          table.measure(row, 1 + round * SEEDS_APART);
        }
        table.turns = round + 1;
      }
      table.print();
    } finally {
      FileTrees.delete(folder);
    }
  }

  private void add(String name, String checkout, Path folder) {
    sides.add(
        new Side(name, TrialProgram.of(Path.of(checkout), folder), new Samples(), new Samples()));
  }

  private void measure(String row, long seed) {
    for (Side side : turns++ % 2 == 0 ? sides : sides.reversed()) {
      System.err.print(side.name + ", from seed " + seed + ", ");
      if (row.equals(README)) {
        side.passed.add(row, passing(side.program.run(Tickets.class, "50 runs", "" + seed)));
      } else {
        side.failed.add(
            row,
            failing(side.program.run(PlantedTrials.class, "Broken rule", row, "" + seed), seed));
      }
    }
  }

  private static double[] passing(WholeCommand.Times run) {
    MatchResult totals = find(run, "([\\d,]+) requests answered, ([\\d,]+) faults");
    return new double[] {run.wallS(), run.processorS(), number(totals, 1), number(totals, 2)};
  }

  private static double[] failing(WholeCommand.Times run, long firstSeed) {
    MatchResult reported = find(run, "reported after (\\d+) ms, and (\\d+) ms");
    MatchResult left = find(run, "Shrunk to (no|\\d+) faults?, (\\d+) request");
    return new double[] {
      run.wallS(),
      run.processorS(),
      number(reported, 1) / 1e3,
      number(reported, 2) / 1e3,
      number(find(run, "failed with seed (\\d+)"), 1) - firstSeed + 1,
      number(left, 1),
      number(left, 2),
      run.bytes() / 1e6
    };
  }

  private static MatchResult find(WholeCommand.Times run, String pattern) {
    return Pattern.compile(pattern).matcher(run.output()).results().findFirst().orElseThrow();
  }

  private static double number(MatchResult found, int group) {
    return Double.parseDouble(found.group(group).replace(",", "").replace("no", "0"));
  }

  private void print() {
    for (Side side : sides) {
      print(side.name, side.passed, PASSED);
      print(side.name, side.failed, FAILED);
    }
    if (sides.size() == 2) {
      printRatios(sides.getFirst().passed, sides.getLast().passed, PASSED, PASSED.length);
      printRatios(sides.getFirst().failed, sides.getLast().failed, FAILED, TIMES);
    }
  }

  private static void print(String name, Samples samples, String[] columns) {
    if (!samples.rows().isEmpty()) {
      System.out.println();
      samples.print(1, Stream.concat(Stream.of(name), Stream.of(columns)).toArray(String[]::new));
    }
  }

  private static void printRatios(Samples ours, Samples others, String[] names, int columns) {
    if (ours.rows().isEmpty()) {
      return;
    }
    System.out.printf(
        "%n| ratio | %s |%n| --- |%s%n",
        String.join(" | ", List.of(names).subList(0, columns)), " ---: |".repeat(columns));
    for (String row : ours.rows()) {
      printRow(
          row,
          IntStream.range(0, columns)
              .mapToObj(i -> ours.series(row, i).ratioTo(others.series(row, i))));
    }
    printRow(
        "geometric mean",
        IntStream.range(0, columns).mapToObj(i -> geometricMean(ours, others, i)));
  }

  private static String geometricMean(Samples ours, Samples others, int column) {
    double meanLog =
        ours.rows().stream()
            .flatMap(
                row -> ours.series(row, column).over(others.series(row, column)).values().stream())
            .mapToDouble(Math::log)
            .average()
            .orElseThrow();
    return String.format(Locale.ROOT, "%.2f", Math.exp(meanLog));
  }

  private static void printRow(String name, Stream<String> cells) {
    System.out.println("| " + name + " | " + String.join(" | ", cells.toList()) + " |");
  }
}
