package io.quorate.ovs.topology;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Removes a live fabric, however incomplete: what the state file lists, namespaces that it owns,
 * and processes that carry its mark or run in those namespaces. Idempotent.
 */
public final class Teardown {

  /** Processes may start others while they are being ended. */
  private static final int ROUNDS_MAX = 10;

  /** What a machine's part, or a fabric on disk, needs to come back. */
  private static final List<RunFile> STATE =
      List.of(
          RunFile.AGENT,
          RunFile.SWITCHES,
          RunFile.PARTICIPANTS,
          RunFile.INPUTS,
          RunFile.LOGS,
          RunFile.KEPT,
          RunFile.DATA,
          RunFile.WATCHDOG);

  private final Path directory;
  private final Shell shell;

  Teardown(Path directory) {
    this.directory = directory;
    this.shell = new Shell(directory);
  }

  /** Returns true if there was anything. A data folder keeps its files. */
  boolean run() {
    if (new AgentFiles(directory).exist() || DataMounts.folderOf(directory).isPresent()) {
      keepingState();
    }
    boolean any = removeRunning();
    removeFiles(directory, RunFile.STATE.in(directory));
    return any;
  }

  /** Leaves the files that outlast a reboot. */
  void keepingState() {
    try {
      // After a reboot, other processes may have the ids and start times that it lists.
      Files.deleteIfExists(RunFile.STATE.in(directory));
      var _ = removeRunning();
      if (DataMounts.folderOf(directory).isPresent()) {
        DataMounts.unmount(directory);
      }
      for (RunFile each : RunFile.values()) {
        if (each == RunFile.SERVERS && Files.exists(each.in(directory))) {
          DataMounts.cleanServers(each.in(directory));
        } else if (!STATE.contains(each) && Files.exists(each.in(directory))) {
          FileTrees.delete(each.in(directory));
        }
      }
    } catch (IOException e) {
      throw new TopologyException("cannot clean " + directory + ": " + e.getMessage(), e);
    }
  }

  private boolean removeRunning() {
    refuseForeign();
    List<String> namespaces = namespaces();
    boolean any = Files.exists(directory) || !namespaces.isEmpty();
    any |= endProcesses(namespaces);
    // No process is left that could create a namespace, so this list is final.
    List<String> rest = namespaces();
    rest.forEach(each -> Namespaces.delete(shell, each));
    return any || !rest.isEmpty();
  }

  private void refuseForeign() {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.list(directory)) {
      Optional<String> foreign =
          files
              .map(each -> each.getFileName().toString())
              .filter(each -> !RunFile.isOurs(each))
              .findFirst();
      if (foreign.isPresent()) {
        throw new TopologyException(
            "%s contains %s, which Quorate did not create; move your own files out of it first"
                .formatted(directory, foreign.get()));
      }
    } catch (IOException e) {
      throw new TopologyException("cannot read " + directory + ": " + e.getMessage(), e);
    }
  }

  private List<String> namespaces() {
    Set<String> names = new LinkedHashSet<>();
    if (RunState.exists(directory)) {
      RunState.read(directory).namespaces().stream().filter(Namespaces::exists).forEach(names::add);
    }
    names.addAll(Namespaces.ownedBy(shell, directory));
    return List.copyOf(names);
  }

  private boolean endProcesses(List<String> namespaces) {
    boolean any = RunState.exists(directory) && endTogether(RunState.read(directory).processes());
    for (int round = 0; round < ROUNDS_MAX; round++) {
      List<RunningProcess> found = RunningProcess.allOf(directory, Namespaces.numbers(namespaces));
      if (found.isEmpty()) {
        return any;
      }
      any = true;
      found.forEach(each -> each.end(false));
    }
    throw new TopologyException(
        "processes of " + directory + " start faster than they can be stopped");
  }

  /**
   * Signals all before it waits for any. Switch processes are killed: they have nobody to hand over
   * to, and their files are about to be deleted.
   */
  private static boolean endTogether(List<RunningProcess> processes) {
    List<RunningProcess> signalled = new ArrayList<>();
    for (RunningProcess each : processes.reversed()) {
      if (each.signal(each.name().startsWith(Deployment.SWITCH_PROCESS_PREFIX))) {
        signalled.add(each);
      }
    }
    for (RunningProcess each : signalled) {
      if (!each.awaitEnd()) {
        each.end(false);
      }
    }
    return !signalled.isEmpty();
  }

  /** The state file goes last but for the directories. */
  public static void removeFiles(Path directory, Path state) {
    if (!Files.exists(directory)) {
      return;
    }
    try {
      FileTrees.deleteExcept(directory, List.of(state, directory));
      Files.deleteIfExists(state);
      Files.delete(directory);
      Path root = directory.getParent();
      if (root != null && root.equals(Path.of("/run/quorate"))) {
        var _ = root.toFile().delete(); // It stays if it has other fabrics, or is a mount point.
      }
    } catch (IOException e) {
      throw new TopologyException("cannot remove " + directory + ": " + e.getMessage(), e);
    }
  }
}
