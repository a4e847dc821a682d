package io.quorate.store.transfer;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Gives a node's backup the shape that etcd's clients check: whole blocks of 512 bytes, and then
 * their SHA-256. The last block is filled with zeros, and ends with the backup's length in 8 bytes.
 */
public final class SnapshotPadding extends FilterOutputStream {

  static final int BLOCK_BYTES = 512;
  static final int HASH_BYTES = 32;

  private final MessageDigest hash = sha256();
  private long length;

  public SnapshotPadding(OutputStream out) {
    super(out);
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int count) throws IOException {
    hash.update(bytes, offset, count);
    length += count;
    out.write(bytes, offset, count);
  }

  /** What must follow the backup, once all of it has been written. */
  public byte[] ending() {
    int zeros = Math.floorMod(-(length + Long.BYTES), BLOCK_BYTES);
    ByteBuffer ending = ByteBuffer.allocate(zeros + Long.BYTES + HASH_BYTES);
    ending.position(zeros).putLong(length);
    hash.update(ending.array(), 0, ending.position());
    return ending.put(hash.digest()).array();
  }
}
