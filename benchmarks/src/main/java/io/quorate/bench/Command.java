package io.quorate.bench;

import io.quorate.base.disk.FileTrees;
import io.quorate.ovs.topology.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Programs that are run and waited for. */
public final class Command {

  private Command() {}

  /** Runs a command of space-separated words and returns its output; throws if it fails. */
  public static String run(String words) {
    return run(words, Map.of());
  }

  public static String run(String words, Map<String, String> environment) {
    ProcessBuilder builder = new ProcessBuilder(words.split(" ")).redirectErrorStream(true);
    builder.environment().putAll(environment);
    try {
      Process process = builder.start();
      String text = output(process);
      if (process.exitValue() != 0) {
        throw new IllegalStateException(words + ": " + text);
      }
      return text;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts it in a network namespace, on one core, with the highest ordinary priority. */
  public static Process start(
      String namespace, int core, List<String> program, List<String> arguments) {
    String where = "ip netns exec " + namespace + " nice -n -20 taskset -c " + core;
    return launch(where, program, arguments);
  }

  public static Process start(String namespace, List<String> program, List<String> arguments) {
    return launch("ip netns exec " + namespace, program, arguments);
  }

  private static Process launch(String where, List<String> program, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(where.split(" ")));
    command.addAll(program);
    command.addAll(arguments);
    try {
      return new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static String output(Process process) {
    try {
      byte[] bytes = process.getInputStream().readAllBytes();
      process.onExit().join();
      return new String(bytes, StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The numbers that a program prints on one line, divided by a unit. */
  public static double[] figures(Process process, double unit) {
    String line = output(process);
    if (line.isEmpty()) {
      throw new IllegalStateException("the measured program failed; run it by hand");
    }
    return Stream.of(line.split(" ", -1))
        .mapToDouble(each -> Double.parseDouble(each) / unit)
        .toArray();
  }

  /** Stops the daemons whose pid files are in a temporary folder, and deletes the folder. */
  public static void stopOpenVSwitch(Path folder) {
    try {
      for (String daemon : List.of("ovs-vswitchd", "ovsdb-server")) {
        Path file = folder.resolve(daemon + ".pid");
        if (Files.exists(file)) {
          RunningProcess.of(daemon, Long.parseLong(Files.readString(file).strip())).end(true);
        }
      }
      FileTrees.delete(folder);
    } catch (IOException e) {
      System.err.println(e.getMessage());
    }
  }
}
