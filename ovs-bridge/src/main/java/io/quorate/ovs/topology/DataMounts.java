package io.quorate.ovs.topology;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Mounts the parts of a {@code --data} folder in the run directory. So processes without privileges
 * reach their files in a private folder, and no path changes when the folder is moved.
 */
public final class DataMounts {
  /** The files by which a folder is known as Quorate's; see {@code Holdings}. */
  private static final String MANIFEST = "quorate-data.json";

  private static final String UNFINISHED = "quorate-unfinished";

  private static final List<RunFile> ENTRIES =
      List.of(
          RunFile.SWITCHES,
          RunFile.KEPT,
          RunFile.CONTROLLER,
          RunFile.LOGS,
          RunFile.SERVERS,
          RunFile.HOSTS);

  /** The entries of {@code servers/} that hold data; see {@code Holdings}. */
  private static final Pattern LASTING =
      Pattern.compile(".*\\.((files|last|former)(\\.mark)?|unproved|last-\\d+)|former-\\d+");

  private DataMounts() {}

  /** The data folder of the fabric in this run directory; empty without {@code --data}. */
  public static Optional<Path> folderOf(Path runDirectory) {
    try {
      return Optional.of(Files.readSymbolicLink(RunFile.DATA.in(runDirectory)));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /** The fabric that is built next in this run directory mounts the folder. */
  public static void attach(Path folder, Path runDirectory) throws IOException {
    RunUser.closeToOthers(runDirectory);
    Files.createSymbolicLink(RunFile.DATA.in(runDirectory), folder);
  }

  static void mount(Path folder, Path runDirectory) throws IOException {
    if (!Files.exists(folder.resolve(MANIFEST)) && !Files.exists(folder.resolve(UNFINISHED))) {
      throw new TopologyException(folder + " has lost its data; check that its disk is mounted");
    }
    for (RunFile each : ENTRIES) {
      Path source = each.in(folder);
      Path target = each.in(runDirectory);
      RunFiles.makeOpen(source);
      RunFiles.makeOpen(target);
      switch (each) {
        case SERVERS -> cleanServers(source);
        case HOSTS -> FileTrees.deleteExcept(source, List.of(source));
        case KEPT ->
            Files.setPosixFilePermissions(source, PosixFilePermissions.fromString("rwx------"));
        default -> {}
      }
      new Shell(runDirectory).run("mount", "--bind", source.toString(), target.toString());
    }
  }

  /**
   * Deletes the temporary files of the process that ran the servers. That process must have ended.
   */
  static void cleanServers(Path servers) throws IOException {
    for (Path each : FileTrees.list(servers)) {
      if (!LASTING.matcher(String.valueOf(each.getFileName())).matches()) {
        FileTrees.delete(each);
      }
    }
  }

  /** True if the folder is mounted there, even if the folder has been renamed since. */
  public static boolean shows(Path runDirectory, Path folder) {
    try {
      return Files.isSameFile(RunFile.SWITCHES.in(runDirectory), RunFile.SWITCHES.in(folder));
    } catch (IOException missing) {
      return false;
    }
  }

  /** Throws if a mount stays, so that the caller deletes nothing through that mount. */
  static void unmount(Path runDirectory) throws IOException {
    for (RunFile each : ENTRIES) {
      Path target = each.in(runDirectory);
      if (Files.exists(target)) {
        var _ = new Shell(runDirectory).attempt("", "umount", "--lazy", target.toString());
        Files.delete(target);
      }
    }
  }
}
