package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Units;
import io.quorate.hosts.process.StartOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that control a real server's startup, in simulated and live runs. */
final class ServerStartOptions {

  static final String REVISION = "--revision";

  @Option(
      names = StartOptions.TIMEOUT_OPTION,
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Time that a real server may take until it listens. Default: 120s.")
  private @Nullable Long timeoutNs;

  @Option(
      names = "--ignore-seccomp",
      description =
          "In deterministic mode, tell a server that its seccomp filter is installed. The server"
              + " then runs without that protection.")
  private boolean ignoresSeccomp;

  @Option(
      names = REVISION,
      paramLabel = "N",
      description =
          "In deterministic mode, let new servers see what they saw in an earlier release: 2 for"
              + " 0.6, 3 for 0.7, 4 for 0.8, and 5 for 0.9. Up to 4, they can write outside their"
              + " folders. Default: 6.")
  private @Nullable Integer revision;

  StartOptions read() {
    return over(StartOptions.DEFAULT);
  }

  /**
   * Returns the server startup options of a saved run, overridden by any that the user has given on
   * the command line.
   */
  StartOptions over(StartOptions saved) {
    StartOptions options = ignoresSeccomp ? saved.ignoringSeccomp() : saved;
    StartOptions timed =
        with(
            options,
            StartOptions.TIMEOUT_OPTION,
            timeoutNs,
            ns -> options.withTimeout(Duration.ofNanos(ns)));
    return with(timed, REVISION, revision, timed::withRevision);
  }

  private static <T> StartOptions with(
      StartOptions without, String option, @Nullable T value, Function<T, StartOptions> change) {
    try {
      return value == null ? without : change.apply(value);
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(option, "is out of range", String.valueOf(e.getMessage()));
    }
  }

  boolean hasTimeout() {
    return timeoutNs != null;
  }

  /** Returns the server startup options that the user has given, as command-line arguments. */
  List<String> words() {
    List<String> words = new ArrayList<>();
    if (timeoutNs != null) {
      words.addAll(List.of(StartOptions.TIMEOUT_OPTION, Units.time(timeoutNs)));
    }
    if (ignoresSeccomp) {
      words.add("--ignore-seccomp");
    }
    if (revision != null) {
      words.addAll(List.of(REVISION, revision.toString()));
    }
    return words;
  }
}
