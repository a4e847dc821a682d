package io.quorate.store.keys;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.store.proto.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * What one change made of one key. Its arrays are shared and never changed.
 *
 * @param stored the value as {@link #store} has made it
 * @param number counts the key's puts since it was created; 0 in a tombstone, which marks a delete
 * @param lease 0 for none
 * @param position the change's place in this member's {@link ChangeLog}; not part of the state
 * @param checksum of key and value, kept so that a compaction need not read them
 */
@SuppressWarnings("ArrayRecordComponent") // Versions are compared by identity or by field.
public record KeyVersion(
    byte[] key,
    Object stored,
    long createRevision,
    long revision,
    long number,
    long lease,
    long position,
    int checksum) {

  /** About what a version takes of the heap, beside the bytes of its key and value. */
  public static final int OVERHEAD_BYTES = 128;

  /**
   * A collector fits only whole arrays into its regions, and gives a long one regions of its own,
   * so that it may take twice its length. Up to this length, little is wasted.
   */
  private static final int ARRAY_BYTES_MAX = 32 << 10;

  /** A short value stays the bare array, which saves an object; a long one is cut into pieces. */
  static Object store(byte[] value) {
    if (value.length <= ARRAY_BYTES_MAX) {
      return value;
    }
    List<ByteString> pieces = new ArrayList<>();
    for (int at = 0; at < value.length; at += ARRAY_BYTES_MAX) {
      pieces.add(ByteString.copyFrom(value, at, Math.min(ARRAY_BYTES_MAX, value.length - at)));
    }
    return ByteString.copyFrom(pieces);
  }

  public ByteString value() {
    return stored instanceof byte[] bytes
        ? UnsafeByteOperations.unsafeWrap(bytes)
        : (ByteString) stored;
  }

  static int checksum(byte[] key, byte[] value) {
    CRC32C checksum = new CRC32C();
    checksum.update(key);
    checksum.update(value);
    return (int) checksum.getValue();
  }

  public boolean isTombstone() {
    return number == 0;
  }

  /** What it counts towards the memory limit. */
  public long bytes() {
    return (long) OVERHEAD_BYTES
        + key.length
        + (stored instanceof byte[] bytes ? bytes.length : value().size());
  }

  /** What a collector may waste beside that, because a key is one array however long it is. */
  long wastedBytes() {
    return key.length > ARRAY_BYTES_MAX ? key.length : 0;
  }

  /** Its share of a digest, which is a sum so that versions can come and go in any order. */
  long digest() {
    return mix(mix(mix(mix(mix(checksum, key.length), createRevision), revision), number), lease);
  }

  /** Adds a number to a hash. */
  public static long mix(long hash, long next) {
    long mixed = (hash + next) * 0x9E3779B97F4A7C15L;
    return mixed ^ (mixed >>> 29);
  }

  public KeyValue toMessage(boolean withValue) {
    KeyValue.Builder message =
        KeyValue.newBuilder()
            .setKey(UnsafeByteOperations.unsafeWrap(key))
            .setCreateRevision(createRevision)
            .setModRevision(revision)
            .setVersion(number)
            .setLease(lease);
    return (withValue ? message.setValue(value()) : message).build();
  }
}
