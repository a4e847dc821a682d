package io.quorate.operations.service;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.FileTrees;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.plan.FolderVote;
import io.quorate.operations.server.BackupOwners;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.SlowWait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares the hosts' files, ends one of this machine's servers in order, and copies its folder.
 * That host then replays the log.
 */
public final class LiveBackup {
  private final RunningService service;
  private final Deployment live;

  private LiveBackup(RunningService service) {
    this.service = service;
    this.live = service.live();
  }

  /** {@code fabricName} is null if only one fabric runs. */
  public static LiveBackup of(@Nullable String fabricName) {
    RunningService service = RunningService.of(fabricName, "a backup");
    if (ServicePort.here(service.live()).isEmpty()) {
      throw new OperationFailure(
          service.live().fabric().name()
              + " has no service host on this machine; run the command where a server runs");
    }
    return new LiveBackup(service);
  }

  /**
   * Makes the new folder {@code out}, which appears only when it is complete and synced. Returns
   * the host that was copied.
   */
  public HostStatus write(Path out, Consumer<String> logger) {
    try (var _ = new RestartLock(live.runDirectory()).putOff()) {
      Path draft =
          Files.createTempDirectory(out.resolveSibling("."), out.getFileName() + ".partial");
      try {
        HostStatus source = copyBestHost(draft, logger);
        Path files = draft.resolve("files");
        if (FileTrees.list(files).isEmpty()) {
          throw refusal(
              "the server has no files, so its data is only in memory; --flush names a command that writes the data to $SERVER_DIR");
        }
        BackupOwners.takeOver(files);
        new Shell(live.runDirectory()).run("sync", "--file-system", files.toString());
        AtomicFile.renameDurably(files, out);
        return source;
      } finally {
        FileTrees.delete(draft);
      }
    } catch (IOException e) {
      throw new OperationFailure(
          "cannot write %s: %s; run as root, and check the disk"
              .formatted(out, FileErrors.of(out, e)),
          e);
    }
  }

  private static OperationFailure refusal(String why) {
    return new OperationFailure("no backup was written: " + why);
  }

  private HostStatus copyBestHost(Path draft, Consumer<String> logger) throws IOException {
    HostComparison comparison = new HostComparison(service, logger);
    comparison.awaitEnoughHosts(Duration.ofDays(1));
    LogPause pause = pause();
    try {
      FolderVote vote = comparison.ofServers();
      PacketLogs logs = service.logs();
      HostStatus source = choose(vote, logs);
      // What a server sends as it ends must not reach the clients.
      if (pause != null && canOutvote(source, logs)) {
        pause.close();
      }
      copy(source.name(), comparison.serverOf(source.name()), draft);
      return source;
    } finally {
      if (pause != null) {
        pause.close();
      }
    }
  }

  /** Null if the servers take no steps anyway. */
  private @Nullable LogPause pause() {
    PacketLogs logs = service.logs();
    if (2 * logs.hosts().count() <= service.hosts().size()) {
      throw refusal(
          "too few switches answer to tell which requests were acknowledged; see `quorate live status`");
    }
    List<String> able =
        logs.members().entrySet().stream()
            .filter(each -> !each.getValue().lacksLog() && !each.getValue().lacksRoom())
            .map(Map.Entry::getKey)
            .toList();
    boolean takesSteps =
        logs.halt().isEmpty()
            && logs.hasLeader()
            && 2 * able.size() > live.fabric().group().members().size();
    return takesSteps ? LogPause.at(able.getFirst(), service) : null;
  }

  private boolean canOutvote(HostStatus source, PacketLogs logs) {
    long others =
        logs.hostsOfSoundMembers()
            .filter(each -> each.state() == HostStatus.State.IN_STEP)
            .filter(each -> !each.name().equals(source.name()))
            .count();
    return 2 * others > service.hosts().size();
  }

  private HostStatus choose(FolderVote vote, PacketLogs logs) {
    if (vote.doubt().isPresent()) {
      throw refusal(
          vote.doubt().orElseThrow()
              + "; bring all hosts in step, or let `quorate live resync HOST` rebuild a host's files from the log");
    }
    List<String> local = ServicePort.here(live).stream().map(each -> each.host().name()).toList();
    HostStatus source =
        logs.hosts()
            .filter(each -> vote.fit().contains(each.name()) && local.contains(each.name()))
            .findFirst()
            .orElseThrow(() ->
                refusal(
                    "no host of this machine is in step and has good files; run the command on the machine of "
                        + vote.fit().getFirst()));
    InstanceStatus member =
        Objects.requireNonNull(logs.members().get(service.memberOf(source.name())));
    boolean hasReplayFailed =
        logs.hosts().anyMatch(each -> each.state() == HostStatus.State.KEPT_OUT);
    if (!Objects.requireNonNull(member.packetLog()).canReplay()
        || (hasReplayFailed && !canOutvote(source, logs))) {
      throw refusal(
          "a backup ends the server of %s, and a replay may not bring it back; see `quorate live status`, or use the server's own tools as a client"
              .formatted(source.name()));
    }
    return source;
  }

  private void copy(String host, long server, Path draft) throws IOException {
    ServerRequest.Backup request =
        new ServerRequest.Backup(host, server, ProcessHandle.current().pid());
    Path link = request.link(live.runDirectory());
    String failure;
    try (var _ = SlowWait.of("the copy of the files of " + host)) {
      Files.deleteIfExists(link);
      Files.createSymbolicLink(link, draft);
      failure = request.send(live.runDirectory());
    } finally {
      Files.deleteIfExists(link);
    }
    // Even a server that still runs has got commands that the log lacks.
    service.resync(host);
    if (!failure.isEmpty()) {
      throw refusal(host + ": " + failure);
    }
  }
}
