package io.quorate.ovs.agent;

import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.topology.DataFolder;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Starts again what has ended on this machine, for the {@link Watchdog} and for a {@link KeptPart}.
 *
 * @param allMachines reaches the switches of the whole fabric
 */
record Repair(LiveFabric live, FabricProcesses processes, Supplier<SwitchProcesses> allMachines) {

  /** The pause between repairs keeps a process that cannot start from taking a whole processor. */
  static final long PAUSE_MS = 3_000;

  /** A repair must wait, and nothing has been changed. */
  static final class Postponed extends Exception {
    private static final long serialVersionUID = 1;

    Postponed(String reason) {
      super(reason);
    }
  }

  /** Returns false if the caller must build this machine's switches and servers anew. */
  boolean restartEnded(Path data, Consumer<String> logger) throws Postponed {
    List<String> ended = live.ended();
    if (ended.isEmpty()) {
      return true;
    }
    requireRoom(data);
    if (!ended.stream().allMatch(each -> each.startsWith(Deployment.SWITCH_PROCESS_PREFIX))) {
      requireOtherCopy();
    }
    logger.accept(
        "starting again what has ended: %s (see %s)"
            .formatted(String.join(", ", ended), RunFile.LOGS.in(live.runDirectory())));
    return processes.restart(ended);
  }

  static void requireRoom(Path data) throws Postponed {
    if (!DataFolder.hasRoomToStart(data)) {
      throw new Postponed("the disk of " + data + " is full or missing");
    }
  }

  /** Throws if a service's data would end with this machine's servers. */
  void requireOtherCopy() throws Postponed {
    List<PacketLogs> own = PacketLogs.ofAllServices(processes);
    for (int service = 0; service < own.size(); service++) {
      if (own.get(service).areServersTheOnlyCopy()
          && !PacketLogs.ofAllServices(allMachines.get())
              .get(service)
              .hasCopyOutside(own.get(service))) {
        throw new Postponed(
            "no member can replay its log, so the data would end with this machine's servers");
      }
    }
  }
}
