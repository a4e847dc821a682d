package io.quorate.ovs.topology;

import io.quorate.base.disk.AtomicFile;
import io.quorate.fabric.ClassCopies;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates and reads the files of a run directory, other than the state file. */
public final class RunFiles {

  private final Path directory;

  public RunFiles(Path directory) {
    this.directory = directory;
  }

  /** Writes the description, and copies its classes for processes that have dropped privileges. */
  public void describe(Fabric fabric) throws IOException {
    Fabric copied = ClassCopies.into(directory, fabric, Long.MAX_VALUE);
    Files.writeString(RunFile.DESCRIPTION.in(directory), FabricFile.write(copied));
    if (!fabric.classes().isEmpty()) {
      try (Stream<Path> tree = Files.walk(RunFile.CLASSES.in(directory))) {
        for (Path each : tree.toList()) {
          Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
      }
    }
  }

  /** Makes the directories, and writes the description, also as its author wrote it. */
  public void write(Fabric fabric, Path fabricFile) {
    try {
      makeOpen(directory);
      Optional<Path> data = DataMounts.folderOf(directory);
      if (data.isPresent()) {
        DataMounts.mount(data.get(), directory);
      }
      describe(fabric);
      for (RunFile each : List.of(RunFile.OVS, RunFile.LOGS, RunFile.PROCESS_FAULTS)) {
        makeOpen(each.in(directory));
      }
      RunUser.settle(directory);
      if (Files.isRegularFile(fabricFile)) {
        Files.copy(
            fabricFile, RunFile.AS_WRITTEN.in(directory), StandardCopyOption.REPLACE_EXISTING);
      }
    } catch (IOException e) {
      throw new TopologyException("cannot write to " + directory + ": " + e.getMessage(), e);
    }
  }

  /** Atomic and durable. */
  void replaceDescription(Fabric next) {
    try {
      Optional<Path> data = DataMounts.folderOf(directory);
      if (data.isPresent()) {
        AtomicFile.replaceDurably(RunFile.DESCRIPTION.in(data.get()), FabricFile.write(next));
      }
      AtomicFile.replaceDurably(RunFile.DESCRIPTION.in(directory), FabricFile.write(next));
    } catch (IOException e) {
      throw new TopologyException("cannot write to " + directory + ": " + e.getMessage(), e);
    }
  }

  /** Creates directories that unprivileged processes can enter, whatever the umask. */
  public static void makeOpen(Path directory) throws IOException {
    Path above = directory.getParent();
    if (above != null && !Files.isDirectory(above)) {
      makeOpen(above);
    }
    if (!Files.isDirectory(directory)) {
      Files.createDirectory(directory);
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
  }

  Path linkSocket() {
    return RunFile.LINK_SOCKET.in(directory);
  }

  /** Waits until the link process answers; it starts while the switches do. */
  void awaitLinks(RunningProcess links, Shell shell) {
    var _ =
        Wait.atMost(
            Duration.ofSeconds(30),
            "the link emulator",
            () -> Files.exists(linkSocket()) || !links.isAlive());
    if (!Files.exists(linkSocket())) {
      String said = shell.firstLogLine(links.name());
      throw new TopologyException(
          "the link process did not start: " + (said.isEmpty() ? "it printed nothing" : said));
    }
  }

  /** The last error in the log of ovs-vswitchd; empty if there is none. */
  String complaint() {
    Path log = RunFile.LOGS.in(directory).resolve(OvsDaemons.SWITCH + ".log");
    try {
      return Files.exists(log)
          ? Files.readAllLines(log).stream()
              .filter(each -> each.contains("|ERR|") || each.contains("|EMER|"))
              .reduce("", (_, last) -> last)
          : "";
    } catch (IOException e) {
      return "";
    }
  }
}
