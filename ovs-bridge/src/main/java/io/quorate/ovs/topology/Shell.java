package io.quorate.ovs.topology;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs programs for one live fabric, marked in their environment so that teardown finds them. */
public final class Shell {

  /** Command prefix for processes whose delay by tens of milliseconds would cause an election. */
  public static final List<String> URGENT = ProcessPriority.PREFIX;

  /** Environment variable whose value is the run directory of the fabric that a process is of. */
  public static final String MARK = "QUORATE_LIVE";

  private static final long TIMEOUT_SECONDS = 60;
  private static final int OUTPUT_BYTES_MAX = 16 << 20;

  /** Limit on concurrent scripts. */
  private static final int TOGETHER = 64;

  private final Path directory;
  private final SystemPrograms programs;

  public Shell(Path directory) {
    this(directory, SystemPrograms.ofThisProcess());
  }

  public Shell(Path directory, SystemPrograms programs) {
    this.directory = directory;
    this.programs = programs;
  }

  public record Outcome(int exit, String output) {}

  public String run(String... command) {
    return feed("", command);
  }

  public String feed(String input, String... command) {
    Outcome outcome = attempt(input, command);
    if (outcome.exit() != 0) {
      throw new TopologyException(
          "%s failed: %s".formatted(shown(command), firstLine(outcome.output())));
    }
    return outcome.output();
  }

  /** Runs a command with the given standard input, and does not throw if it fails. */
  public Outcome attempt(String input, String... command) {
    try {
      Process process = builder(inOwnSession(command)).redirectErrorStream(true).start();
      try (var stdin = process.getOutputStream()) {
        stdin.write(input.getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        // It ended without reading everything; its exit code and words say why.
      }
      String output;
      try (InputStream stdout = process.getInputStream()) {
        output = new String(stdout.readNBytes(OUTPUT_BYTES_MAX), StandardCharsets.UTF_8);
      }
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new TopologyException(shown(command) + " did not finish within a minute");
      }
      return new Outcome(process.exitValue(), output);
    } catch (IOException e) {
      throw new TopologyException(shown(command) + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TopologyException(shown(command) + " was interrupted", e);
    }
  }

  /** Shields the command from Ctrl-C, so that build and teardown steps are never half done. */
  private List<String> inOwnSession(String... command) {
    List<String> whole = new ArrayList<>();
    programs.find("setsid").ifPresent(each -> whole.add(each.toString()));
    whole.addAll(found(List.of(command)));
    return whole;
  }

  /** Resolves the program to an absolute path. */
  private List<String> found(List<String> command) {
    List<String> whole = new ArrayList<>(command);
    if (whole.getFirst().indexOf('/') < 0) {
      whole.set(0, programs.demand(whole.getFirst()).toString());
    }
    return whole;
  }

  /** A process yet to be started, with the fabric's mark and Open vSwitch's directories. */
  ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(found(command));
    Map<String, String> environment = builder.environment();
    environment.put(MARK, directory.toString());
    environment.put("PATH", programs.path());
    environment.put("LC_ALL", locale());
    // Hide systemd's notification socket, so that no child process can report the service as ready.
    environment.remove("NOTIFY_SOCKET");

    String ovs = RunFile.OVS.in(directory).toString();
    environment.put("OVS_RUNDIR", ovs);
    environment.put("OVS_DBDIR", ovs);
    environment.put("OVS_LOGDIR", RunFile.LOGS.in(directory).toString());
    return builder;
  }

  /**
   * Returns the locale for child processes, chosen so that a child JVM decodes arguments and paths
   * in the same encoding in which this JVM writes them.
   */
  public static String locale() {
    return switch (System.getProperty("native.encoding")) {
      case "UTF-8" -> "C.UTF-8";
      case "ANSI_X3.4-1968" -> "C";
      default ->
          Stream.of("LC_ALL", "LC_CTYPE", "LANG")
              .map(name -> System.getenv().getOrDefault(name, ""))
              .filter(each -> !each.isEmpty())
              .findFirst()
              .orElse("C");
    };
  }

  /** The beginning of a command that runs another one in a network namespace. */
  static List<String> in(String namespace) {
    return List.of("nsenter", "--net=" + Namespaces.path(namespace), "--");
  }

  /** Shell lines that stop at the first failure. */
  record Script(String shell, List<String> lines) {

    Script {
      lines = List.copyOf(lines);
    }

    static Script of(List<String> lines) {
      return new Script("sh", lines);
    }

    static Script in(String namespace, List<String> lines) {
      return new Script("nsenter --net=" + Namespaces.path(namespace) + " -- sh", lines);
    }
  }

  /** Runs scripts concurrently, since they mostly wait for the kernel. */
  void runTogether(List<Script> scripts) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < scripts.size(); i++) {
      Script each = scripts.get(i);
      text.append(each.shell()).append(" -e -s <<'LINES' &\n");
      each.lines().forEach(line -> text.append(line).append('\n'));
      text.append("LINES\nbegun=\"$begun $!\"\n");
      if ((i + 1) % TOGETHER == 0 || i + 1 == scripts.size()) {
        text.append("for each in $begun; do wait $each; done\nbegun=\n");
      }
    }
    feed(text.toString(), "sh", "-e", "-s");
  }

  private static String shown(String... command) {
    String whole = String.join(" ", command);
    return whole.length() <= 120 ? whole : whole.substring(0, 117) + "...";
  }

  private static String firstLine(String output) {
    return output
        .lines()
        .map(String::strip)
        .filter(each -> !each.isEmpty())
        .filter(each -> !each.toLowerCase(Locale.ROOT).startsWith("actual changes"))
        .findFirst()
        .orElse("it printed nothing");
  }

  /** Where the output of a process of {@link #start} goes. */
  public Path log(String name) {
    return RunFile.LOGS.in(directory).resolve(name + ".log");
  }

  /** Starts a process in a network namespace and appends its output to NAME.log. */
  public Process start(String name, Path namespace, List<String> command) {
    List<String> whole = new ArrayList<>(List.of("nsenter", "--net=" + namespace, "--"));
    whole.addAll(command);
    try {
      return builder(whole)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()))
          .start();
    } catch (IOException e) {
      throw new TopologyException("cannot start " + name + ": " + e.getMessage(), e);
    }
  }

  /** The first line that a process has said; empty if it has said nothing. */
  public String firstLogLine(String name) {
    try {
      return Files.readAllLines(log(name)).stream()
          .filter(each -> !each.isBlank())
          .findFirst()
          .orElse("");
    } catch (IOException none) {
      return "";
    }
  }

  /** Runs a command in a network namespace; its words are separated by single spaces. */
  public Outcome attemptIn(Path namespace, String input, String words) {
    return attempt(input, in(namespace, words));
  }

  public static String[] in(Path namespace, String words) {
    return Stream.concat(
            Stream.of("nsenter", "--net=" + namespace, "--"), Stream.of(words.split(" ", -1)))
        .toArray(String[]::new);
  }
}
