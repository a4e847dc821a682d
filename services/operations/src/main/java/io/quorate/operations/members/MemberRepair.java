package io.quorate.operations.members;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.topology.LiveFabric;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * Returns a member whose Paxos log is lost or damaged to its group, in a fabric that runs on one
 * machine. An interrupted repair can safely be run again.
 */
public record MemberRepair(LiveFabric live, String member, Consumer<String> logger) {
  /**
   * Repairs the member. Returns false, and changes nothing, if the member already has its Paxos log
   * and its configured roles.
   */
  public boolean execute() {
    try (LiveFabric.RunLock _ = live.take()) {
      FabricProcesses processes =
          FabricProcesses.sharing(live, LaunchOptions.of(live), FaultSchedule.NONE);
      MemberReturn changes = new MemberReturn(processes, List.of(member), logger);
      List<InstanceStatus> instances = processes.status(member).instances();
      if (instances.stream().anyMatch(InstanceStatus::lacksLog)) {
        changes.leave();
      } else if (changes.haveRoles()) {
        return false;
      }
      List<InstanceStatus> damaged =
          instances.stream().filter(each -> !each.refused().isEmpty()).toList();
      if (!damaged.isEmpty()) {
        processes.endSwitches();
        Privileges.withTheirFiles(live, () -> damaged.forEach(this::setLogAside));
        processes.startSwitchesAgain();
      }
      changes.rejoin();
      return true;
    }
  }

  private void setLogAside(InstanceStatus of) {
    Path log = new SwitchFiles(live, member).log(of.serviceIndex());
    Path aside = log.resolveSibling("log.damaged-" + Instant.now().getEpochSecond());
    if (Files.exists(log)) {
      UncheckedIo.run(() -> AtomicFile.renameDurably(log, aside));
      logger.accept("the damaged log stays in " + aside);
    }
  }
}
