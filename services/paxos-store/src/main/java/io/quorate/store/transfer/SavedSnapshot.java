package io.quorate.store.transfer;

import static io.quorate.store.transfer.SnapshotPadding.BLOCK_BYTES;
import static io.quorate.store.transfer.SnapshotPadding.HASH_BYTES;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/** Finds a node's backup in a file, with or without the {@link SnapshotPadding}. */
public final class SavedSnapshot {

  /** A bbolt database has this number behind the header of its first page. */
  private static final int BBOLT_MAGIC = 0xED0CDAED;

  private static final int BBOLT_MAGIC_OFFSET = 16;

  private SavedSnapshot() {}

  /** The backup's bytes, which have checksums of their own. Checks the padding first. */
  public static InputStream open(Path file) throws IOException {
    long length = Files.isRegularFile(file) ? backupLength(file) : Long.MAX_VALUE;
    return new Start(new BufferedInputStream(Files.newInputStream(file)), length);
  }

  private static long backupLength(Path file) throws IOException {
    long size = Files.size(file);
    if (size >= BLOCK_BYTES
        && read(file, BBOLT_MAGIC_OFFSET, Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).getInt()
            == BBOLT_MAGIC) {
      throw new EtcdSnapshotException();
    }
    if (size < BLOCK_BYTES || size % BLOCK_BYTES != HASH_BYTES) {
      return size;
    }
    long lengthOffset = size - HASH_BYTES - Long.BYTES;
    long length = read(file, lengthOffset, Long.BYTES).getLong();
    if (length > lengthOffset || length <= lengthOffset - BLOCK_BYTES) {
      return size; // A plain backup may have such a size by chance.
    }
    checkHash(file, size - HASH_BYTES);
    return length;
  }

  private static void checkHash(Path file, long hashed) throws IOException {
    MessageDigest hash = SnapshotPadding.sha256();
    try (InputStream in = Files.newInputStream(file)) {
      new Start(in, hashed)
          .transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), hash));
      if (!MessageDigest.isEqual(hash.digest(), in.readNBytes(HASH_BYTES))) {
        throw new IOException("the snapshot is damaged: its SHA-256 does not match");
      }
    }
  }

  private static ByteBuffer read(Path file, long offset, int count) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(offset);
      return ByteBuffer.wrap(in.readNBytes(count));
    }
  }

  /** The file is etcd's own database, which is not read. */
  static final class EtcdSnapshotException extends IOException {
    private static final long serialVersionUID = 1;

    EtcdSnapshotException() {
      super("it is a snapshot of etcd, not of a Quorate store");
    }
  }

  /** The first bytes of a stream. */
  private static final class Start extends FilterInputStream {
    private long left;

    Start(InputStream in, long length) {
      super(in);
      this.left = length;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int count) throws IOException {
      int read = left == 0 && count > 0 ? -1 : in.read(bytes, offset, (int) Math.min(count, left));
      left -= Math.max(0, read);
      return read;
    }
  }
}
