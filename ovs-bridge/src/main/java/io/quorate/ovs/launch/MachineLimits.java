package io.quorate.ovs.launch;

import com.sun.management.OperatingSystemMXBean;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.base.unit.SizeUnits;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.machines.Part;
import io.quorate.node.log.LogOptions;
import io.quorate.ovs.limits.FileLimits;
import io.quorate.ovs.limits.Logs;
import io.quorate.ovs.limits.MemoryShares;
import io.quorate.ovs.limits.Room;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.DataMounts;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Measures this machine's memory and room, and has {@code ovs.limits} divide them. */
public record MachineLimits(Fabric fabric, Part part, HostOptions hosts) {

  MachineLimits(Deployment live, HostOptions hosts) {
    this(live.fabric(), live.part(), hosts);
  }

  /** Refuses a fabric whose switches do not fit into the memory. */
  public void requireMemory() {
    if (fabric.hasPaxos()) {
      memory().require(fabric.name());
    }
  }

  /** Refuses a fabric in memory that does not fit, and says if its logs will be smaller. */
  public void requireRoom(Path runDirectory, Consumer<String> logger) {
    if (!fabric.hasPaxos()) {
      return;
    }
    requireMemory();
    long logBytes = inMemory(runDirectory).logBytes(hosts.logBytes());
    if (logBytes < hosts.logBytes()) {
      logger.accept(
          "each packet log holds %s, because %s has no room for more; QUORATE_RUN names another folder"
              .formatted(SizeUnits.format(logBytes), place(runDirectory)));
    }
  }

  /** The heap's limit for the process of these switches. */
  long heapBytes(List<String> switches) {
    int members = members(switches);
    return memory().heapBytes(members, switches.size() - members);
  }

  /** A fabric in memory keeps the limits of its first process, which has seen all the room free. */
  FileLimits files(Path runDirectory) {
    if (isOnDisk(runDirectory)) {
      return FileLimits.onDisk(
          logs(), room(existing(RunFile.SWITCHES.in(runDirectory))), memory().heapBytes(1, 0));
    }
    Path file = RunFile.LIMITS.in(runDirectory);
    if (!Files.exists(file)) {
      FileLimits limits = inMemory(runDirectory);
      UncheckedIo.run(() -> JsonText.write(file, limits));
    }
    return JsonRecords.of(FileLimits.class, UncheckedIo.get(() -> JsonText.read(file)));
  }

  LogOptions newLog(Path runDirectory, LogOptions wanted) {
    return isOnDisk(runDirectory) ? wanted : files(runDirectory).newLog(wanted);
  }

  private static boolean isOnDisk(Path runDirectory) {
    return DataMounts.folderOf(runDirectory).isPresent() || new AgentFiles(runDirectory).exist();
  }

  private FileLimits inMemory(Path runDirectory) {
    return FileLimits.inMemory(
        logs(),
        backedRoom(runDirectory),
        hosts.logBytes(),
        memory().heapBytes(1, 0),
        place(runDirectory));
  }

  private Room backedRoom(Path runDirectory) {
    Path place = existing(runDirectory);
    return isInMemory(place) ? room(place).within(memory().filesBytes()) : room(place);
  }

  /** Names what limits the room. */
  private String place(Path runDirectory) {
    return (backedRoom(runDirectory).unbackedBytes() > 0 ? "the memory for " : "")
        + existing(runDirectory);
  }

  private Logs logs() {
    return Logs.of(fabric, part, hosts.save() != null || hosts.criu() != null);
  }

  /** Java reports the limit of the cgroup, if there is one. */
  private MemoryShares memory() {
    List<String> switches = part.switches(fabric).stream().map(Switch::name).toList();
    int members = members(switches);
    return new MemoryShares(
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize(),
        members,
        switches.size() - members);
  }

  private int members(List<String> switches) {
    return (int)
        switches.stream()
            .filter(name ->
                fabric.services().stream().anyMatch(each -> each.group().members().contains(name)))
            .count();
  }

  private static Room room(Path place) {
    return Room.of(place.toFile().getTotalSpace(), place.toFile().getUsableSpace());
  }

  private static boolean isInMemory(Path place) {
    try {
      return Files.getFileStore(place).type().equals("tmpfs");
    } catch (IOException notListed) {
      return false; // In a chroot, the mount may be outside the root.
    }
  }

  /** The folder itself, or the nearest one above it that exists. */
  private static Path existing(Path folder) {
    Path place = folder.toAbsolutePath();
    return Files.exists(place) ? place : existing(Objects.requireNonNull(place.getParent()));
  }
}
