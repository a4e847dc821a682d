package io.quorate.base.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** File operations that {@link Files} lacks. None follows symbolic links while deleting. */
public final class FileTrees {
  private FileTrees() {}

  /** The entries of a directory, in the order of {@link Files#list}. */
  public static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  public static void delete(Path root) throws IOException {
    deleteExcept(root, List.of());
  }

  /** Deletes a directory tree, deepest entries first, apart from the given paths. */
  public static void deleteExcept(Path root, List<Path> kept) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
        if (!kept.contains(each)) {
          Files.deleteIfExists(each);
        }
      }
    }
  }

  /** Calls fsync(2) on a file or directory. */
  public static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
