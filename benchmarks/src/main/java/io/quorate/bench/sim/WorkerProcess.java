package io.quorate.bench.sim;

import io.quorate.bench.Command;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link Worker} in a JVM of its own, with the assertions and options that the checkout's {@code
 * quorate soak} has. It stays warm between tasks.
 */
final class WorkerProcess implements AutoCloseable {

  static final Path THIS_CHECKOUT = Path.of(System.getProperty("quorate.root", ""));

  private final Process process;

  /** Starts the simulator of this built checkout. */
  WorkerProcess(Path checkout) {
    String classPath = classPath(checkout);
    List<String> options = new ArrayList<>(soakOptions(checkout));
    options.addAll(List.of("-ea:io.quorate...", "-Dquorate.root=" + THIS_CHECKOUT));
    List<String> java = Command.java(Worker.class, options, classPath);
    process = Command.start(Redirect.INHERIT, List.of(), java, List.of());
  }

  /** Has Java print them. The startup cache is left out, since it fits only the command's jar. */
  private static List<String> soakOptions(Path checkout) {
    List<String> printing = List.of("env", "QUORATE_JAVA_OPTIONS=-XX:+PrintVMOptions");
    List<String> command = List.of(checkout.toAbsolutePath().resolve("quorate").toString());
    Process soak = Command.start(Redirect.INHERIT, printing, command, List.of("soak", "--help"));
    List<String> options =
        Pattern.compile("VM option '(.*)'")
            .matcher(Command.output(soak))
            .results()
            .map(each -> "-XX:" + each.group(1))
            .toList();
    if (options.isEmpty()) {
      throw new IllegalStateException("quorate soak does not start in " + checkout);
    }
    return options.stream()
        .filter(each -> !each.contains("AOTCache") && !each.contains("PrintVMOptions"))
        .toList();
  }

  /** Versions differ in their modules, so this takes all that the checkout has built. */
  private static String classPath(Path checkout) {
    if (!Files.isDirectory(checkout.resolve("fabric-sim", "target", "classes"))) {
      throw new IllegalArgumentException(checkout + " has no simulator classes; build it first");
    }
    try (Stream<Path> modules = Files.walk(checkout, 2)) {
      Stream<String> theirs =
          modules
              .filter(module -> !module.endsWith("benchmarks") && !module.endsWith("fixtures"))
              .map(module -> module.resolve("target", "classes"))
              .filter(Files::isDirectory)
              .map(Path::toString);
      return Stream.concat(theirs, Stream.of(System.getProperty("java.class.path")))
          .collect(Collectors.joining(File.pathSeparator));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
