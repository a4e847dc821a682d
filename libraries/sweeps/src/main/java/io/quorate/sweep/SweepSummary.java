package io.quorate.sweep;

import io.quorate.base.json.JsonText;
import io.quorate.fabric.report.Columns;
import io.quorate.fabric.report.Document;
import io.quorate.fabric.report.Line;
import java.nio.file.Path;
import java.util.Map;

/**
 * What a sweep prints at its end.
 *
 * @param directory where its files are
 */
public record SweepSummary(Results results, Path directory) implements Document {

  @Override
  public String text() {
    StringBuilder text = new StringBuilder(Columns.rightAligned(PointsTable.of(results)));
    text.append('\n');
    Notes.of(results).forEach(each -> text.append(line("note", each)));
    for (Sample failed : results.failures()) {
      String label = failed.verdict().name();
      text.append(
          line(label, failed.point() + ", seed " + failed.seed() + " " + failed.driver().place()));
      if (failed.driver() != Driver.SIMULATOR && failed.summary().has("directory")) {
        text.append(line("run directory", failed.summary().text("directory")));
      }
      text.append(line("run it again", failed.command()));
    }
    return text.append(line("verdict", results.verdictText()))
        .append(line("table", directory.resolve(Csv.POINTS).toString()))
        .append(line("plots", directory.resolve(SweepFiles.PAGE).toString()))
        .toString();
  }

  private static String line(String label, String text) {
    return "%-14s %s\n".formatted(label, text);
  }

  @Override
  public String json() {
    return JsonText.writeIndented(
            Line.object(
                "outcome", results.verdict().word(),
                "directory", directory.toString(),
                "notes", Notes.of(results),
                "points", results.points().stream().map(SweepSummary::json).toList()))
        + "\n";
  }

  private static Map<String, Object> json(PointResult point) {
    Map<String, Object> object =
        Line.object(
            "values", point.point().values(),
            "driver", point.driver().word(),
            "runs", point.samples().size(),
            "verdict", point.worst().verdict().word(),
            "overloaded", point.isOverloaded(),
            "command", point.worst().command());
    for (Metric metric : Metric.values()) {
      point
          .range(metric)
          .map(
              each ->
                  Line.object("median", each.value(), "least", each.low(), "greatest", each.high()))
          .ifPresent(each -> object.put(metric.column, each));
    }
    return object;
  }
}
