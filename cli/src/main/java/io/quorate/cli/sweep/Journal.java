package io.quorate.cli.sweep;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.report.Line;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** All that the finished runs of a sweep gave, as a line of JSON for each run. */
public final class Journal {

  public static final String FILE = "runs.jsonl";

  private final Map<List<Object>, JsonObject> entries = new HashMap<>();

  /** Skips a line that is torn or has another shape, so that its run is made again. */
  public Journal(String text) {
    text.lines()
        .forEach(line -> {
          try {
            JsonObject entry = JsonText.object(line);
            // A run without a summary has lacked memory or could not start, and gets another try.
            if (!entry.object("summary").names().isEmpty()) {
              entries.put(
                  List.of(entry.text("point"), entry.text("driver"), entry.number("seed")), entry);
            }
          } catch (IllegalArgumentException torn) {
            // The run counts as missing.
          }
        });
  }

  public static String line(Sample run) {
    Map<String, @Nullable Object> summary = new LinkedHashMap<>();
    run.summary().names().forEach(each -> summary.put(each, run.summary().get(each)));
    return JsonText.write(
            Line.object(
                "point", run.point().toString(),
                "driver", run.driver().word(),
                "seed", run.seed(),
                "verdict", run.verdict().word(),
                "remarks", run.remarks(),
                "summary", summary))
        + "\n";
  }

  /** What this run gave; empty if it has not finished, or if its line cannot be used. */
  public Optional<Sample> find(PlannedRun run, String command) {
    JsonObject entry =
        entries.get(List.<Object>of(run.point().toString(), run.driver().word(), run.seed()));
    if (entry == null) {
      return Optional.empty();
    }
    try {
      Sample sample =
          new Sample(
              run.point(),
              run.driver(),
              run.seed(),
              verdict(entry),
              entry.object("summary"),
              command,
              entry.texts("remarks"));
      requireReadable(sample);
      return Optional.of(sample);
    } catch (IllegalArgumentException otherShape) {
      return Optional.empty();
    }
  }

  /** Reads all that the tables, notes and plots will read. */
  private static void requireReadable(Sample run) {
    var _ =
        List.of(
            run.reason(),
            run.busiest(),
            run.isOverloaded(),
            run.hasFaults(),
            run.hasMemberHosts(),
            run.directory());
    List<Sample> alone = List.of(run);
    var _ =
        List.of(
            Notes.of(run),
            new FaultPeriods(alone),
            Captions.warmUp(alone),
            Captions.costs(alone, Fit.NONE));
    if (!run.figures().allMatch(each -> each >= 0 && Double.isFinite(each))) {
      throw new IllegalArgumentException("a figure is out of range");
    }
  }

  private static Sample.Verdict verdict(JsonObject entry) {
    return Sample.Verdict.valueOf(entry.text("verdict").toUpperCase(Locale.ROOT));
  }
}
