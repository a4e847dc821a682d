package io.quorate.fabric.report;

import io.quorate.base.json.JsonText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The result of a run, a campaign or a replay, ready to be printed.
 *
 * @param outcome decides the exit code
 * @param indented false if the JSON is a single line
 */
public record Report(RunOutcome outcome, boolean indented, List<Line> lines) implements Document {
  public Report {
    lines = List.copyOf(lines);
  }

  public static Report indented(RunOutcome outcome, Line... lines) {
    return new Report(outcome, true, List.of(lines));
  }

  public static Report compact(RunOutcome outcome, Line... lines) {
    return new Report(outcome, false, List.of(lines));
  }

  public Report plus(Line... more) {
    return plus(List.of(more));
  }

  public Report plus(List<Line> more) {
    return new Report(outcome, indented, Stream.concat(lines.stream(), more.stream()).toList());
  }

  @Override
  public String text() {
    StringBuilder text = new StringBuilder();
    for (Line line : lines) {
      String label = line.label() == null ? "" : String.format(Locale.ROOT, "%-14s ", line.label());
      line.texts().forEach(each -> text.append(label).append(each).append('\n'));
    }
    return text.toString();
  }

  @Override
  public String json() {
    Map<String, Object> object = new LinkedHashMap<>();
    lines.forEach(line -> object.putAll(line.fields()));
    return (indented ? JsonText.writeIndented(object) : JsonText.write(object)) + "\n";
  }
}
