package io.quorate.operations.service;

import io.quorate.ovs.topology.FileLocks;
import io.quorate.ovs.topology.LiveFabric.RunLock;
import io.quorate.ovs.topology.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps an {@link AutomaticRestart} and this machine's commands from failing each other. */
public record RestartLock(Path runDirectory) {

  private static final String RESTART = "-restart";
  private static final String COMMAND = "-command";

  /** For an automatic restart; empty while a command puts it off. */
  Optional<RunLock> attempt() {
    Optional<RunLock> restart = lock(RESTART);
    Optional<RunLock> command = restart.flatMap(_ -> lock(COMMAND));
    command.or(() -> restart).ifPresent(RunLock::close);
    return command.flatMap(_ -> restart);
  }

  /**
   * Waits for the end of an automatic restart, and puts off the next until the result is closed.
   * Commands do not wait for each other.
   */
  public RunLock putOff() {
    try (RunLock _ = await()) {
      return lock(COMMAND).orElse(() -> {});
    }
  }

  public RunLock await() {
    List<RunLock> held = new ArrayList<>();
    Wait.until(
        Duration.ofHours(1),
        "the servers are restarting from their files",
        () -> lock(RESTART).map(held::add).isPresent());
    return held.getFirst();
  }

  private Optional<RunLock> lock(String suffix) {
    return FileLocks.attempt(runDirectory.toString().replace('/', '_') + suffix)
        .map(held ->
            () -> {
              held.remove();
              held.close();
            });
  }
}
