package io.quorate.ovs.switchprocess;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The files of a directory that the next sync must cover. Thread-safe. */
final class ChangedFiles {
  private final Path directory;
  private final Set<String> changed = new HashSet<>();

  /** Those that the running sync has yet to open. */
  private final Set<String> due = new HashSet<>();

  private volatile boolean isDirectoryDurable;

  ChangedFiles(Path directory) {
    this.directory = directory;
  }

  synchronized void add(String name) {
    changed.add(name);
  }

  synchronized void remove(String name) {
    changed.remove(name);
  }

  /** Renames a file so that no sync misses it. */
  synchronized void rename(String name, String newName) throws IOException {
    Files.move(directory.resolve(name), directory.resolve(newName), StandardCopyOption.ATOMIC_MOVE);
    for (Set<String> each : List.of(changed, due)) {
      if (each.remove(name)) {
        each.add(newName);
      }
    }
  }

  /** Makes the changes so far durable, with the directory. Other calls do not wait for the disk. */
  void sync() throws IOException {
    synchronized (this) {
      due.addAll(changed);
      changed.clear();
    }
    for (FileChannel next = openNext(); next != null; next = openNext()) {
      try (FileChannel file = next) {
        file.force(true);
      }
    }
    FileTrees.sync(directory);
    if (!isDirectoryDurable) {
      FileTrees.sync(directory.resolve(".."));
      isDirectoryDurable = true;
    }
  }

  private synchronized @Nullable FileChannel openNext() throws IOException {
    for (Iterator<String> names = due.iterator(); names.hasNext(); ) {
      Path file = directory.resolve(names.next());
      names.remove();
      try {
        return FileChannel.open(file, StandardOpenOption.READ);
      } catch (NoSuchFileException deleted) {
        // It has left the log meanwhile.
      }
    }
    return null;
  }
}
