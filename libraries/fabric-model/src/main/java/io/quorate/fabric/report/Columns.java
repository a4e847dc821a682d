package io.quorate.fabric.report;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints rows of equal length as a table whose columns are two spaces apart. */
public final class Columns {
  private Columns() {}

  public static String leftAligned(List<List<String>> rows) {
    return aligned(rows, "%-");
  }

  public static String rightAligned(List<List<String>> rows) {
    return aligned(rows, "%");
  }

  private static String aligned(List<List<String>> rows, String flag) {
    String format =
        IntStream.range(0, rows.getFirst().size())
            .map(at -> rows.stream().mapToInt(row -> row.get(at).length()).max().orElseThrow())
            .mapToObj(width -> flag + width + "s")
            .collect(Collectors.joining("  "));
    return rows.stream()
        .map(row -> format.formatted(row.toArray()).stripTrailing() + "\n")
        .collect(Collectors.joining());
  }
}
