package io.quorate.operations.server;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Folders that only root can enter. */
final class PrivateFolders {

  private PrivateFolders() {}

  /** Makes the folder if it is missing. */
  static Path make(Path folder) throws IOException {
    return Files.setPosixFilePermissions(
        Files.createDirectories(folder), PosixFilePermissions.fromString("rwx------"));
  }

  /** Makes the folder anew, and empty. */
  static Path renew(Path folder) throws IOException {
    remove(folder);
    return make(folder);
  }

  static void remove(Path folder) throws IOException {
    if (Files.exists(folder)) {
      FileTrees.delete(folder);
    }
  }
}
