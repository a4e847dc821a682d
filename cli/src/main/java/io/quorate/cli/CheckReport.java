package io.quorate.cli;

import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.check.command.CheckResult;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Prints the results of {@code check} as JSON lines, as text, or as a table with explanations. */
final class CheckReport {

  private static final double NS_PER_HUNDREDTH = 1e7;
  private static final String HEADING = "history";
  private static final int FILE_CHARS_MAX = 80;
  private static final List<String> COUNTED =
      List.of("fine", "wrong", "unusable", "unknown", "disputed");

  private final StandardOutput out;
  private final boolean json;
  private final boolean table;
  private final String format;
  private final StringBuilder explanations = new StringBuilder();
  private final Map<Integer, Integer> counts = new TreeMap<>();

  CheckReport(StandardOutput out, boolean json, List<Path> files) {
    this.out = out;
    this.json = json;
    this.table = !json && files.size() > 1;
    int longest = files.stream().mapToInt(file -> name(file).length()).max().orElse(1);
    int width = Math.clamp(longest, HEADING.length(), FILE_CHARS_MAX);
    this.format = "%-" + width + "s  %-14s %10s  %-7s %9s  %s\n";
    if (table) {
      row(HEADING, "model", "operations", "engine", "time", "verdict");
    }
  }

  void add(Path file, CheckResult result, long elapsedNs) {
    if (json) {
      out.printJson(json(file, result, elapsedNs));
    } else if (table) {
      addRow(file, result, elapsedNs);
    } else if (!result.isUnusable()) {
      addText(file, result, elapsedNs);
    }
  }

  private void addText(Path file, CheckResult result, long elapsedNs) {
    if (!result.isChecked() || result.engine().equals(SavedVerdict.ENGINE)) {
      out.print(name(file) + ": " + explanation(result) + "\n");
    } else {
      String operations =
          result.operations() == 1 ? "1 operation" : result.operations() + " operations";
      out.print(
          "%s: %s\n(model %s, %s, by %s, %s)\n"
              .formatted(
                  name(file),
                  explanation(result),
                  result.model(),
                  operations,
                  result.engine(),
                  seconds(elapsedNs)));
    }
  }

  /** Avoids {@code %.2f}, which first loads the symbols of a locale. */
  private static String seconds(long ns) {
    long hundredths = Math.round(ns / NS_PER_HUNDREDTH);
    return hundredths / 100 + "." + hundredths / 10 % 10 + hundredths % 10 + " s";
  }

  private static String json(Path file, CheckResult result, long elapsedNs) {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("history", file.toString());
    object.put("model", result.model());
    object.put("verdict", result.verdict());
    object.put("engine", result.engine());
    object.put("operations", result.operations());
    object.putAll(result.details());
    object.put("elapsed-ns", elapsedNs);
    object.put("explanation", result.explanation());
    return JsonText.write(object) + "\n";
  }

  private void addRow(Path file, CheckResult result, long elapsedNs) {
    row(
        name(file),
        result.model(),
        result.operations(),
        result.engine(),
        seconds(elapsedNs),
        result.verdict());
    counts.merge(exitCode(result), 1, Integer::sum);
    if (exitCode(result) != ExitCode.FINE && !result.isUnusable()) {
      explanations.append("\n%s: %s\n".formatted(name(file), explanation(result)));
    }
  }

  static int exitCode(CheckResult result) {
    return switch (result.status()) {
      case VALID -> ExitCode.FINE;
      case INVALID -> ExitCode.VIOLATION;
      case UNKNOWN -> ExitCode.UNKNOWN;
      case UNUSABLE -> ExitCode.BAD_INPUT;
      case DISPUTED -> ExitCode.BROKEN;
    };
  }

  private void row(Object... cells) {
    out.print(String.format(Locale.ROOT, format, cells));
  }

  void end() {
    if (table) {
      List<String> sums =
          List.of(
                  ExitCode.FINE,
                  ExitCode.VIOLATION,
                  ExitCode.UNKNOWN,
                  ExitCode.BAD_INPUT,
                  ExitCode.BROKEN)
              .stream()
              .filter(counts::containsKey)
              .map(code -> counts.get(code) + " " + COUNTED.get(code))
              .toList();
      out.print(String.join(", ", sums) + "\n" + explanations);
    }
  }

  private static String name(Path file) {
    return Printable.visible(file.toString());
  }

  /** Escapes control characters, because an explanation quotes user input. */
  private static String explanation(CheckResult result) {
    return Printable.of(result.explanation());
  }
}
