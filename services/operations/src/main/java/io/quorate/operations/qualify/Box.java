package io.quorate.operations.qualify;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.text.Printable;
import io.quorate.hosts.process.LibraryLines;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.server.Confinement;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.SystemPrograms;
import io.quorate.ovs.topology.Wait;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encloses one {@code sh} command. The box's first process ends when its standard input does, and
 * all other processes end with the first; so nothing is left even if this process is killed.
 */
final class Box implements AutoCloseable {

  /** Its arguments are the command, what to preload, the process ids to use up, and a wrapper. */
  private static final String FIRST_PROCESS =
      """
      unset QUORATE_TETHERED LD_PRELOAD
      echo ready
      read -r go || exit
      for each in $(seq "$3"); do env true; done
      command=$1 preload=$2 && shift 3
      { "$@" env --default-signal ${preload:+"LD_PRELOAD=$preload"} sh -c "$command" >&2; echo $?; } </dev/null &
      read -r end
      """;

  /** What the command has to itself. */
  enum Walls {
    /** A network, process ids and mounts. */
    ALL,
    /** Process ids and mounts. */
    PROCESSES,
    /** No namespace. The preloaded library ends the processes, and changes nothing else. */
    NONE
  }

  /**
   * @param preload a library for the command; empty for none
   * @param machine boxes with different numbers give the command different process ids
   */
  record Job(
      Walls walls, String command, Map<String, String> variables, String preload, int machine) {}

  private final Process process;
  private final BufferedReader answers;
  private final Path output;
  private @Nullable Integer exitCode;

  /** Returns when the namespaces exist; the command waits for {@link #run}. */
  Box(Job job, Path output) {
    SystemPrograms programs = SystemPrograms.ofThisProcess();
    List<String> words = new ArrayList<>(List.of(programs.demand("setsid").toString()));
    words.addAll(
        switch (job.walls()) {
          case ALL -> List.of("unshare", "--net", "--pid", "--mount-proc", "--kill-child");
          case PROCESSES -> List.of("unshare", "--pid", "--mount-proc", "--kill-child");
          case NONE ->
              List.of("env", "QUORATE_TETHERED=1", "LD_PRELOAD=" + PreloadedLibrary.find());
        });
    words.addAll(List.of("sh", "-c", FIRST_PROCESS, "quorate-qualify", job.command()));
    words.addAll(List.of(job.preload(), Integer.toString(job.machine())));
    boolean isPlainServer = job.variables().containsKey("SERVER_DIR") && job.preload().isEmpty();
    if (isPlainServer && job.walls() != Walls.NONE) {
      words.addAll(Confinement.WORDS);
    }
    ProcessBuilder builder = new ProcessBuilder(words).redirectError(output.toFile());
    builder.environment().putAll(job.variables());
    builder.environment().put("PATH", programs.path());
    this.output = output;
    try {
      this.process = builder.start();
      this.answers = process.inputReader(StandardCharsets.UTF_8);
      if (answers.readLine() == null) {
        throw new OperationFailure("cannot start a command: " + lastWords());
      }
    } catch (IOException e) {
      throw new OperationFailure("cannot start a command: " + e.getMessage(), e);
    }
  }

  long pid() {
    return process.pid();
  }

  Path namespace() {
    return NetworkNamespace.ofProcess(process.pid());
  }

  void run() {
    try {
      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
    } catch (IOException e) {
      throw new OperationFailure("a namespace has ended: " + lastWords(), e);
    }
  }

  /** Null while the command runs. */
  @Nullable Integer exitCode() {
    try {
      if (exitCode == null && answers.ready()) {
        exitCode = Integer.valueOf(answers.readLine());
      }
      return exitCode;
    } catch (IOException e) {
      throw new OperationFailure("a namespace has ended: " + lastWords(), e);
    }
  }

  /** The lines of one of its network's tables in /proc. */
  Stream<String> table(String name) {
    return read(Path.of("/proc", Long.toString(pid()), "net", name)).lines();
  }

  Stream<ProcessHandle> processes() {
    return process.descendants();
  }

  /** True if none of its threads runs or waits for a disk. */
  boolean isIdle() {
    return processes().allMatch(each -> isIdle(Path.of("/proc/" + each.pid(), "task")));
  }

  private static boolean isIdle(Path threads) {
    try {
      return FileTrees.list(threads).stream()
          .map(each -> read(each.resolve("stat")))
          .noneMatch(stat -> stat.matches("(?s).*\\) [RD] [^)]*"));
    } catch (IOException ended) {
      return false;
    }
  }

  /** Empty for a file of a process that has ended. */
  private static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException ended) {
      return "";
    }
  }

  List<String> libraryLines() {
    return printed(lines -> LibraryLines.in(lines).distinct().toList());
  }

  String lastWords() {
    return printed(lines -> lines.filter(each -> !each.isBlank()).reduce((_, last) -> last))
        .map(each -> Printable.line(each.strip()))
        .orElse("it printed nothing");
  }

  Path output() {
    return output;
  }

  private <T> T printed(Function<Stream<String>, T> choice) {
    try (BufferedReader text =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(output), StandardCharsets.UTF_8))) {
      return choice.apply(text.lines());
    } catch (IOException e) {
      throw new OperationFailure("cannot read " + output + ": " + e.getMessage(), e);
    }
  }

  /** Returns when all its processes have ended. Any thread may call it, also twice. */
  @Override
  public void close() {
    try {
      process.getOutputStream().close();
    } catch (IOException ended) {
      // Then it reads no more.
    }
    if (!Wait.atMost(Duration.ofSeconds(10), () -> !process.isAlive())) {
      process.destroyForcibly();
    }
  }
}
