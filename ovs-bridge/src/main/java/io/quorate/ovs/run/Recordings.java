package io.quorate.ovs.run;

import io.quorate.check.history.History;
import io.quorate.fabric.app.Workload;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies what a running fabric has recorded into the directory of a run, and evaluates it. */
final class Recordings {
  /** Time for the recorders to flush. */
  private static final long RECORDED_MS = 400;

  private static final Duration HOSTS_TIMEOUT = Duration.ofSeconds(5);

  private final Deployment live;
  private final GroupProgress progress;
  private final Path directory;

  Recordings(Deployment live, GroupProgress progress, Path directory) {
    this.live = live;
    this.progress = progress;
    this.directory = directory;
  }

  /**
   * Waits for the recorders, and with {@code settled} for servers that lag behind their switches.
   */
  void awaitFlushed(boolean settled) {
    Wait.sleep(RECORDED_MS);
    for (int serviceIndex = 0;
        settled && serviceIndex < live.fabric().services().size();
        serviceIndex++) {
      Map<String, Path> logs = logs(serviceIndex, live.runDirectory());
      logs.keySet().removeAll(progress.givenUp(serviceIndex));
      logs.keySet().removeAll(progress.notServed(serviceIndex));
      var _ =
          Wait.atMost(
              HOSTS_TIMEOUT,
              () ->
                  logs.values().stream().map(each -> each.toFile().length()).distinct().count()
                      <= 1);
    }
  }

  void copy() throws IOException {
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
      try (Stream<Path> files = Files.list(from)) {
        for (Path each : files.toList()) {
          Files.copy(each, to.resolve(each.getFileName()));
        }
      }
    }
  }

  /** Compares the copied logs of a service's hosts; see {@link HostLogs#compare}. */
  HostLogs hosts(int serviceIndex, boolean complete) {
    return HostLogs.compare(
        logs(serviceIndex, directory),
        progress.givenUp(serviceIndex),
        progress.notServed(serviceIndex),
        complete);
  }

  /** Replays the copied inputs, and writes the run's {@link LiveTimeline} on the way. */
  ReplayedRun replay(
      RunCounters counters, @Nullable Workload workload, List<History> histories, long originNs)
      throws IOException {
    Path file = directory.resolve(LiveTimeline.FILE);
    try (LiveTimeline timeline =
        new LiveTimeline(file, live.fabric(), workload, histories, originNs)) {
      return counters.replay(
          directory.resolve(LiveRunDirectory.FABRIC),
          RunFile.INPUTS.in(directory),
          directory,
          timeline);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private Map<String, Path> logs(int serviceIndex, Path root) {
    Map<String, Path> logs = new TreeMap<>();
    progress
        .serviceHosts(serviceIndex)
        .forEach(name -> logs.put(name, RunFile.HOSTS.in(root).resolve(name + ".packets")));
    return logs;
  }
}
