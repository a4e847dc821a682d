package io.quorate.cli.sweep;

import io.quorate.base.json.JsonText;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a sweep prints at its end.
 *
 * @param directory where its files are
 * @param hasFiles false if the tables and plots were not written
 * @param resumeCommand does what is left
 */
public record SweepSummary(
    Results results, Path directory, boolean hasFiles, String resumeCommand) {

  /** A heading, and then a row for each point. */
  public List<List<String>> table() {
    return PointsTable.of(results);
  }

  /** The lines below the table. */
  public String text() {
    StringBuilder text = new StringBuilder();
    Notes.of(results).forEach(each -> text.append(line("note", each)));
    for (Sample failed : results.failures()) {
      String label = failed.verdict().name();
      text.append(
          line(label, failed.point() + ", seed " + failed.seed() + " " + failed.driver().place()));
      if (!failed.reason().isEmpty()) {
        text.append(line("reason", failed.reason()));
      }
      if (failed.driver() != Driver.SIMULATOR && !failed.directory().isEmpty()) {
        text.append(line("run directory", failed.directory()));
      }
      text.append(line("run it again", failed.command()));
    }
    if (!results.costLine().isEmpty()) {
      text.append(line("measured", results.costLine()));
    }
    text.append(line("verdict", results.verdictText()));
    if (hasFiles) {
      text.append(line("table", directory.resolve(Csv.POINTS).toString()))
          .append(line("plots", directory.resolve(SweepFiles.PAGE).toString()));
    }
    return text + (isUnfinished() ? line("run the rest", resumeCommand) : "");
  }

  private boolean isUnfinished() {
    return results.missing > 0 || !hasFiles;
  }

  private static String line(String label, String text) {
    return "%-14s %s\n".formatted(label, text);
  }

  public String json() {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("outcome", results.verdict().word());
    object.put("directory", directory.toString());
    object.put("missing-runs", results.missing);
    if (isUnfinished()) {
      object.put("resume-command", resumeCommand);
    }
    object.put("notes", Notes.of(results));
    if (!results.costLine().isEmpty()) {
      object.put("measured-cost", results.costLine());
    }
    object.put("points", results.points().stream().map(this::json).toList());
    return JsonText.writeIndented(object) + "\n";
  }

  private Map<String, Object> json(PointResult point) {
    record Spread(double median, double least, double greatest) {}
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("values", point.point().values());
    object.put("driver", point.driver().word());
    object.put("runs", point.samples().size());
    object.put("verdict", point.worst().verdict().word());
    if (!point.worst().reason().isEmpty()) {
      object.put("reason", point.worst().reason());
    }
    object.put("overloaded", point.isOverloaded());
    object.put("fitted", results.isFitted(point));
    object.put("busiest", point.worst().busiest());
    object.put("command", point.worst().command());
    for (Metric metric : Metric.values()) {
      point
          .range(metric)
          .map(each -> new Spread(each.value(), each.low(), each.high()))
          .ifPresent(each -> object.put(metric.column, each));
    }
    return object;
  }
}
