package io.quorate.operations.service;

import io.quorate.ovs.topology.FileLocks;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps an {@link AutomaticRestart} and this machine's commands from failing each other. */
public record RestartLock(Path runDirectory) {

  Optional<LiveFabric.RunLock> attempt() {
    return FileLocks.attempt(runDirectory.toString().replace('/', '_') + "-restart")
        .map(held ->
            () -> {
              held.remove();
              held.close();
            });
  }

  void awaitRelease() {
    await().close();
  }

  public LiveFabric.RunLock await() {
    List<LiveFabric.RunLock> held = new ArrayList<>();
    Wait.until(
        Duration.ofHours(1),
        "the servers are restarting from their files",
        () -> attempt().map(held::add).isPresent());
    return held.getFirst();
  }
}
