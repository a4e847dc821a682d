package io.quorate.ovs.topology;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Identifies a process by id and start time (field 22 of /proc/PID/stat), since ids are reused. */
public record RunningProcess(String name, long pid, long startTicks) {

  private static final Path PROC = Path.of("/proc");
  private static final Pattern BLANK = Pattern.compile(" ");

  /** Fields of /proc/PID/stat after the name, which is in brackets and may hold anything. */
  private static final int STATE = 0;

  private static final int SESSION = 3;
  private static final int START_TIME = 19;

  public static RunningProcess of(String name, long pid) {
    return new RunningProcess(name, pid, startTicks(pid));
  }

  /** True while this very process runs; a zombie does not. */
  public boolean isAlive() {
    return startTicks >= 0 && startTicks(pid) == startTicks;
  }

  /** Kills the process and waits; if {@code kindly}, tries SIGTERM first. */
  public void end(boolean kindly) {
    if (kindly && signal(false) && awaitEnd()) {
      return;
    }
    if (signal(true) && !awaitEnd()) {
      throw new TopologyException("%s, process %s, did not exit".formatted(name, pid));
    }
  }

  /** Kills it and everything that it has started, and waits until they have ended. */
  public void killWithChildren() {
    List<RunningProcess> children =
        ProcessHandle.of(pid).stream()
            .filter(_ -> isAlive())
            .flatMap(ProcessHandle::descendants)
            .map(each -> of(name, each.pid()))
            .toList();
    end(false);
    children.forEach(each -> each.end(false));
  }

  /** Sends SIGKILL or SIGTERM without waiting; returns false if the process has ended. */
  boolean signal(boolean kill) {
    ProcessHandle handle = ProcessHandle.of(pid).orElse(null);
    if (handle == null || !isAlive()) {
      return false;
    }
    return kill ? handle.destroyForcibly() : handle.destroy();
  }

  /** Waits up to ten seconds; returns whether the process has ended. */
  boolean awaitEnd() {
    return Wait.atMost(Duration.ofSeconds(10), () -> !isAlive() && !hasThreads());
  }

  /** Other threads can outlive the main thread of a killed process, and still hold its locks. */
  private boolean hasThreads() {
    try (Stream<Path> threads = Files.list(PROC.resolve(pid + "/task"))) {
      return threads.count() > 1;
    } catch (IOException | UncheckedIOException gone) {
      return false;
    }
  }

  /** When it started; -1 if there is none, or only a zombie. */
  static long startTicks(long pid) {
    return field(pid, START_TIME);
  }

  /** A number in /proc/PID/stat; -1 if there is no such process, or only a zombie. */
  private static long field(long pid, int index) {
    String stat = read(pid, "stat");
    int bracket = stat.lastIndexOf(')');
    if (bracket < 0) {
      return -1;
    }
    String[] fields = BLANK.split(stat.substring(bracket + 2), -1);
    return fields.length > index && !fields[STATE].equals("Z") ? Long.parseLong(fields[index]) : -1;
  }

  /** The processes of a session in a network namespace, which guards against a reused id. */
  public static List<RunningProcess> ofSession(long session, Path namespace) {
    return in(namespace).stream()
        .filter(each -> field(each.pid, SESSION) == session)
        .map(each -> new RunningProcess(read(each.pid, "comm").strip(), each.pid, each.startTicks))
        .toList();
  }

  /** All that a process has started, with their names. */
  public static List<RunningProcess> below(ProcessHandle ancestor) {
    return ancestor
        .descendants()
        .map(each -> of(read(each.pid(), "comm").strip(), each.pid()))
        .toList();
  }

  /** The processes in a network namespace. */
  public static List<RunningProcess> in(Path namespace) {
    try {
      Set<Long> number = Set.of((Long) Files.getAttribute(namespace, "unix:ino"));
      return pids().stream()
          .filter(pid -> isIn(pid, number))
          .map(pid -> of("", pid))
          .filter(each -> each.startTicks >= 0)
          .toList();
    } catch (IOException namespaceIsGone) {
      return List.of();
    }
  }

  /** Processes with the fabric's mark or in its namespaces, except this one and its ancestors. */
  public static List<RunningProcess> allOf(Path directory, Set<Long> namespaces) {
    List<RunningProcess> found = new ArrayList<>();
    Set<Long> spared = ourselves();
    for (long pid : pids()) {
      if (!spared.contains(pid) && (isMarked(pid, directory) || isIn(pid, namespaces))) {
        RunningProcess process = of(read(pid, "comm").strip(), pid);
        if (process.isAlive()) {
          found.add(process);
        }
      }
    }
    return found;
  }

  public static List<Long> pids() {
    return ProcessHandle.allProcesses().map(ProcessHandle::pid).toList();
  }

  private static Set<Long> ourselves() {
    Set<Long> line = new TreeSet<>();
    Optional<ProcessHandle> each = Optional.of(ProcessHandle.current());
    while (each.isPresent() && line.add(each.get().pid())) {
      each = each.get().parent();
    }
    return line;
  }

  public static boolean isMarked(long pid, Path directory) {
    // What is read is bytes, one a character.
    byte[] bytes = directory.toString().getBytes(StandardCharsets.UTF_8);
    String written = new String(bytes, StandardCharsets.ISO_8859_1);
    String mark = "\0" + Shell.MARK + "=" + written + "\0";
    return ("\0" + read(pid, "environ")).contains(mark);
  }

  private static boolean isIn(long pid, Set<Long> namespaces) {
    try {
      String link = Files.readSymbolicLink(PROC.resolve(pid + "/ns/net")).toString();
      return link.startsWith("net:[")
          && namespaces.contains(Long.parseLong(link.substring(5, link.length() - 1)));
    } catch (IOException e) {
      return false; // It has ended meanwhile.
    }
  }

  /** A file of a process's in /proc, one character a byte; empty if it has ended meanwhile. */
  public static String read(long pid, String file) {
    try {
      return Files.readString(PROC.resolve(pid + "/" + file), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
