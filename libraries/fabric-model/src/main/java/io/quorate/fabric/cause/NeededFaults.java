package io.quorate.fabric.cause;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The faults that a failure needs, as repetitions of its run have shown.
 *
 * @param faults with these alone, the run fails in the same way
 * @param among how many faults the run's schedule has
 * @param isMinimal true if the failure is gone without any one of them; false if the search stopped
 *     before it knew
 */
public record NeededFaults(List<String> faults, int among, boolean isMinimal) {
  private static final String FILE = "needed-faults.json";
  private static final int FORMAT = 1;

  public NeededFaults {
    faults = List.copyOf(faults);
  }

  /** What a run directory has saved; null if nothing, or if a later version wrote it. */
  public static @Nullable NeededFaults savedIn(Path directory) {
    Path file = directory.resolve(FILE);
    if (!Files.isRegularFile(file)) {
      return null;
    }
    try {
      JsonObject saved = JsonText.object(TextFile.read(file).text());
      return saved.number("format") == FORMAT
          ? new NeededFaults(
              saved.texts("faults"), (int) saved.number("among"), saved.flag("minimal"))
          : null;
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(file.toString(), String.valueOf(e.getMessage()), "delete it");
    }
  }

  /** Saves this in a run directory, for readers who cannot repeat the run. */
  public void saveIn(Path directory) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("format", FORMAT);
    document.putAll(fields());
    UncheckedIo.run(
        () -> Files.writeString(directory.resolve(FILE), JsonText.write(document) + "\n"));
  }

  Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("faults", faults);
    fields.put("among", among);
    fields.put("minimal", isMinimal);
    return fields;
  }
}
