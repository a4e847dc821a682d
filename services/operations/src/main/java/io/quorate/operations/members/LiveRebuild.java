package io.quorate.operations.members;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.node.log.LogIdentity;
import io.quorate.node.log.LogOptions;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.NewLogs;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.MappedRegisters;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Recovers from a permanently lost quorum ({@link io.quorate.paxos.Rebuild}): a group with a new id
 * starts from what remains in the members' logs.
 *
 * <p>The new group's files are made durable beside the old ones, which stay. Replacing the fabric's
 * description then switches over atomically.
 */
public final class LiveRebuild {

  private final Path runDirectory;
  private final Fabric fabric;
  private final List<GroupSurvivors> groups = new ArrayList<>();

  /** The service hosts whose state does not fit the groups that were prepared. */
  private final List<Host> diverged = new ArrayList<>();

  public LiveRebuild(Path runDirectory, Fabric fabric) {
    this.runDirectory = runDirectory;
    this.fabric = fabric;
    for (int serviceIndex = 0; serviceIndex < fabric.services().size(); serviceIndex++) {
      groups.add(new GroupSurvivors(runDirectory, fabric, serviceIndex));
    }
  }

  /** Inspects the logs without changing anything; the processes may be running. */
  public static LiveRebuild look(LiveFabric live) {
    LiveRebuild[] seen = new LiveRebuild[1];
    Privileges.withTheirFiles(
        live, () -> seen[0] = new LiveRebuild(live.runDirectory(), live.fabric()));
    return seen[0];
  }

  public static boolean isLed(LiveFabric live) {
    return FabricProcesses.sharing(live, LaunchOptions.of(live), FaultSchedule.NONE).isLed();
  }

  public boolean isNeeded() {
    return groups.stream().anyMatch(GroupSurvivors::isLost);
  }

  public List<String> describe() {
    List<String> lines = new ArrayList<>();
    groups.forEach(each -> lines.addAll(each.describe()));
    if (isNeeded()) {
      lines.add(
          "a new group can continue with what is left. These writes are or may be permanently lost:");
      lines.add(
          "  every write that none of these members has received, even if it was acknowledged;");
      lines.add("  their number is unknown, and later writes may survive");
    }
    return lines;
  }

  /**
   * Stops the switch processes, replaces the groups that lost their quorum and restarts. Does
   * nothing if all groups have leaders.
   *
   * @throws BadFile if a group left nothing or is volatile, or the disk is full; nothing changes
   */
  public static LiveFabric carryOut(LiveFabric live) {
    LaunchOptions launch = LaunchOptions.of(live);
    try (LiveFabric.RunLock turn = live.take()) {
      assert turn != null;
      FabricProcesses processes = FabricProcesses.sharing(live, launch, FaultSchedule.NONE);
      if (processes.isLed()) {
        return live;
      }
      LiveRebuild seen = look(live);
      seen.requireRemains();
      seen.requireMemory();
      processes.endSwitches();
      LiveRebuild last = look(live); // The logs are final now.
      LiveFabric now = live;
      if (last.isNeeded()) {
        Fabric[] next = new Fabric[1];
        Privileges.withTheirFiles(live, () -> next[0] = last.prepare(launch.log()));
        last.diverged.forEach(last::restart);
        now = live.describeAs(next[0]);
      }
      FabricProcesses.sharing(now, launch, FaultSchedule.NONE).startSwitchesAgain();
      return now;
    }
  }

  /** A switch that has lost its registers would take the host's server for an empty one. */
  private void restart(Host host) {
    String failure = new ServerRequest.Restart(host.name()).send(runDirectory);
    if (!failure.isEmpty()) {
      throw new OperationFailure(host.name() + " cannot be restarted: " + failure);
    }
  }

  private void requireRemains() {
    for (GroupSurvivors each : groups) {
      if (each.isLost() && !each.isAnythingLeft()) {
        throw BadFile.whole(
            fabric.name(),
            "nothing is left of group " + each.group(),
            "recreate the fabric without its data: quorate live down NAME --delete-data, quorate live up");
      }
      if (each.isLost()) {
        for (String edge : each.edges()) {
          new SwitchFiles(runDirectory, edge, fabric).requireIntact(each.serviceIndex());
        }
      }
    }
  }

  /** Restarting a volatile member would erase its state. */
  private void requireMemory() {
    for (GroupSurvivors each : groups) {
      if (each.isVolatile()) {
        throw BadFile.whole(
            fabric.name(),
            "the members of group "
                + each.group()
                + " have no disks, so a restart would erase their state",
            "recreate the fabric without its data: quorate live down NAME --delete-data, quorate live up");
      }
    }
  }

  /** Writes the new groups' files. They take effect when the returned description is stored. */
  public Fabric prepare(LogOptions options) {
    requireRemains();
    try {
      Fabric next = fabric;
      for (GroupSurvivors each : groups) {
        if (each.isLost()) {
          next = next.renumbered(each.group(), freeId(next));
        }
      }
      for (GroupSurvivors each : groups) {
        if (each.isLost()) {
          prepare(each, next, options);
        }
      }
      return next;
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private static BadFile failed(Exception e) {
    return BadFile.whole(
        "live rebuild",
        "cannot write: " + e.getMessage(),
        "nothing has changed; free some disk space");
  }

  /** An id that was never used, because members of older groups may still exist. */
  private int freeId(Fabric next) throws IOException {
    int highest = next.services().stream().mapToInt(each -> each.group().id()).max().orElseThrow();
    for (Switch each : fabric.switches()) {
      for (int later : new SwitchFiles(runDirectory, each.name()).laterGroups()) {
        highest = Math.max(highest, later);
      }
    }
    if (highest == ReplicaConfig.ID_MAX) {
      throw new IOException("group ids are used up");
    }
    return highest + 1;
  }

  private void prepare(GroupSurvivors group, Fabric next, LogOptions options) throws IOException {
    int serviceIndex = group.serviceIndex();
    Fabric serviceFabric = next.perService().get(serviceIndex);
    Checkpoint first = group.beginning(serviceFabric);
    int count = Registers.Places.count(new Directory(serviceFabric));
    for (Switch each : fabric.switches()) {
      SwitchFiles former = new SwitchFiles(runDirectory, each.name(), fabric);
      boolean hasRegisters = Files.exists(former.registers(serviceIndex));
      Path log = former.begin(serviceIndex, serviceFabric.group().id(), first.incarnation());
      int node = serviceFabric.group().node(each.name());
      if (node > 0) {
        NewLogs.write(
            first,
            log,
            new LogIdentity(serviceFabric.name(), serviceFabric.group().id(), node),
            options);
      }
      SwitchFiles later = new SwitchFiles(runDirectory, each.name(), next);
      Registers registers = MappedRegisters.open(later.registers(serviceIndex), count);
      boolean isForeign = Registers.areOfAnotherCluster(registers, group.clusterId());
      boolean hadMore = !isForeign && former.copyPackets(serviceIndex, later, first.nextSlot());
      Registers.forgetReplies(registers); // The hosts that are left may have sent fewer.
      // Hosts that are ahead of the new group hold writes that it lacks, and would skip its own.
      if (group.hasHostsAt(each.name())
          && (!hasRegisters
              || !group.hasSurvived(each.name())
              || isForeign
              || hadMore
              || Registers.haveHostsReached(registers, first.nextSlot()))) {
        Registers.giveHostsUp(registers);
        serviceFabric.hosts().stream()
            .filter(host -> serviceFabric.serves(host) && host.attachedTo().equals(each.name()))
            .forEach(diverged::add);
      }
      Registers.joinCluster(registers, first.group().clusterId());
    }
  }
}
