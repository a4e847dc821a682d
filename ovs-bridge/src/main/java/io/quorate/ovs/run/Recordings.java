package io.quorate.ovs.run;

import io.quorate.base.disk.FileTrees;
import io.quorate.check.history.History;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.hosts.HostStatus;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Wait;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies what a running fabric has recorded into the directory of a run, and evaluates it. */
final class Recordings {
  /** Time for the recorders to flush. */
  private static final long RECORDED_MS = 400;

  private static final long QUIET_MS = 50;

  /** The user's own clients may never stop. */
  private static final int ROUNDS_MAX = 40;

  private final Fabric fabric;
  private final GroupProgress progress;
  private final Path directory;

  Recordings(Fabric fabric, GroupProgress progress, Path directory) {
    this.fabric = fabric;
    this.progress = progress;
    this.directory = directory;
  }

  /** Waits for the recorders, and for the hosts' logs to stop growing. */
  static void awaitFlushed(Deployment live) {
    Wait.sleep(RECORDED_MS);
    File logs = RunFile.HOSTS.in(live.runDirectory()).toFile();
    long before = -1;
    for (int round = 0; round < ROUNDS_MAX && before != bytes(logs); round++) {
      before = bytes(logs);
      Wait.sleep(QUIET_MS);
      flushHostLogs(live);
    }
  }

  /** If the servers' process does not answer, it has nothing more to write. */
  private static void flushHostLogs(Deployment live) {
    for (ServicePort each : ServicePort.here(live)) {
      var _ = new ServerRequest.Flush(each.host().name()).send(live.runDirectory());
    }
  }

  private static long bytes(File folder) {
    return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of).mapToLong(File::length).sum();
  }

  void copy(Deployment live) throws IOException {
    copy(live, RunFile.INPUTS, directory);
    copy(live, RunFile.HOSTS, directory);
    Files.copy(
        RunFile.DESCRIPTION.in(live.runDirectory()), directory.resolve(LiveRunDirectory.FABRIC));
  }

  /** Copies a directory of the live fabric's, whose files may go on growing. */
  static void copy(Deployment live, RunFile kept, Path directory) throws IOException {
    Path to = Files.createDirectories(kept.in(directory));
    Path from = kept.in(live.runDirectory());
    if (Files.isDirectory(from)) {
      for (Path each : FileTrees.list(from)) {
        Files.copy(each, to.resolve(each.getFileName()));
      }
    }
  }

  /**
   * Compares the copied logs of a service's hosts, which are final if the run has {@code settled}.
   */
  HostLogs hosts(int serviceIndex, HostVerdict said, boolean settled) {
    Map<String, HostLogs.Claim> claims = new TreeMap<>();
    progress
        .serviceHosts(serviceIndex)
        .forEach(name -> claims.put(name, new HostLogs.Claim(-1, true)));
    for (HostStatus host : said.hosts()) {
      long packets = settled && host.hasAll() ? host.packets() : -1;
      claims.put(host.name(), new HostLogs.Claim(packets, said.wasDisturbed(host.name())));
    }
    return HostLogs.compare(
        RunFile.HOSTS.in(directory),
        claims,
        progress.givenUp(serviceIndex),
        progress.notServed(serviceIndex));
  }

  /** Replays the copied inputs, and writes the run's {@link LiveTimeline} on the way. */
  ReplayedRun replay(
      RunCounters counters,
      @Nullable Workload workload,
      List<LiveResult.ServiceResult> services,
      long originNs)
      throws IOException {
    List<History> histories = services.stream().map(LiveResult.ServiceResult::history).toList();
    return replay(counters, workload, services, histories, originNs);
  }

  /** The same with other histories for the timeline than those that were checked. */
  ReplayedRun replay(
      RunCounters counters,
      @Nullable Workload workload,
      List<LiveResult.ServiceResult> services,
      List<History> histories,
      long originNs)
      throws IOException {
    Path file = directory.resolve(LiveTimeline.FILE);
    try (LiveTimeline timeline = new LiveTimeline(file, fabric, workload, histories, originNs)) {
      services.forEach(each -> timeline.addHostEvents(each.said().notes().events()));
      return counters.replay(
          directory.resolve(LiveRunDirectory.FABRIC),
          RunFile.INPUTS.in(directory),
          directory,
          timeline);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
