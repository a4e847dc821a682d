package io.quorate.hosts.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The end of a file to which a server appends. The file may be removed meanwhile. */
final class OutputTail implements AutoCloseable {

  private static final int KEPT_BYTES = 1 << 14;
  private static final int FILE_BYTES_MAX = 8 << 20;

  private final RandomAccessFile file;

  /** The end of the file when the file was last emptied or closed. */
  private String former = "";

  OutputTail(Path path) throws IOException {
    this.file = new RandomAccessFile(path.toFile(), "rw");
  }

  synchronized String text() {
    try {
      long length = file.length();
      byte[] end = new byte[(int) Math.min(length, KEPT_BYTES)];
      file.seek(length - end.length);
      file.readFully(end);
      String all = former + new String(end, StandardCharsets.UTF_8);
      return all.substring(Math.max(0, all.length() - KEPT_BYTES));
    } catch (IOException closed) {
      return former;
    }
  }

  /** Keeps a server that prints without end from filling the disk. */
  synchronized void limit() {
    try {
      if (file.length() > FILE_BYTES_MAX) {
        former = text();
        file.setLength(0);
      }
    } catch (IOException closed) {
      // The server has ended.
    }
  }

  @Override
  public synchronized void close() {
    former = text();
    try {
      file.close();
    } catch (IOException unimportant) {
      // Nothing was written through this descriptor.
    }
  }
}
