package io.quorate.bench;

import io.quorate.cli.plot.Range;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** What the rounds of a benchmark measured: named rows, each with a fixed number of columns. */
public final class Samples {
  private final Map<String, List<double[]>> rows = new LinkedHashMap<>();

  /** The values of one figure, in the order of the rounds. */
  public record Series(List<Double> values) {
    public double median() {
      return Range.of(values.stream().mapToDouble(Double::doubleValue))
          .map(Range::value)
          .orElse(Double.NaN);
    }

    /** Divides round by round, so that noise on the machine affects both sides alike. */
    public Series over(Series other) {
      return new Series(
          IntStream.range(0, Math.min(values.size(), other.values.size()))
              .mapToObj(i -> values.get(i) / other.values.get(i))
              .toList());
    }

    public double mean() {
      return values.stream().mapToDouble(Double::doubleValue).average().orElse(Double.NaN);
    }

    /** Formats the ratio to another series, round by round. A range that contains 1 is a tie. */
    public String ratioTo(Series other) {
      Series ratios = over(other);
      boolean isTie =
          ratios.values.size() > 1
              && Collections.min(ratios.values) <= 1
              && Collections.max(ratios.values) >= 1;
      return ratios.text(2) + (isTie && Double.isFinite(ratios.mean()) ? ", a tie" : "");
    }

    /** Formats as "median (min – max)", or says that nothing was measured. */
    public String text(int decimals) {
      if (values.isEmpty() || !values.stream().allMatch(Double::isFinite)) {
        return "no data";
      }
      String format = "# (# – #)".replace("#", "%,." + decimals + "f");
      return String.format(
          Locale.ROOT, format, median(), Collections.min(values), Collections.max(values));
    }
  }

  public static void repeat(String rounds, Runnable round) {
    for (int i = 1; i <= Integer.parseInt(rounds); i++) {
      System.err.println("round " + i + " of " + rounds);
      round.run();
    }
  }

  public void add(String row, double... columns) {
    System.err.println(row + ": " + Arrays.toString(columns));
    rows.computeIfAbsent(row, _ -> new ArrayList<>()).add(columns);
  }

  /** The same rows in another order. */
  public Samples sorted(Comparator<String> order) {
    Samples sorted = new Samples();
    rows.keySet().stream().sorted(order).forEach(row -> sorted.rows.put(row, rows.get(row)));
    return sorted;
  }

  public Set<String> rows() {
    return rows.keySet();
  }

  public Series series(String row, int column) {
    return new Series(
        rows.getOrDefault(row, List.of()).stream().map(each -> each[column]).toList());
  }

  /** Prints a Markdown table. */
  public void print(int decimals, String... header) {
    System.out.println("| " + String.join(" | ", header) + " |");
    System.out.println("| --- |" + " ---: |".repeat(header.length - 1));
    rows.forEach((row, rounds) -> {
      StringJoiner line = new StringJoiner(" | ", "| ", " |").add(row);
      IntStream.range(0, rounds.getFirst().length)
          .forEach(i -> line.add(series(row, i).text(decimals)));
      System.out.println(line);
    });
  }
}
