package io.quorate.cli;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Option;

/** The {@code --duration} of a command that otherwise runs until Ctrl-C. */
final class RunningTime {

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Stop after this time. Default: run until Ctrl-C.")
  private long ns = Long.MAX_VALUE;

  long ns() {
    return ns;
  }

  boolean isLimited() {
    return ns != Long.MAX_VALUE;
  }

  /** Waits until the time is over or a server has failed, and returns the exit code. */
  int await(String server, Future<String> failure, Console console)
      throws InterruptedException, ExecutionException {
    try {
      console.complain(server + " has stopped: " + failure.get(ns, TimeUnit.NANOSECONDS));
      return ExitCode.VIOLATION;
    } catch (TimeoutException _) {
      return ExitCode.FINE;
    }
  }
}
