package io.quorate.operations.data;

import io.quorate.base.disk.AtomicFile;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The process that looks after a fabric once {@code live up} has returned. It stays in the caller's
 * network namespace. Its id is in a file of its own, which systemd can read.
 */
public record WatchdogProcess(Path runDirectory) {
  private static final String NAME = "watchdog";

  /** Returns when the process has called {@link #announce}. */
  public void start(List<String> command) {
    Shell shell = new Shell(runDirectory);
    Process process = shell.start(NAME, Path.of("/proc/self/ns/net"), command);
    Wait.until(
        Duration.ofMinutes(3),
        "the watchdog does not start",
        () -> isRunning() || !process.isAlive());
    if (!isRunning()) {
      throw new OperationFailure("the watchdog has ended; see logs/" + NAME + ".log");
    }
  }

  /** For the process itself. */
  public void announce() throws IOException {
    AtomicFile.replace(RunFile.WATCHDOG.in(runDirectory), ProcessHandle.current().pid() + "\n");
  }

  public boolean isRunning() {
    return find().isPresent();
  }

  /** Does nothing if there is no such process. */
  public void end() {
    find().ifPresent(each -> each.end(true));
  }

  private Optional<RunningProcess> find() {
    try {
      long pid = Long.parseLong(Files.readString(RunFile.WATCHDOG.in(runDirectory)).strip());
      return Optional.of(RunningProcess.of(NAME, pid))
          .filter(_ -> RunningProcess.isMarked(pid, runDirectory));
    } catch (IOException | NumberFormatException none) {
      return Optional.empty();
    }
  }
}
