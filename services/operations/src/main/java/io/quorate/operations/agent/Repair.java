package io.quorate.operations.agent;

import io.quorate.operations.data.DataFolder;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Restarts the switch and server processes that have died on this machine, so that a live fabric
 * recovers without an operator.
 *
 * @param allMachines gives access to the switches on all machines, to ask who else has the data
 */
record Repair(LiveFabric live, FabricProcesses processes, Supplier<SwitchProcesses> allMachines) {

  /**
   * The pause between attempts to restart a dead process. Without a pause, a process that cannot
   * start would keep a whole processor busy.
   */
  static final long PAUSE_MS = 3_000;

  /**
   * Thrown if dead processes cannot be restarted safely yet, for example because the disk is full.
   * Nothing has been changed, so the caller can try again later.
   */
  static final class Postponed extends Exception {
    private static final long serialVersionUID = 1;

    Postponed(String reason) {
      super(reason);
    }
  }

  /**
   * Restarts the fabric's dead processes on this machine. Returns false if restarting them is not
   * enough, so that the caller must set up all of this machine's switches and servers again.
   */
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

  /**
   * Throws if stopping this machine's servers would lose a service's data, because neither a packet
   * log nor a server on another machine could restore the data.
   */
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
