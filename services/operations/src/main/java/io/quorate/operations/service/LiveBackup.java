package io.quorate.operations.service;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.FileTrees;
import io.quorate.fabric.hosts.supervision.HostStatus;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.server.OwnFiles;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.SlowWait;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies the folder of one of this machine's servers, while that server is held between two steps.
 */
public final class LiveBackup {

  /** The wait for a host ends when no host has come any further for so long. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Deployment live;
  private final SwitchProcesses switches;

  private final OwnFiles ownFiles;

  private LiveBackup(RunningService service) {
    this.live = service.live();
    this.switches = service.switches();
    this.ownFiles = service.options().hosts().ownFiles();
  }

  /** {@code fabricName} is null if only one fabric runs. */
  public static LiveBackup of(@Nullable String fabricName) {
    RunningService service = RunningService.of(fabricName, "a backup");
    if (ServicePort.here(service.live()).isEmpty()) {
      throw new TopologyException(
          service.live().fabric().name()
              + " has no service host on this machine; run the command where a server runs");
    }
    return new LiveBackup(service);
  }

  /** True if the user or a recipe has declared that the server's files hold all its data. */
  public boolean isKnownToBeComplete() {
    return ownFiles.suitBackups();
  }

  /**
   * Makes the new folder {@code out}, which appears only when it is complete and synced. Returns
   * the host that was copied.
   */
  public HostStatus write(Path out) {
    HostStatus source = awaitSource();
    ServerRequest.Backup request =
        new ServerRequest.Backup(source.name(), source.packets(), ProcessHandle.current().pid());
    Path link = request.link(live.runDirectory());
    try {
      Path draft =
          Files.createTempDirectory(out.resolveSibling("."), out.getFileName() + ".partial");
      try {
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, draft);
        String failure;
        try (var _ = SlowWait.of("the copy of the files of " + source.name())) {
          failure = request.send(live.runDirectory());
        }
        replaceFlushed(source);
        if (!failure.isEmpty()) {
          throw new TopologyException(
              "cannot copy the files of %s: %s; no backup was written"
                  .formatted(source.name(), failure));
        }
        Path files =
            Files.setPosixFilePermissions(
                draft.resolve("files"), Files.getPosixFilePermissions(draft));
        if (FileTrees.list(files).isEmpty()) {
          throw new TopologyException(
              "the server has no files, so its data is only in memory, and no backup was written; --flush names a command that writes the data to $SERVER_DIR");
        }
        new Shell(live.runDirectory()).run("sync", "--file-system", files.toString());
        AtomicFile.renameDurably(files, out);
      } finally {
        FileTrees.delete(draft);
        Files.deleteIfExists(link);
      }
    } catch (IOException e) {
      throw new TopologyException(
          "cannot write %s: %s; run as root, and check the disk"
              .formatted(out, FileErrors.of(out, e)),
          e);
    }
    return source;
  }

  /**
   * Restarts the server that was told to write its data to disk for a backup. That command did not
   * go through the log, so the server may now differ from the other replicas.
   */
  private void replaceFlushed(HostStatus source) {

    if (ownFiles.flush() != null
        && PacketLogs.ofAllServices(switches).stream()
            .noneMatch(PacketLogs::areServersTheOnlyCopy)) {
      switches.tell(
          live.fabric().host(source.name()).attachedTo(), new SwitchRequest.Resync(source.name()));
    }
  }

  private List<HostStatus> hosts() {
    return FabricProcesses.hosts(switches.answering().values(), 0);
  }

  private HostStatus awaitSource() {
    List<String> local = ServicePort.here(live).stream().map(each -> each.host().name()).toList();
    List<HostStatus> hosts = hosts();
    if (2 * hosts.size() <= ServicePort.of(live.fabric()).size()) {
      throw new TopologyException(
          "too few switches answer to tell which requests were acknowledged; see `quorate live status`");
    }
    long ordered = hosts.stream().mapToLong(each -> each.packets() + each.behind()).max().orElse(0);
    long furthest = 0;
    for (long sinceNs = System.nanoTime();
        System.nanoTime() - sinceNs < PATIENCE.toNanos();
        hosts = hosts()) {
      for (HostStatus each : hosts.stream().filter(host -> local.contains(host.name())).toList()) {
        if (hasAllAcknowledged(each, hosts, ordered)) {
          return each;
        }
        if (each.packets() > furthest) {
          furthest = each.packets();
          sinceNs = System.nanoTime();
        }
      }
      Wait.sleep(100);
    }
    throw new TopologyException(
        "no host of this machine has all acknowledged requests; see `quorate live status`");
  }

  /** {@code ordered} is the length of the longest log when the backup was asked for. */
  static boolean hasAllAcknowledged(HostStatus host, List<HostStatus> all, long ordered) {
    return host.halted()
        ? all.stream().allMatch(each -> each.packets() <= host.packets())
        : host.state() == HostStatus.State.IN_STEP && host.packets() >= ordered;
  }
}
