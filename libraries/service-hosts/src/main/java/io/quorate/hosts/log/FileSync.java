package io.quorate.hosts.log;

import io.quorate.hosts.driver.HostFiles;
import java.util.ArrayList;
import java.util.List;

/** Syncs a member's files beside the requests' path. All who wait meanwhile share the next sync. */
public final class FileSync {

  private final HostFiles files;
  private final Runnable wake;
  private List<Runnable> waiting = new ArrayList<>();
  private List<Runnable> covered = List.of();
  private boolean isRunning;

  /** {@code wake} is called when {@link #pump} has work. */
  FileSync(HostFiles files, Runnable wake) {
    this.files = files;
    this.wake = wake;
  }

  /** A later {@link #pump} runs {@code next}, once all that is written now is durable. */
  public void then(Runnable next) {
    waiting.add(next);
  }

  public boolean hasWork() {
    return !isRunning && !(waiting.isEmpty() && covered.isEmpty());
  }

  void pump() {
    while (hasWork()) {
      covered.forEach(Runnable::run);
      covered = waiting;
      waiting = new ArrayList<>();
      if (!covered.isEmpty()) {
        isRunning = true;
        files.sync(this::synced);
      }
    }
  }

  private void synced() {
    isRunning = false;
    wake.run();
  }
}
