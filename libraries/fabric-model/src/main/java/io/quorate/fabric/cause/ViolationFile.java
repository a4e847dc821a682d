package io.quorate.fabric.cause;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonKey;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.observe.BreachLog;
import io.quorate.fabric.observe.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A run's first violation with all that its {@link Breach} carries, as {@code violation.json}. */
public record ViolationFile(
    int format,
    String invariant,
    @JsonKey("time-ns") long timeNs,
    String what,
    int group,
    List<Integer> members,
    List<String> nodes,
    List<Long> slots,
    List<String> requests) {

  public static final String NAME = "violation.json";
  private static final int FORMAT = 1;

  public ViolationFile {
    Objects.requireNonNull(invariant, "invariant");
    Objects.requireNonNull(what, "what");
    members = List.copyOf(members);
    nodes = List.copyOf(nodes);
    slots = List.copyOf(slots);
    requests = List.copyOf(requests);
  }

  /** Saves the log's first violation, if it has one, with its time counted from an origin. */
  public static void write(Path file, BreachLog log, long originNs) throws IOException {
    Breach first = log.first();
    if (first != null) {
      write(file, log.firstNs() - originNs, first);
    }
  }

  public static void write(Path file, long timeNs, Breach breach) throws IOException {
    JsonText.write(
        file,
        new ViolationFile(
            FORMAT,
            breach.invariant().name(),
            timeNs,
            breach.what(),
            breach.group(),
            breach.members(),
            breach.nodes(),
            breach.slots(),
            breach.requests()));
  }

  /** Returns null if there is no such file, as in the runs that releases up to 0.4 saved. */
  static @Nullable ViolationFile read(Path file) {
    if (!Files.exists(file)) {
      return null;
    }
    String advice = "remove it to explain the run from its summary";
    try {
      JsonObject saved = JsonText.read(file);
      if (saved.number("format") != FORMAT) {
        throw BadFile.whole(
            file.toString(), "has unknown format " + saved.number("format"), advice);
      }
      return JsonRecords.of(ViolationFile.class, saved);
    } catch (IOException e) {
      throw BadFile.whole(file.toString(), "cannot be read: " + FileErrors.of(file, e), advice);
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(file.toString(), String.valueOf(e.getMessage()), advice);
    }
  }

  Violation violation() {
    return new Violation(invariant, timeNs, what);
  }

  /** False if only the sentence can tell, as for an exception or a user's own rule. */
  boolean hasSubjects() {
    return !(members.isEmpty() && nodes.isEmpty() && slots.isEmpty() && requests.isEmpty());
  }
}
