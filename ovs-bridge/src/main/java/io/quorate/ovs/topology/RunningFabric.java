package io.quorate.ovs.topology;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A summary of a fabric's state file.
 *
 * @param ready false during the build, and forever if the build was killed
 * @param busy true while a process builds or removes it
 * @param ended its processes that have died
 */
public record RunningFabric(
    Path directory,
    boolean ready,
    boolean busy,
    List<String> namespaces,
    List<RunningProcess> ended) {

  public RunningFabric {
    namespaces = List.copyOf(namespaces);
    ended = List.copyOf(ended);
  }

  /** All fabrics under a root, also those that lack their state file. */
  public static List<RunningFabric> all(Path root) {
    List<RunningFabric> runs = new ArrayList<>();
    if (Files.isDirectory(root)) {
      try (Stream<Path> directories = Files.list(root)) {
        directories.filter(LiveFabric::isOne).sorted().map(RunningFabric::of).forEach(runs::add);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return runs;
  }

  private static RunningFabric of(Path directory) {
    boolean busy = isBusy(directory);
    if (!RunState.exists(directory)) {
      return new RunningFabric(directory, false, busy, List.of(), List.of());
    }
    RunState state = RunState.read(directory);
    return new RunningFabric(
        directory,
        state.ready(),
        busy,
        state.namespaces(),
        state.processes().stream().filter(each -> !each.isAlive()).toList());
  }

  private static boolean isBusy(Path directory) {
    try {
      return FileLocks.isHeld(FileLocks.nameOfRun(directory));
    } catch (TopologyException notRoot) {
      return false; // Who may not build may not know who does.
    }
  }

  /** Namespaces with our prefix whose fabric has no state file. */
  public static List<Orphan> orphans(Shell shell) {
    List<Orphan> orphans = new ArrayList<>();
    for (String name : Namespaces.all()) {
      if (name.startsWith(Namespaces.PREFIX)) {
        String owner = Namespaces.owner(shell, name);
        if (owner.isEmpty() || !RunState.exists(Path.of(owner))) {
          orphans.add(new Orphan(name, owner));
        }
      }
    }
    return orphans;
  }

  public record Orphan(String namespace, String owner) {}

  /** True for a directory that this user may not enter, such as another user's fabric. */
  public static boolean isClosed(Path directory) {
    return Files.isDirectory(directory) && !Files.isExecutable(directory);
  }

  /** True if the fabric was built to the end. */
  public static boolean isReady(Path directory) {
    try {
      return RunState.read(directory).ready();
    } catch (TopologyException missingOrTorn) {
      return false;
    }
  }
}
