package io.quorate.operations.agent;

import io.quorate.operations.data.DataFiles;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.plan.DataPlan;
import io.quorate.operations.plan.Holdings;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.switchprocess.PowerFailure;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The loop that keeps this machine's switches and servers running, in the {@link Watchdog} and in
 * the {@link Agent}. Not thread-safe.
 */
final class Keeper {
  /** The pause between two rounds. */
  static final long ROUND_MS = 1_000;

  /** Without a pause between repairs, a process that cannot start would keep a processor busy. */
  static final long PAUSE_MS = 3_000;

  /** What is kept: a whole fabric, or one machine's part. */
  interface Kept {
    /** Null if the last build has failed, or if there was none. */
    @Nullable LiveFabric live();

    FabricProcesses processes();

    /** Tells who else has the data. */
    SwitchProcesses allMachines();

    /** A folder on the disk that has the data. */
    Path disk();

    /** Why all must be built again although no process has ended; empty if nothing must. */
    default String staleness() {
      return "";
    }

    /** Excludes other commands. Null while one of them restarts processes itself. */
    LiveFabric.@Nullable RunLock takeTurn();

    /** Ends what runs, and builds it again from its files. */
    void rebuild() throws IOException;
  }

  /** Nothing has been changed, so a later round can try again. */
  private static final class Postponed extends Exception {
    private static final long serialVersionUID = 1;

    Postponed(String reason) {
      super(reason);
    }
  }

  private final Kept kept;
  private final Consumer<String> logger;
  private long repairedNs = System.nanoTime() - PAUSE_MS * 1_000_000;
  private String lastFailure = "";

  Keeper(Kept kept, Consumer<String> logger) {
    this.kept = kept;
    this.logger = logger;
  }

  static void warnOf(DataPlan.Start start, Consumer<String> logger) {
    if (start.origin() == DataPlan.Origin.LAST_FILES) {
      logger.accept(
          "warning: the log begins at an image, which needs CRIU; name a working one with --criu, or run `quorate live restart`");
    }
  }

  /** Syncs the registers, trims the processes' logs, and starts again what has ended. */
  void round() throws IOException {
    LiveFabric live = kept.live();
    if (live != null) {
      PowerFailure.prepare(live);
      ProcessLogs.trim(live.runDirectory());
    }
    if (live != null && live.ended().isEmpty() && kept.staleness().isEmpty()) {
      lastFailure = "";
    } else if (System.nanoTime() - repairedNs >= PAUSE_MS * 1_000_000) {
      try (LiveFabric.RunLock turn = kept.takeTurn()) {
        if (turn != null) {
          repair();
        }
      } catch (Postponed e) {
        report(e);
      } finally {
        repairedNs = System.nanoTime();
      }
    }
  }

  /** Logs a failure, unless it was the last one too. */
  void report(Exception failure) {
    String line = "cannot keep the fabric: " + failure.getMessage();
    if (!line.equals(lastFailure)) {
      logger.accept(line);
    }
    lastFailure = line;
  }

  private void repair() throws IOException, Postponed {
    if (!DataFolder.hasRoomToStart(kept.disk())) {
      Files.deleteIfExists(new DataFiles(kept.disk()).path(Holdings.BALLAST));
    }
    if (!DataFolder.hasRoomToStart(kept.disk())) {
      throw new Postponed("the disk of " + kept.disk() + " is full or missing");
    }
    LiveFabric live = kept.live();
    if (live == null || !restartEnded(live)) {
      kept.rebuild();
    }
  }

  /** Returns false if that is not enough. */
  private boolean restartEnded(LiveFabric live) throws Postponed {
    String staleness = kept.staleness();
    List<String> ended = live.ended();
    if (!staleness.isEmpty()
        || !ended.stream().allMatch(each -> each.startsWith(Deployment.SWITCH_PROCESS_PREFIX))) {
      requireOtherCopy();
    }
    if (!staleness.isEmpty()) {
      logger.accept("building the part again, because " + staleness);
      return false;
    }
    if (!ended.isEmpty()) {
      logger.accept(
          "starting again what has ended: %s (see %s)"
              .formatted(String.join(", ", ended), RunFile.LOGS.in(live.runDirectory())));
    }
    return kept.processes().restart(ended);
  }

  /**
   * Throws if stopping this machine's servers would lose a service's data, because neither a packet
   * log nor a server on another machine could restore the data.
   */
  private void requireOtherCopy() throws Postponed {
    List<PacketLogs> own = PacketLogs.ofAllServices(kept.processes());
    for (int service = 0; service < own.size(); service++) {
      if (own.get(service).areServersTheOnlyCopy()
          && !PacketLogs.ofAllServices(kept.allMachines())
              .get(service)
              .hasCopyOutside(own.get(service))) {
        throw new Postponed(
            "no member can replay its log, so the data would end with this machine's servers");
      }
    }
  }
}
