package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.cli.sweep.Csv;
import io.quorate.fabric.report.Line;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * What a sweep's directory knows of how the sweep began.
 *
 * @param version of the program
 * @param arguments of {@code quorate}
 */
record SweepPlan(String version, List<String> arguments, SweepInputs inputs) {

  static final String FILE = "sweep.json";

  private static final int FORMAT = 3;

  /** Has no checksums of the copies. A directory of format 1 has only tables and plots. */
  private static final int OLDEST_FORMAT = 2;

  String json() {
    return JsonText.writeIndented(
            Line.object(
                "format",
                FORMAT,
                "version",
                version,
                "arguments",
                arguments,
                "copies",
                inputs.copies(),
                "copy-checksums",
                inputs.copySums(),
                "watched",
                inputs.watched()))
        + "\n";
  }

  static SweepPlan read(Path directory) {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      throw Files.exists(directory.resolve(Csv.RUNS))
          ? BadFile.whole(
              directory.toString(),
              "is a sweep of Quorate 0.8.0, which kept no copies of its files",
              "start a new sweep")
          : BadFile.whole(
              directory.toString(), "is not a sweep's directory", "name the one that has " + FILE);
    }
    try {
      JsonObject plan = JsonText.object(TextFile.read(file).text());
      long format = plan.number("format");
      if (format < OLDEST_FORMAT || format > FORMAT) {
        throw BadFile.whole(file.toString(), "has format " + format, "use a newer Quorate");
      }
      return new SweepPlan(
          plan.text("version"),
          plan.texts("arguments"),
          new SweepInputs(
              map(plan.object("copies"), JsonObject::text),
              format == OLDEST_FORMAT
                  ? Map.of()
                  : map(plan.object("copy-checksums"), JsonObject::number),
              map(plan.object("watched"), JsonObject::number)));
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(file.toString(), String.valueOf(e.getMessage()), "start a new sweep");
    }
  }

  private static <T> Map<String, T> map(
      JsonObject object, BiFunction<JsonObject, String, T> value) {
    Map<String, T> map = new LinkedHashMap<>();
    object.names().forEach(each -> map.put(each, value.apply(object, each)));
    return map;
  }
}
