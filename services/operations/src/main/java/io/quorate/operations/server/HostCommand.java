package io.quorate.operations.server;

import io.quorate.hosts.process.AppArmor;
import io.quorate.hosts.process.StartOptions;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.ServerFolder;
import io.quorate.ovs.server.Server;
import io.quorate.ovs.server.ServerOutput;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user's {@code sh} command that runs on a service host: its server, or what saves or loads it.
 * It has a session of its own, so that signals reach all that it has started.
 */
final class HostCommand implements Server {

  /** The least exit value of a process that a signal has ended. */
  private static final int SIGNALLED = 128;

  private static final int SIGINT = 2;
  private static final int SIGTERM = 15;
  private static final int SIGNAL_MAX = 64;

  /** A server's own folder, as the server sees it. The library has it in {@code calls.h}. */
  static final String OWN_FOLDER = "/run/quorate-server";

  /** Below init's folder in {@code /proc}, the file that {@code init.c} looks for. */
  private static final String ENDING = "root" + OWN_FOLDER + "/ending";

  static final String PRELOAD = "LD_PRELOAD";

  /** The name of the library's process that gives a server its steps, from revision 2 on. */
  private static final String INIT = "quorate-init";

  private final Deployment live;
  private final Path namespace;
  private final String command;
  private final ServerOutput output;
  private final boolean isPreloaded;
  private final Process process;

  /** True once an init was seen. It ends with the server's exit code, so it must get no signal. */
  private volatile boolean hasInit;

  HostCommand(Deployment live, ServicePort on, String command, Map<String, String> variables) {
    this(live, on, List.of(), command, variables);
  }

  /**
   * Starts it, and appends what it prints to the host's file in {@code logs/}.
   *
   * @param variables for the shell, but not for the programs that lead to it
   */
  HostCommand(
      Deployment live,
      ServicePort on,
      List<String> wrapper,
      String command,
      Map<String, String> variables) {
    this.live = live;
    this.command = command;
    this.namespace = live.hostNamespace(on.host().name());
    Path file = ServerOutput.fileOf(live.runDirectory(), on.host().name());
    this.output = ServerOutput.next(file);
    this.isPreloaded = variables.containsKey(PRELOAD);
    List<String> words = new ArrayList<>(OpenFolders.prefix(live.runDirectory()));
    words.addAll(List.of("nsenter", "--net=" + namespace, "--", "setsid", "env"));
    variables.forEach((name, value) -> words.add(name + "=" + value));

    ProcessBuilder builder =
        new ProcessBuilder()
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile()));
    FirstEnvironment.chooseLocale(command, builder.environment());
    FirstEnvironment first = new FirstEnvironment(live.runDirectory());
    first.addMissing(builder.environment());
    String text = isPreloaded ? first.restore(builder, command) : command;
    words.addAll(wrapper);
    words.addAll(List.of("sh", "-c", text));
    builder.command(words).environment().putAll(on.environment());
    builder
        .environment()
        .put(
            "SERVER_DIR",
            new ServerFolder(live.runDirectory(), on.host().name()).path().toString());
    try {
      this.process = builder.start();
    } catch (IOException e) {
      throw new OperationFailure("cannot start sh: " + e.getMessage(), e);
    }
  }

  /** Waits for its end, and throws unless that was a success and in time. */
  void await(String what, Duration timeout) {
    try {
      process.getOutputStream().close();
      if (!process.waitFor(timeout)) {
        kill();
        throw new OperationFailure(what + " did not finish within " + timeout.toSeconds() + " s");
      }
    } catch (IOException e) {
      throw new OperationFailure(what + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new OperationFailure(what + " was interrupted", e);
    }
    if (process.exitValue() != 0) {
      throw new OperationFailure(
          "%s exited with %s: %s".formatted(what, process.exitValue(), lastWords()));
    }
  }

  @Override
  public OptionalLong pid() {
    return OptionalLong.of(process.pid());
  }

  /**
   * Sends SIGTERM to all processes of this server, as systemd does, and waits for their end. Throws
   * if they outlast the timeout, or fail. Call within {@link #withRunningClock}.
   *
   * @param shutDown the command of {@code --shut-down}, which has run; null for none
   */
  void terminate(Duration timeout, @Nullable String shutDown) {
    List<RunningProcess> own =
        inits().stream()
            .flatMap(each -> ProcessHandle.of(each.pid()).stream())
            .flatMap(each -> RunningProcess.below(each).stream())
            .filter(each -> !each.name().equals(INIT))
            .toList();
    if (!own.isEmpty() || !hasInit) {
      signal("TERM", hasInit ? own : members());
    }
    if (!Wait.atMost(timeout, () -> !process.isAlive() && members().isEmpty())) {
      throw new OperationFailure(
          "the server has not ended within %s s of SIGTERM (its last output: %s); raise %s, or give --shut-down a command that ends it"
              .formatted(timeout.toSeconds(), lastWords(), StartOptions.TIMEOUT_OPTION));
    }
    requireOrderlyEnd(process.exitValue(), shutDown, this::lastWords);
  }

  /** Throws if the exit code of a server that was told to end shows a crash or a failed save. */
  static void requireOrderlyEnd(int code, @Nullable String shutDown, Supplier<String> lastWords) {
    if (code > SIGNALLED && code <= SIGNALLED + SIGNAL_MAX) {
      // The command may send SIGINT, which a JVM or a shell reports even after an orderly end.
      boolean isInterrupted = shutDown != null && code == SIGNALLED + SIGINT;
      if (code != SIGNALLED + SIGTERM && !isInterrupted) {
        throw new OperationFailure(
            "the server has crashed as it ended, with signal %s: %s"
                .formatted(code - SIGNALLED, lastWords.get()));
      }
    } else if (code != 0 && !"true".equals(shutDown)) {
      throw new OperationFailure(
          "the server has exited with %s, so its save has failed (its last output: %s); if that is its normal exit code, start the fabric with --shut-down true"
              .formatted(code, lastWords.get()));
    }
  }

  /** Lets this server's clock follow real time during the work, since no step moves it then. */
  void withRunningClock(Runnable work) throws IOException {
    List<Path> marks =
        inits().stream().map(each -> Path.of("/proc/" + each.pid(), ENDING)).toList();
    for (Path each : marks) {
      Files.writeString(each, "");
    }
    try {
      work.run();
    } finally {
      // The file is gone if the server has ended.
      marks.forEach(each -> {
        var _ = each.toFile().delete();
      });
    }
  }

  /** Empty outside deterministic mode, and under revision 1. */
  OptionalLong initId() {
    return inits().stream().mapToLong(RunningProcess::pid).findFirst();
  }

  private List<RunningProcess> inits() {
    List<RunningProcess> inits =
        descendants().stream().filter(each -> each.name().equals(INIT)).toList();
    if (!inits.isEmpty()) {
      hasInit = true;
    }
    return inits;
  }

  @Override
  public boolean isAlive() {
    return process.isAlive();
  }

  @Override
  public String lastWords() {
    return (obstacle().isEmpty() ? output.lastWords() : obstacle())
        + AppArmor.ofThisMachine().explain(command);
  }

  @Override
  public String obstacle() {
    boolean hasGivenUp = !process.isAlive() && process.exitValue() < SIGNALLED;
    return isPreloaded && hasGivenUp ? output.obstacle() : "";
  }

  /** A server would notice that its own processes were stopped, but not that its init was. */
  @Override
  public void pause(boolean paused) {
    List<RunningProcess> inits = inits();
    List<RunningProcess> all = Stream.concat(inits.stream(), members().stream()).toList();
    // A server that was paused during its start may have had no init yet.
    signal(paused ? "STOP" : "CONT", paused && !inits.isEmpty() ? inits : all);
  }

  /** A shell loop may start another server just before it dies itself. */
  @Override
  public void kill() {
    List<RunningProcess> below = descendants();
    members().forEach(each -> each.end(false));
    process.toHandle().destroyForcibly(); // It may not have its session yet.
    below.forEach(each -> each.end(false));
    for (List<RunningProcess> left = members(); !left.isEmpty(); left = members()) {
      left.forEach(each -> each.end(false));
    }
  }

  /** In deterministic mode the server has a session of its own below the command's. */
  private List<RunningProcess> descendants() {
    return process.isAlive() ? RunningProcess.below(process.toHandle()) : List.of();
  }

  private List<RunningProcess> members() {
    return RunningProcess.ofSession(process.pid(), namespace);
  }

  private void signal(String name, List<RunningProcess> processes) {
    Stream<String> ids = processes.stream().map(each -> Long.toString(each.pid()));
    // It fails only for processes that have ended meanwhile.
    var _ =
        new Shell(live.runDirectory())
            .attempt("", Stream.concat(Stream.of("kill", "-" + name), ids).toArray(String[]::new));
  }
}
