package io.quorate.ovs.topology;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.breach.ServiceFailure;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The file in which a process tells the run that the user's protocol or service has thrown. */
public record UserFailure(Path folder) {

  /** The frames at the end of a stack trace, from which Quorate has called the user's code. */
  private static final Pattern OUR_CALLERS =
      Pattern.compile("(?m)(^\tat (io\\.(quorate|netty)\\.|java\\.base/).*\n)++(?!\tat )");

  private Path file() {
    return RunFile.FAILURE.in(folder);
  }

  /** Keeps the first failure. */
  public void write(String where, Throwable thrown) {
    Throwable own =
        thrown instanceof ServiceFailure && thrown.getCause() != null ? thrown.getCause() : thrown;
    StringWriter trace = new StringWriter();
    own.printStackTrace(new PrintWriter(trace));
    String text = OUR_CALLERS.matcher(trace.toString()).replaceAll("");
    synchronized (UserFailure.class) {
      if (!Files.exists(file())) {
        UncheckedIo.run(
            () -> AtomicFile.replace(file(), "your code failed " + where + ": " + text));
      }
    }
  }

  /** The text with the stack trace. */
  public Optional<String> read() {
    return Files.exists(file())
        ? Optional.of(UncheckedIo.get(() -> Files.readString(file())).strip())
        : Optional.empty();
  }
}
