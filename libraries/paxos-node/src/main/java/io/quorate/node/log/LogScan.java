package io.quorate.node.log;

import io.quorate.base.file.BadFile;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/**
 * An index of a shared log.
 *
 * @param groups those that were not dropped, by number
 * @param lastNumber the highest number of any group in the log
 * @param end the offset after the last intact block
 */
record LogScan(Map<Integer, StoredGroup> groups, int lastNumber, long end) {

  /**
   * Reads a log without changing it.
   *
   * @throws BadFile if anything that was durable is damaged or missing
   */
  static LogScan of(Disk disk) {
    try {
      return scan(new BlockReader(disk, disk.end()), disk.start());
    } catch (IllegalArgumentException
        | IndexOutOfBoundsException
        | BufferUnderflowException
        | UncheckedIOException e) {
      throw Segment.damaged(
          Path.of(disk.toString()),
          Objects.requireNonNullElse(e.getMessage(), "an entry is cut short"));
    }
  }

  private static LogScan scan(BlockReader reader, long start) {
    TreeMap<Integer, StoredGroup> groups = new TreeMap<>();
    long end =
        forEachEntry(
            reader,
            start,
            (entry, _) ->
                groups.computeIfAbsent(entry.group(), _ -> new StoredGroup()).survey(entry));
    if (reader.wasDurable(end)) {
      throw new IllegalArgumentException("the log is damaged at byte " + end);
    }
    int lastNumber = groups.isEmpty() ? 0 : groups.lastKey();
    groups.values().removeIf(StoredGroup::isDropped);
    groups.values().forEach(StoredGroup::finishSurvey);
    forEachEntry(
        reader,
        start,
        (entry, offset) -> {
          StoredGroup group = groups.get(entry.group());
          if (group != null) {
            group.locate(entry, offset);
          }
        });
    groups.values().forEach(StoredGroup::finishLocating);
    return new LogScan(groups, lastNumber, end);
  }

  /** Passes on each entry with its block's offset. Returns the end of the last intact block. */
  private static long forEachEntry(
      BlockReader reader, long start, ObjLongConsumer<LogEntry> action) {
    long offset = start;
    for (ByteBuffer block = reader.read(offset); block != null; block = reader.read(offset)) {
      while (block.hasRemaining()) {
        action.accept(LogEntry.next(block), offset);
      }
      offset += block.limit();
    }
    return offset;
  }
}
