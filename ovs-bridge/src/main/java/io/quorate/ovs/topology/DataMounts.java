package io.quorate.ovs.topology;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * Mounts the parts of a {@link DataFolder} in the run directory. So processes without privileges
 * reach their files in a private folder, and no path changes when the folder is moved.
 */
final class DataMounts {
  static final List<RunFile> ENTRIES =
      List.of(
          RunFile.SWITCHES,
          RunFile.KEPT,
          RunFile.CONTROLLER,
          RunFile.LOGS,
          RunFile.SERVERS,
          RunFile.HOSTS);

  private DataMounts() {}

  static void mount(DataFolder folder, Path runDirectory) throws IOException {
    if (!folder.isOurs()) {
      throw new TopologyException(
          folder.path() + " has lost its data; check that its disk is mounted");
    }
    for (RunFile each : ENTRIES) {
      Path source = each.in(folder.path());
      Path target = each.in(runDirectory);
      RunFiles.makeOpen(source);
      RunFiles.makeOpen(target);
      if (each == RunFile.SERVERS) {
        ServerFolder.clean(source);
      } else if (each == RunFile.HOSTS) {
        FileTrees.deleteExcept(source, List.of(source));
      } else if (each == RunFile.KEPT) {
        Files.setPosixFilePermissions(source, PosixFilePermissions.fromString("rwx------"));
      }
      new Shell(runDirectory).run("mount", "--bind", source.toString(), target.toString());
    }
  }

  /** True if the folder is mounted there, even if the folder has been renamed since. */
  static boolean shows(Path runDirectory, Path folder) {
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
