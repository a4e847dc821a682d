package io.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the CSV files of a sweep. */
final class SweepTables {

  private static final Pattern CELL = Pattern.compile("(?:\"((?:[^\"]|\"\")*+)\"|([^,\"]*)),");

  private SweepTables() {}

  /** Each row by the names of the columns. */
  static List<Map<String, String>> read(Path file) throws IOException {
    List<List<String>> rows = Files.readAllLines(file).stream().map(SweepTables::cells).toList();
    List<String> names = rows.getFirst();
    return rows.stream()
        .skip(1)
        .map(row ->
            IntStream.range(0, Math.max(names.size(), row.size()))
                .boxed()
                .collect(Collectors.toMap(names::get, row::get)))
        .toList();
  }

  static double figure(Map<String, String> row, String column) {
    return Double.parseDouble(row.getOrDefault(column, "no column " + column));
  }

  private static List<String> cells(String line) {
    return CELL.matcher(line + ",")
        .results()
        .map(cell -> cell.group(1) == null ? cell.group(2) : cell.group(1).replace("\"\"", "\""))
        .toList();
  }
}
