package io.quorate.hosts.log;

import io.quorate.hosts.driver.HostFiles;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Copies of some of a log's entries, in a short log of their own that a start reads at once. */
final class KeptEntries {
  private final PacketLog copies;
  private final ArrayDeque<LogEntry> unwritten = new ArrayDeque<>();

  /** Takes an entry and its offset, and returns the copy to keep, or null. */
  interface Filter {
    @Nullable LogEntry take(long offset, LogEntry entry);
  }

  private final Filter filter;

  /** Gives the filter the stored copies, and then the log's entries whose copies may be lost. */
  KeptEntries(HostFiles files, String prefix, PacketLog log, Filter filter) {
    NumberedFiles parts = new NumberedFiles(files, prefix);
    long storedBytes = parts.list().stream().mapToLong(each -> files.size(parts.name(each))).sum();
    this.copies = new PacketLog(files, prefix, Long.MAX_VALUE);
    this.filter = filter;
    addAll(copies, 0);
    unwritten.clear();
    boolean isDamaged = copies.end() < storedBytes;
    addAll(log, isDamaged ? 0 : log.synced());
  }

  void addAll(PacketLog log, long from) {
    log.scan(
        from,
        (offset, entry) -> {
          add(offset, entry);
          return true;
        });
  }

  void add(long offset, LogEntry entry) {
    LogEntry copy = filter.take(offset, entry);
    if (copy != null) {
      unwritten.add(copy);
    }
  }

  /** False while the disk has no room for a copy. */
  boolean flush() {
    while (!unwritten.isEmpty() && copies.append(unwritten.element())) {
      unwritten.remove();
    }
    return unwritten.isEmpty() && copies.flush();
  }
}
