package io.quorate.bench;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A call of {@code quorate} or of a peer, and the result that it must have.
 *
 * @param expected a regular expression that must be found in its output
 */
public record WholeCommand(List<String> words, int exitCode, String expected) {

  /** The shell counts the processor time of all threads and children, the launcher's included. */
  private static final String TIMED = "TIMEFORMAT='%R %U %S'; time \"$@\" >output 2>&1";

  /**
   * Seconds on the clock and on all processors together, and what the command printed and wrote.
   */
  public record Times(double wallS, double processorS, String output, long bytes) {}

  /** Has a checkout build its program and this command's startup cache, which is done only once. */
  public void prepare(Path checkout) {
    var _ = new WholeCommand(List.of(words.getFirst(), "--help"), 0, "Usage").time(checkout);
  }

  /** Runs it in an empty directory, and throws if the result is not the expected one. */
  public Times time(Path checkout) {
    return timeProgram(checkout.resolve("quorate"));
  }

  /** Likewise runs another program with these words. */
  public Times timeProgram(Path program) {
    return UncheckedIo.get(() -> {
      Path directory = Files.createTempDirectory("quorate-command");
      try {
        return time(program.toAbsolutePath(), directory);
      } finally {
        FileTrees.delete(directory);
      }
    });
  }

  private Times time(Path launcher, Path directory) throws IOException {
    List<String> command = new ArrayList<>(List.of("bash", "-c", TIMED, "-", launcher.toString()));
    command.addAll(words);
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    String times = Command.output(process).lines().toList().getLast();
    String output = Files.readString(directory.resolve("output"));
    if (process.exitValue() != exitCode || !Pattern.compile(expected).matcher(output).find()) {
      throw new IllegalStateException(
          "%s %s should exit with %s and print \"%s\", but exited with %s:%n%s"
              .formatted(launcher, words, exitCode, expected, process.exitValue(), output));
    }
    double[] seconds =
        Stream.of(times.replace(',', '.').split(" ", -1))
            .mapToDouble(Double::parseDouble)
            .toArray();
    try (Stream<Path> files = Files.walk(directory)) {
      long bytes =
          files.filter(Files::isRegularFile).mapToLong(each -> each.toFile().length()).sum();
      return new Times(seconds[0], seconds[1] + seconds[2], output, bytes);
    }
  }
}
