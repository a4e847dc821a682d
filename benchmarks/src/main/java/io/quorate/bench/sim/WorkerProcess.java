package io.quorate.bench.sim;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A {@link Worker} in a JVM of its own. It stays warm between tasks. */
final class WorkerProcess implements AutoCloseable {

  static final Path THIS_CHECKOUT = Path.of(System.getProperty("quorate.root", ""));

  private static final List<String> MODULES =
      List.of("base", "paxos-core", "checkers", "fabric-model", "fabric-sim");

  private final Process process;

  /**
   * @param checkout a built checkout, whose simulator is measured
   * @param launcher the command that starts the JVM, such as {@code taskset}; may be empty
   * @param options of the JVM
   */
  WorkerProcess(Path checkout, List<String> launcher, List<String> options) {
    List<String> command = new ArrayList<>(launcher);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(
        List.of(
            "-Dquorate.root=" + THIS_CHECKOUT, "-cp", classPath(checkout), Worker.class.getName()));
    try {
      process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String classPath(Path checkout) {
    List<String> entries = new ArrayList<>();
    for (String module : MODULES) {
      Path classes = checkout.resolve(module, "target", "classes");
      if (!Files.isDirectory(classes)) {
        throw new IllegalArgumentException(classes + " is missing; build that checkout first");
      }
      entries.add(classes.toString());
    }
    entries.add(System.getProperty("java.class.path"));
    return String.join(File.pathSeparator, entries);
  }

  long[] measure(String task) {
    try {
      process.outputWriter().append(task).append('\n').flush();
      String line = process.inputReader().readLine();
      if (line == null) {
        throw new IllegalStateException("the worker failed in: " + task);
      }
      return Stream.of(line.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }
}
