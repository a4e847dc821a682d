package io.quorate.node.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Bytes that are added at one end and dropped at the other, in chunks that are used again. Arrays
 * that live for seconds would be copied by each young collection, and so make its pause long.
 */
public final class ByteQueue {

  private static final int CHUNK_BYTES = 64 << 10;
  private static final int SPARES_MAX = 2;

  private final List<byte[]> chunks = new ArrayList<>();
  private final Deque<byte[]> spares = new ArrayDeque<>(0);

  // Positions count the bytes that were ever added. The first chunk begins at the base.
  private long base;
  private long end;

  /** Returns the position of the first byte. */
  public long add(byte[] bytes) {
    long start = end;
    for (int done = 0; done < bytes.length; done = (int) (end - start)) {
      int offset = (int) ((end - base) % CHUNK_BYTES);
      if (offset == 0) {
        chunks.add(spares.isEmpty() ? new byte[CHUNK_BYTES] : spares.remove());
      }
      int count = Math.min(bytes.length - done, CHUNK_BYTES - offset);
      System.arraycopy(bytes, done, chunks.getLast(), offset, count);
      end += count;
    }
    return start;
  }

  public byte[] get(long position, int length) {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; ) {
      long at = position + done - base;
      int offset = (int) (at % CHUNK_BYTES);
      int count = Math.min(length - done, CHUNK_BYTES - offset);
      System.arraycopy(chunks.get((int) (at / CHUNK_BYTES)), offset, bytes, done, count);
      done += count;
    }
    return bytes;
  }

  /** Drops the bytes before a position. An empty queue keeps no chunk. */
  public void dropBelow(long position) {
    if (position == end) {
      chunks.clear();
      spares.clear();
      base = end;
      return;
    }
    List<byte[]> freed = chunks.subList(0, (int) ((position - base) / CHUNK_BYTES));
    spares.addAll(freed.subList(0, Math.min(freed.size(), SPARES_MAX - spares.size())));
    base += (long) freed.size() * CHUNK_BYTES;
    freed.clear();
  }
}
