package io.quorate.base.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Creates files and directories that are closed to other users from the start, whatever the umask.
 * On a file system without POSIX permissions, they get that system's default.
 */
public final class PrivatePaths {

  private PrivatePaths() {}

  /** As {@link Files#createFile}: throws if the file exists. */
  public static Path createFile(Path file) throws IOException {
    return Files.createFile(file, mode(file, "rw-------"));
  }

  /** As {@link Files#createDirectory}: throws if the directory exists. */
  public static Path createDirectory(Path directory) throws IOException {
    return Files.createDirectory(directory, mode(directory, "rwx------"));
  }

  private static FileAttribute<?>[] mode(Path path, String permissions) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
