package io.quorate.ovs.topology;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Network namespaces and processes with a run directory but without a fabric file. {@link
 * LiveFabric#down} removes them like a fabric. Needs root.
 */
public final class NamespaceGroup implements AutoCloseable {

  private final Path directory;
  private final String prefix;
  private final Shell shell;
  private final FileLocks.Held use;

  private NamespaceGroup(Path directory, FileLocks.Held use) {
    this.directory = directory;
    this.prefix = LiveNames.prefix(directory.getFileName().toString(), directory);
    this.shell = new Shell(directory);
    this.use = use;
  }

  /** Begins an empty group, after removing what a killed one has left in the directory. */
  public static NamespaceGroup open(Path runDirectory) {
    Path directory = runDirectory.toAbsolutePath().normalize();
    if (RunState.exists(directory)) {
      throw new TopologyException(
          directory + " holds a live fabric; stop it with quorate live down");
    }
    FileLocks.Held use =
        FileLocks.attempt(FileLocks.nameOfRun(directory) + "-use")
            .orElseThrow(() ->
                new TopologyException("another process is using " + directory + "; stop it first"));
    try {
      LiveFabric.down(directory);
      RunUser.closeToOthers(directory);
      Files.createDirectories(RunFile.LOGS.in(directory));
      Files.createFile(RunFile.NAMESPACE_GROUP.in(directory));
      return new NamespaceGroup(directory, use);
    } catch (IOException | TopologyException e) {
      use.close();
      throw new TopologyException("cannot prepare " + directory + ": " + e.getMessage(), e);
    }
  }

  public static boolean isOne(Path directory) {
    return Files.exists(RunFile.NAMESPACE_GROUP.in(directory));
  }

  public Path directory() {
    return directory;
  }

  public Shell shell() {
    return shell;
  }

  /** Creates a namespace, and returns its full name. */
  public String add(String name) {
    List<String> names = List.of(prefix + name);
    Namespaces.refuseTaken(shell, names);
    Namespaces.create(shell, directory, names);
    return names.getFirst();
  }

  /** Runs shell lines in a namespace up to the first failure, and returns their output. */
  public String run(String namespace, String script) {
    return shell.feed(script, Shell.in(Namespaces.path(namespace), "sh -e -s"));
  }

  /** Starts a process that appends its output to NAME.log. */
  public Process start(String name, String namespace, List<String> command) {
    return shell.start(name, Namespaces.path(namespace), command);
  }

  @Override
  public void close() {
    try (use) {
      LiveFabric.down(directory);
      use.remove();
    }
  }
}
