package io.quorate.cli;

import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.TopologyException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Removes the live fabric and any partial results if the command is interrupted (Ctrl-C, SIGTERM),
 * because their state would be unknown.
 */
final class LiveFabricHold implements AutoCloseable {

  /** So often is a fabric removed at most, with a pause in between, while its command goes on. */
  private static final int ROUNDS_MAX = 30;

  private static final Duration PAUSE = Duration.ofMillis(100);

  private final Thread command = Thread.currentThread();
  private final Console console;
  private final String name;
  private final ShutdownWork last;
  private @Nullable LiveFabric fabric;
  private @Nullable LiveRunDirectory directory;

  LiveFabricHold(Console console, String name) {
    this.console = console;
    this.name = name;
    this.last = new ShutdownWork(this::tearDown);
  }

  /** Builds or opens the fabric; an interruption waits until that has finished. */
  LiveFabric take(Supplier<LiveFabric> found) {
    return last.notDuring(() -> {
      fabric = found.get();
      return fabric;
    });
  }

  /** Creates the result directory in the same way. */
  LiveRunDirectory begin(Supplier<LiveRunDirectory> made) {
    return last.notDuring(() -> {
      directory = made.get();
      return directory;
    });
  }

  /** Prints progress, except after an interruption, which causes failures of its own. */
  void say(String line) {
    last.notDuring(() -> console.complain(line));
  }

  /** Removes the fabric unless it was up before. Never returns after an interruption. */
  void leave(boolean standing) {
    last.notDuring(() -> {
      if (fabric != null && !standing) {
        fabric.down();
      }
    });
  }

  private void tearDown() {
    if (fabric == null) {
      console.complain("interrupted: " + name + " was not built");
    } else {
      console.complain("interrupted: " + name + " is being removed");
      remove(fabric);
    }
    if (directory != null) {
      directory.close();
    }
  }

  /** The command goes on to create files and processes until it notices that the fabric is gone. */
  private void remove(LiveFabric live) {
    for (int round = 1; ; round++) {
      boolean isLast = last.holdsUp(command) || round == ROUNDS_MAX;
      try {
        live.down();
      } catch (TopologyException e) {
        if (isLast) {
          console.complain(
              e.getMessage()
                  + ShellText.asCalled(console, "; quorate live down removes what is left"));
        }
      }
      if (isLast) {
        return;
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  @Override
  public void close() {
    last.pass();
  }
}
