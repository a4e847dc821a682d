package io.quorate.node.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Notices when the files of an open log are no longer those that a restart would find. Writes to a
 * deleted file succeed, so nothing else would. Thread-safe.
 */
final class FolderWatch {

  private record Seen(@Nullable Object key, long size) {}

  private final Path folder;
  private final @Nullable Object folderKey;
  private final Map<String, Seen> files = new ConcurrentSkipListMap<>();

  /** True for those that were missing at the last check. Their groups can write them again. */
  private final Map<String, Boolean> snapshots = new ConcurrentHashMap<>();

  FolderWatch(Path folder) throws IOException {
    this.folder = folder;
    this.folderKey = key(folder);
  }

  static @Nullable Object key(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
  }

  static boolean hasKey(Path file, @Nullable Object key) {
    try {
      return Objects.equals(key(file), key);
    } catch (IOException _) {
      return false;
    }
  }

  /** Watches a file of the log, which never shrinks. */
  void add(Path file) throws IOException {
    files.put(name(file), new Seen(key(file), Files.size(file)));
  }

  void addSnapshot(Path file) {
    snapshots.put(name(file), false);
  }

  void remove(Path file) {
    files.remove(name(file));
    snapshots.remove(name(file));
  }

  boolean isLost(Path snapshot) {
    return snapshots.getOrDefault(name(snapshot), false);
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  /** Throws if the folder's path leads elsewhere, where this log must not change anything. */
  void checkFolder() throws IOException {
    if (isGone(folder, new Seen(folderKey, 0))) {
      throw new IOException("its folder was deleted, moved or replaced");
    }
  }

  /** Throws if the log is no longer in place. */
  void check() throws IOException {
    checkFolder();
    for (Map.Entry<String, Seen> each : files.entrySet()) {
      if (isGone(folder.resolve(each.getKey()), each.getValue())) {
        throw new IOException("its file " + each.getKey() + " was deleted, truncated or replaced");
      }
    }
    snapshots.replaceAll((name, _) -> Files.notExists(folder.resolve(name)));
  }

  private static boolean isGone(Path file, Seen seen) {
    try {
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      return !Objects.equals(now.fileKey(), seen.key()) || now.size() < seen.size();
    } catch (IOException e) {
      return e instanceof NoSuchFileException; // Other errors say nothing about the file.
    }
  }
}
