package io.quorate.ovs.replay;

import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonKey;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Of a run on several machines, what takes the times of each recording to the run's clock. */
public final class RecordingClocks {
  private static final String FILE = "clocks.json";
  private static final long FORMAT = 1;

  private record Content(long format, @JsonKey("offsets-ns") Map<String, Long> offsetsNs) {
    Content {
      if (format != FORMAT
          || offsetsNs == null
          || !Stream.of(offsetsNs.values().toArray()).allMatch(Long.class::isInstance)) {
        throw new IllegalArgumentException("expected format " + FORMAT + " and whole numbers");
      }
    }
  }

  private RecordingClocks() {}

  /** The offsets are by file name. */
  public static void write(Path inputs, Map<String, Long> offsetsNs) throws IOException {
    JsonText.write(inputs.resolve(FILE), new Content(FORMAT, offsetsNs));
  }

  /** Empty for a run on one machine. */
  static Map<String, Long> read(Path inputs) {
    Path file = inputs.resolve(FILE);
    try {
      return Files.exists(file)
          ? JsonRecords.of(Content.class, JsonText.read(file)).offsetsNs()
          : Map.of();
    } catch (IOException | IllegalArgumentException e) {
      throw BadFile.whole(
          file.toString(), "cannot be read: " + e.getMessage(), "use an unmodified run directory");
    }
  }
}
