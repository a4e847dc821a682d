package io.quorate.paxos.machine;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Reads back what a {@link SnapshotWriter} wrote. What cannot have been written by one is an {@link
 * IllegalArgumentException}.
 */
public final class SnapshotReader {

  private static final SnapshotBytes NOTHING = SnapshotBytes.of(List.of());

  private final SnapshotBytes bytes;

  /** The part that is being read, and how many parts were begun. */
  private ByteBuffer part;

  private int begun;

  /** How many bytes follow this part. */
  private int behind;

  public SnapshotReader(byte[] bytes) {
    this.bytes = NOTHING;
    this.part = ByteBuffer.wrap(bytes);
  }

  public SnapshotReader(SnapshotBytes bytes) {
    this.bytes = bytes;
    this.part = ByteBuffer.allocate(0);
    this.behind = bytes.length();
  }

  public int readInt() {
    return has(Integer.BYTES) ? part.getInt() : next(Integer.BYTES).getInt();
  }

  public long readLong() {
    return has(Long.BYTES) ? part.getLong() : next(Long.BYTES).getLong();
  }

  /** An array that was written with its length. */
  public byte[] readBytes() {
    int length = readLength();
    byte[] value = new byte[length];
    read(value);
    return value;
  }

  /** Reads a length prefix; the caller reads the content next. */
  int readLength() {
    int length = readInt();
    if (length < 0 || length > remaining()) {
      throw cutShort();
    }
    return length;
  }

  /** How many bytes are left to be read. */
  public int remaining() {
    return part.remaining() + behind;
  }

  /** Checks that everything was read. */
  public void end() {
    if (remaining() > 0) {
      throw new IllegalArgumentException("a snapshot has " + remaining() + " bytes too many");
    }
  }

  private boolean has(int count) {
    return part.remaining() >= count;
  }

  /** Reads bytes that span more than one part. */
  private ByteBuffer next(int count) {
    if (count > remaining()) {
      throw cutShort();
    }
    byte[] value = new byte[count];
    read(value);
    return ByteBuffer.wrap(value);
  }

  /** Reads as many bytes as fit; they must be there. */
  void read(byte[] value) {
    int done = 0;
    while (done < value.length) {
      if (!part.hasRemaining()) {
        part = ByteBuffer.wrap(bytes.part(begun), 0, bytes.partLength(begun));
        behind -= part.remaining();
        begun++;
      }
      int count = Math.min(part.remaining(), value.length - done);
      part.get(value, done, count);
      done += count;
    }
  }

  private static IllegalArgumentException cutShort() {
    return new IllegalArgumentException("the snapshot is truncated");
  }
}
