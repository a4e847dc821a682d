package io.quorate.bench;

import io.quorate.base.disk.UncheckedIo;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts, signals and waits for the programs of a benchmark. */
public final class Command {

  private Command() {}

  /** Runs a command of space-separated words and returns its output; throws if it fails. */
  public static String run(String words) {
    return run(words, Map.of());
  }

  public static String run(String words, Map<String, String> environment) {
    ProcessBuilder builder = new ProcessBuilder(words.split(" ")).redirectErrorStream(true);
    builder.environment().putAll(environment);
    Process process = UncheckedIo.get(builder::start);
    String text = output(process);
    if (process.exitValue() != 0) {
      throw new IllegalStateException(words + ": " + text);
    }
    return text;
  }

  /** Starts a program behind a launcher such as {@code taskset}, which may be empty. */
  public static Process start(
      Redirect errors, List<String> launcher, List<String> program, List<String> arguments) {
    List<String> command = Stream.of(launcher, program, arguments).flatMap(List::stream).toList();
    return UncheckedIo.get(new ProcessBuilder(command).redirectError(errors)::start);
  }

  /** The command for a new JVM with this one's class path. */
  public static List<String> java(Class<?> main, List<String> options) {
    return java(main, options, System.getProperty("java.class.path"));
  }

  public static List<String> java(Class<?> main, List<String> options, String classPath) {
    List<String> command = new ArrayList<>(options);
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", classPath, main.getName()));
    return command;
  }

  /** Sends a signal, such as STOP, to each process. */
  public static void signal(String name, Stream<Long> pids) {
    String all = pids.map(pid -> " " + pid).collect(Collectors.joining());
    if (!all.isEmpty()) {
      run("kill -" + name + all);
    }
  }

  /** Distinct TCP ports of the loopback interface, for programs to listen on. */
  public static List<Integer> freePorts(int count) throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      List<Integer> all = count > 1 ? freePorts(count - 1) : new ArrayList<>();
      all.add(socket.getLocalPort());
      return all;
    }
  }

  public static String output(Process process) {
    byte[] bytes = UncheckedIo.get(process.getInputStream()::readAllBytes);
    process.onExit().join();
    return new String(bytes, StandardCharsets.UTF_8).strip();
  }
}
