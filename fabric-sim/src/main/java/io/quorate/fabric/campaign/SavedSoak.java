package io.quorate.fabric.campaign;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a campaign's JSON report holds under {@value #KEY}, so that it can be merged with others.
 *
 * @param version of the program that ran it
 * @param name the fabric's own name, by which reports are grouped
 * @param fabric the fabric's file, as the command line names it
 * @param faults as the command line names them
 * @param options the other options of the command that repeats a seed
 * @param inputs a digest of the fabric and the fault file
 */
public record SavedSoak(
    int format,
    String version,
    String name,
    String fabric,
    String faults,
    String options,
    String inputs,
    SoakPart part) {

  public static final String KEY = "campaign";
  public static final int FORMAT = 1;

  private static final String ADVICE = "name a file with the output of this version's soak --json";

  public SavedSoak {
    Stream.of(version, name, fabric, faults, options, inputs, part)
        .forEach(each -> Objects.requireNonNull(each, "a field is missing"));
  }

  /**
   * Reads the reports of one or several fabrics, each of which begins a line.
   *
   * @throws BadFile if the file holds anything else
   */
  public static List<SavedSoak> read(TextFile file) {
    List<SavedSoak> all = new ArrayList<>();
    try {
      for (String text : file.text().split("(?m)^(?=\\{)", -1)) {
        JsonObject saved = JsonText.object(text).object(KEY);
        if (saved.number("format") != FORMAT) {
          throw BadFile.whole(
              file.name(),
              "has unknown format " + saved.number("format"),
              "merge it with the version that wrote it");
        }
        all.add(JsonRecords.of(SavedSoak.class, saved));
        var _ = all.getLast().part().report();
      }
    } catch (IllegalArgumentException | ClassCastException | NullPointerException e) {
      throw BadFile.whole(file.name(), "is not a campaign's report: " + e.getMessage(), ADVICE);
    }
    return all;
  }

  public SavedSoak with(SoakPart other) {
    return new SavedSoak(format, version, name, fabric, faults, options, inputs, other);
  }
}
