package io.quorate.node.log;

import io.quorate.base.file.BadFile;
import io.quorate.base.program.LogDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A read-only view of a log as a restart would find it. Another process may have it open. */
public final class LogImage implements LogDisk {

  private final long salt;
  private final long start;
  private final long durable;
  private final byte[] bytes;

  private LogImage(long salt, long start, long durable, byte[] bytes) {
    this.salt = salt;
    this.start = start;
    this.durable = durable;
    this.bytes = bytes;
  }

  /**
   * Reads a log.
   *
   * @throws BadFile if it is missing, damaged or another member's
   */
  public static LogImage of(Path folder, LogIdentity identity) {
    Path file = folder.resolve(LogMark.NAME);
    if (!Files.exists(file)) {
      throw BadFile.whole(
          folder.toString(),
          "there is no log",
          "check whether the member's disk was lost or never used");
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      LogFolder seen = LogFolder.look(folder, identity);
      LogMark mark = LogMark.of(file, channel, seen.logNumber());
      try {
        Segments segments = seen.found(mark.start(), StandardOpenOption.READ);
        Segments.End end = segments.findEnd(mark.start());
        mark.check(seen, end);
        byte[] bytes = segments.read(mark.start(), end.offset());
        return new LogImage(seen.logNumber(), mark.start(), mark.durable(), bytes);
      } finally {
        seen.release();
      }
    } catch (IOException e) {
      throw BadFile.whole(
          folder.toString(), "the log cannot be read: " + e, "run the command as root");
    }
  }

  @Override
  public long salt() {
    return salt;
  }

  @Override
  public long start() {
    return start;
  }

  @Override
  public byte[] read() {
    return bytes.clone();
  }

  @Override
  public long durable() {
    return durable;
  }

  /** Does nothing: a torn end stays in the files. */
  @Override
  public void cut(long end) {}

  @Override
  public void trim(long below) {
    throw new IllegalStateException("a log image is read-only");
  }

  @Override
  public boolean append(byte[] more) {
    return false;
  }

  @Override
  public void sync(Runnable done) {
    throw new IllegalStateException("a log image is read-only");
  }

  @Override
  public boolean hasRoom(long more) {
    return false;
  }
}
