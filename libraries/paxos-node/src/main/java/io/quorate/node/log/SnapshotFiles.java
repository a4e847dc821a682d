package io.quorate.node.log;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Files that are written once and appear whole or not at all. Methods block, and any thread may
 * call them. A name has 1 to 200 letters, digits, dots, hyphens and underscores.
 */
public interface SnapshotFiles {

  /** Begins a file. Committing it replaces an existing file of that name. */
  Writer create(String name) throws IOException;

  /** Reads a committed file from an offset on. */
  InputStream open(String name, long offset) throws IOException;

  /** The names of the committed files, sorted. */
  List<String> names() throws IOException;

  /** Deletes a file if it exists. Streams that are open can still be read to their end. */
  void delete(String name) throws IOException;

  /** True if somebody else is known to have deleted the file. It does not block. */
  default boolean isLost(String name) {
    return false;
  }

  /** A file that is being written. Closing it without a commit discards it. For one thread. */
  abstract class Writer extends OutputStream {
    private final CRC32C checksum = new CRC32C();
    private final byte[] single = new byte[1];
    private long length;

    Writer() {}

    @Override
    public final void write(int value) throws IOException {
      single[0] = (byte) value;
      write(single, 0, 1);
    }

    @Override
    public final void write(byte[] bytes, int offset, int count) throws IOException {
      checksum.update(bytes, offset, count);
      length += count;
      store(bytes, offset, count);
    }

    abstract void store(byte[] bytes, int offset, int count) throws IOException;

    /** The number of bytes written. */
    public final long length() {
      return length;
    }

    /** The CRC32C of the bytes written. */
    public final int checksum() {
      return (int) checksum.getValue();
    }

    /** Makes the file durable and visible. */
    public abstract void commit() throws IOException;
  }
}
