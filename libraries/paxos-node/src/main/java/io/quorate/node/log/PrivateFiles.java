package io.quorate.node.log;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates files that only their owner can read, since logs and snapshots hold every value. */
final class PrivateFiles {

  private static final Set<PosixFilePermission> OWNER =
      PosixFilePermissions.fromString("rwx------");

  private PrivateFiles() {}

  static void createFile(Path file) throws IOException {
    Files.createFile(file, mode(file, "rw-------"));
  }

  /** Creates a folder durably, unless it exists. Missing parents get the usual mode. */
  static void createFolder(Path folder) throws IOException {
    createDurably(folder, mode(folder, "rwx------"));
  }

  /** By fsync(2), a new directory entry is durable only after a sync of its parent. */
  private static void createDurably(Path folder, FileAttribute<?>... mode) throws IOException {
    Path parent = folder.getParent();
    if (parent != null && !Files.isDirectory(folder)) {
      createDurably(parent);
      Files.createDirectories(folder, mode);
      FileTrees.sync(parent);
    }
  }

  /** Closes an existing file to other users, if this process may change its mode. */
  static void restrict(Path file) {
    try {
      Set<PosixFilePermission> granted = Files.getPosixFilePermissions(file);
      if (granted.contains(PosixFilePermission.OTHERS_READ) && granted.retainAll(OWNER)) {
        Files.setPosixFilePermissions(file, granted);
      }
    } catch (IOException | UnsupportedOperationException _) {
      // The file is usable as it is.
    }
  }

  private static FileAttribute<?>[] mode(Path path, String permissions) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
