package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Units;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.run.RealServerRuns;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.SavedServer;
import io.quorate.fabric.script.RequestScript;
import io.quorate.hosts.process.ServerProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that name a real server for the simulator. */
final class ServerOptions {
  private static final long STEP_TIMEOUT_NS_MIN = 100_000_000;

  @Option(
      names = "--server",
      converter = ShippedRecipes.ShellCommand.class,
      paramLabel = "COMMAND",
      description =
          "Shell command that runs a real server in deterministic mode, with $SERVICE_PORT and the other"
              + " variables of live up (docs/test/servers.md). Needs no root. The command in a run directory"
              + " is never run. Default: none.")
  private @Nullable String command;

  @Option(
      names = "--tcp",
      description = "The clients of --server use TCP. Not needed to repeat a saved run.")
  private boolean tcp;

  @Option(
      names = "--files",
      paramLabel = "DIR",
      description = "Folder that is copied to the real server's $SERVER_DIR. Default: none.")
  private @Nullable Path files;

  @Option(
      names = "--step-timeout",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Processor time for one request or timer, after which the real server counts as"
              + " hung. Default: 5s, or the saved run's value.")
  private @Nullable Long stepTimeoutNs;

  @Mixin private final ServerStartOptions start = new ServerStartOptions();

  /**
   * The server of a new run; null if none is named.
   *
   * @param requests the file that {@code --requests} names
   */
  @Nullable RealServer read(Workload workload, @Nullable Path requests) {
    if (command == null) {
      refuse(
          requests == null ? words(false) : List.of("--requests"),
          "needs a real server",
          "add --server");
      return null;
    }
    boolean isTcp = tcp || workload.protocol().hasStreams();
    if (tcp && requests == null && !workload.protocol().hasStreams()) {
      throw BadFile.whole(
          "--tcp",
          "the clients need requests for this server",
          "add --requests FILE, or --workload redis");
    }
    // Beside a file, the default workload only sets the number of clients and their pace.
    boolean hasOnlyFile = requests != null && workload.protocol() == Protocol.KEY_VALUE;
    RealServer server =
        new RealServer(
            program(command, ServerProgram.STEP_TIMEOUT).with(start.read()),
            isTcp,
            hasOnlyFile ? null : workload.protocol(),
            requests == null ? null : RequestScript.read(requests, isTcp),
            null);
    if (workload.processesPerClient() < server.processesMin()) {
      throw BadFile.whole(
          "--workload",
          "every second client process sends the requests of the file",
          "write at least clients=2");
    }
    return server;
  }

  /** Reads a simulated run of any kind; throws {@link BadFile} if it cannot be repeated so. */
  RunDirectory.Recorded read(Path run, TrialClasses classes) {
    SavedServer saved = SavedServer.of(run);
    if (saved == null) {
      requireNone(run + " had no real server");
      return classes.read(run);
    }
    if (!classes.asArguments().isEmpty() || (saved.workload() == null && saved.script() == null)) {
      requireNone("a trial's test names its server");
      return classes.read(run);
    }
    if (command == null || (files == null && !saved.files().isEmpty())) {
      throw BadFile.whole(
          run.toString(),
          "needs its real server, which Quorate does not take from a run's files",
          "if you trust these recorded options, pass them: --server "
              + ShellText.word(saved.command())
              + (saved.files().isEmpty() ? "" : " --files " + ShellText.word(saved.files())));
    }
    if (tcp && !saved.isTcp()) {
      throw BadFile.whole("--tcp", "the clients of " + run + " used UDP", "leave it out");
    }
    RunDirectory.Recorded recorded =
        RunDirectory.read(
            run,
            saved.with(program(command, saved.stepTimeout()).with(start.over(saved.start()))),
            classes::withClasses);
    RealServerRuns.requireHosts(recorded.scenario().fabric());
    return recorded;
  }

  /** Refuses these options where they would have no effect. */
  void requireNone(String why) {
    refuse(words(false), why, "leave the option out");
  }

  private static void refuse(List<String> words, String problem, String remedy) {
    if (!words.isEmpty()) {
      throw BadFile.whole(words.getFirst(), problem, remedy);
    }
  }

  private ServerProgram program(String text, Duration defaultTimeout) {
    if (text.isBlank()) {
      throw BadFile.whole(
          "--server", "the command is empty", "name the command that starts the server");
    }
    if (files != null && !Files.isDirectory(files)) {
      throw BadFile.whole(
          "--files " + files,
          "there is no such folder",
          "name the folder that holds the server's files");
    }
    if (stepTimeoutNs != null && stepTimeoutNs < STEP_TIMEOUT_NS_MIN) {
      throw BadFile.whole(
          "--step-timeout", "is too short", "write at least " + Units.time(STEP_TIMEOUT_NS_MIN));
    }
    return new ServerProgram(
        text, files, stepTimeoutNs == null ? defaultTimeout : Duration.ofNanos(stepTimeoutNs));
  }

  /** The options that were given, with absolute paths if they are for another working directory. */
  List<String> words(boolean isAbsolute) {
    List<String> words = new ArrayList<>();
    if (command != null) {
      words.addAll(List.of("--server", command));
    }
    if (tcp) {
      words.add("--tcp");
    }
    if (files != null) {
      words.addAll(List.of("--files", (isAbsolute ? files.toAbsolutePath() : files).toString()));
    }
    if (stepTimeoutNs != null) {
      words.addAll(List.of("--step-timeout", Units.time(stepTimeoutNs)));
    }
    words.addAll(start.words());
    return words;
  }

  /** The same, to be appended to a command. */
  String asArguments() {
    return words(false).stream()
        .map(each -> " " + ShellText.word(each))
        .collect(Collectors.joining());
  }
}
