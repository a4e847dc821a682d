package io.quorate.operations.server;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;

/**
 * Syncs a long file while it is written. One large sync at the end would hold up the syncs of the
 * Paxos log.
 */
final class SyncedOutput extends OutputStream {

  private static final long UNSYNCED_BYTES_MAX = 8 << 20;

  private final FileChannel file;
  private final OutputStream out;
  private long unsyncedBytes;

  SyncedOutput(FileChannel file) {
    this.file = file;
    this.out = Channels.newOutputStream(file);
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value});
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    out.write(bytes, from, length);
    unsyncedBytes += length;
    if (unsyncedBytes >= UNSYNCED_BYTES_MAX) {
      unsyncedBytes = 0;
      file.force(false);
    }
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
