package io.quorate.base.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

  /**
   * Under sudo, gives a file or a tree to the user who has called sudo, whose result it is. Root
   * keeps it if the file system refuses.
   */
  public static void giveToCaller(Path result) {
    Integer user = callersId("SUDO_UID");
    Integer group = callersId("SUDO_GID");
    if (user == null || group == null) {
      return;
    }
    try (Stream<Path> tree = Files.walk(result)) {
      // The top goes last, so that its new owner cannot change the tree meanwhile.
      for (Path each : tree.toList().reversed()) {
        Files.setAttribute(each, "unix:gid", group, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(each, "unix:uid", user, LinkOption.NOFOLLOW_LINKS);
      }
    } catch (IOException | UncheckedIOException refused) {
      // The result is whole, and can be read with sudo.
    }
  }

  private static @Nullable Integer callersId(String variable) {
    String id = System.getenv().getOrDefault(variable, "");
    return id.matches("[0-9]{1,9}") ? Integer.valueOf(id) : null;
  }

  private static FileAttribute<?>[] mode(Path path, String permissions) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
