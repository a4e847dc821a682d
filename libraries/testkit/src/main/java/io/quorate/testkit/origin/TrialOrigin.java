package io.quorate.testkit.origin;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.base.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which trial saved a run: the run directory's {@code trial.json}.
 *
 * @param subject what the trial tests, on which fabric and with which faults
 * @param seed the trial's seed that failed; a shrunk run's own seed may differ
 */
public record TrialOrigin(String name, TestMethod test, String subject, long seed) {

  private static final String FILE = "trial.json";
  private static final int FORMAT = 1;
  private static final String ADVICE = "run the test again";

  private record Saved(int format, TrialOrigin trial) {}

  public TrialOrigin {
    Stream.of(name, test, subject).forEach(Objects::requireNonNull);
  }

  /** Null if the run has no such file; throws {@link BadFile} if it is damaged. */
  public static @Nullable TrialOrigin of(Path run) {
    Path file = run.resolve(FILE);
    if (!Files.exists(file)) {
      return null;
    }
    try {
      JsonObject saved = JsonText.read(file);
      if (saved.number("format") != FORMAT) {
        throw BadFile.whole(
            file.toString(), "has unknown format " + saved.number("format"), ADVICE);
      }
      return JsonRecords.of(TrialOrigin.class, saved.object("trial"));
    } catch (IOException e) {
      throw BadFile.whole(file.toString(), "cannot be read: " + FileErrors.of(file, e), ADVICE);
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(file.toString(), String.valueOf(e.getMessage()), ADVICE);
    }
  }

  public void writeInto(Path run) {
    String text = JsonText.writeIndented(new Saved(FORMAT, this));
    AtomicFile.write(run.resolve(FILE), out -> out.append(text.strip()).append('\n'));
  }

  /** The shell command that runs the test with only the failed seed. */
  public String command() {
    return test.selector().isEmpty()
        ? "java -Dquorate.seed=" + seed + " " + ShellWord.of(test.type())
        : command(test.selector(), Long.toString(seed));
  }

  /** The same for a test that Maven's {@code -Dtest} selects. */
  public static String command(String selector, String seed) {
    return "mvn test -Dtest=" + ShellWord.of(selector) + " -Dquorate.seed=" + seed;
  }
}
