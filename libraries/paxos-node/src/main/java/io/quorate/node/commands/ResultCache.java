package io.quorate.node.commands;

import io.quorate.node.RequestId;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replicated results that their callers may not have seen yet. They answer retries, and the callers
 * at a member that skipped its own commands with a snapshot. A node acknowledges the results that
 * it has handed out; beyond the limit the oldest of the others are dropped.
 */
final class ResultCache {

  static final int BYTES_MAX = 8 << 20;

  private static final int BATCH_OVERHEAD_BYTES = 512;
  private static final int RESULT_OVERHEAD_BYTES = 24;

  private record Key(long session, long firstSequence) {}

  private record Entry(List<byte @Nullable []> results, long bytes) {}

  private final LinkedHashMap<Key, Entry> entries = new LinkedHashMap<>();
  private long bytes;

  /** Keeps the results of consecutive commands; null stands for one that is already forgotten. */
  void put(long session, long firstSequence, List<byte @Nullable []> results) {
    long size = BATCH_OVERHEAD_BYTES;
    for (byte[] result : results) {
      size += RESULT_OVERHEAD_BYTES + (result == null ? 0L : result.length);
    }
    if (size > BYTES_MAX) {
      return;
    }
    Entry replaced = entries.putLast(new Key(session, firstSequence), new Entry(results, size));
    bytes += size - (replaced == null ? 0 : replaced.bytes());
    while (bytes > BYTES_MAX) {
      bytes -= entries.pollFirstEntry().getValue().bytes();
    }
  }

  void remove(long session, long firstSequence) {
    Entry removed = entries.remove(new Key(session, firstSequence));
    bytes -= removed == null ? 0 : removed.bytes();
  }

  /** The result of a command; null if it is not kept. */
  byte @Nullable [] find(RequestId id) {
    for (Map.Entry<Key, Entry> entry : entries.reversed().entrySet()) {
      List<byte @Nullable []> results = entry.getValue().results();
      long index = id.sequence() - entry.getKey().firstSequence();
      if (entry.getKey().session() == id.session() && index >= 0 && index < results.size()) {
        return results.get((int) index);
      }
    }
    return null;
  }

  void write(ByteWriter out) {
    out.putInt(entries.size());
    entries.forEach((key, entry) -> {
      out.putLong(key.session()).putLong(key.firstSequence()).putInt(entry.results().size());
      for (byte[] result : entry.results()) {
        if (result == null) {
          out.putByte(0);
        } else {
          out.putByte(1).putBytes(result);
        }
      }
    });
  }

  static ResultCache read(ByteReader in) {
    ResultCache cache = new ResultCache();
    for (int left = in.getCount(); left > 0; left--) {
      cache.put(in.getLong(), in.getLong(), readResults(in));
    }
    return cache;
  }

  private static List<byte @Nullable []> readResults(ByteReader in) {
    List<byte @Nullable []> results = new ArrayList<>();
    for (int left = in.getCount(); left > 0; left--) {
      results.add(in.getByte() == 0 ? null : in.getBytes());
    }
    return results;
  }
}
