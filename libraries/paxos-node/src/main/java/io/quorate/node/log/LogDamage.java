package io.quorate.node.log;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.file.BadFile;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;

/**
 * Damages the files of a closed log, for fault injection. Methods throw {@link BadFile} if the log
 * is missing or in use.
 */
public final class LogDamage {

  private final Path folder;
  private final Random random;

  /** {@code random} chooses where the damage occurs. */
  public LogDamage(Path folder, Random random) {
    this.folder = folder;
    this.random = random;
  }

  /** Simulates a torn write: drops unsynced bytes, or adds half a record. Synced data stays. */
  public void tear() {
    onLog((taken, mark, segments) -> {
      Segments.End found = segments.findEnd(mark.start());
      long durable = Math.max(mark.durable(), mark.start());
      if (found.offset() > durable) {
        zero(segments, random.nextLong(durable, found.offset()));
      } else {
        segments.write(ByteBuffer.wrap(halfRecord(found.offset())), found.offset());
        segments.force();
      }
    });
  }

  private byte[] halfRecord(long durable) {
    byte[] whole =
        RecordCodec.encode(new StoreRecord.Voted(new Ballot(1, 1), 1, Value.NOOP), durable);
    byte[] half = new byte[Segments.TRAILER_BYTES];
    System.arraycopy(whole, 0, half, 0, random.nextInt(1, half.length));
    return half;
  }

  /** Zeroes the log from a point within its synced part, after copying it to {@code kept}. */
  public void lose(Path kept) {
    onLog((taken, mark, segments) -> {
      copy(kept);
      if (mark.durable() > mark.start()) {
        long at = random.nextLong(mark.start(), mark.durable());
        for (Segment each : segments.from(at)) {
          truncate(each, Math.max(at, each.base()), taken.segmentBytes());
        }
      }
    });
  }

  private static void truncate(Segment segment, long at, int segmentBytes) throws IOException {
    try (FileChannel channel = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
      channel.truncate(Segment.HEADER_BYTES + at - segment.base());
      channel.write(ByteBuffer.allocate(1), segmentBytes - 1L);
      channel.force(true);
    }
  }

  /** Copies the log to the new folder {@code kept}. */
  public void keep(Path kept) {
    onLog((taken, mark, segments) -> copy(kept));
  }

  /** Deletes the log. */
  public void delete() {
    try {
      for (Path each : Files.isDirectory(folder) ? FileTrees.list(folder) : List.<Path>of()) {
        Files.delete(each);
      }
      Files.deleteIfExists(folder);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Restores the copy made by {@link #lose} or {@link #keep}. */
  public void putBack(Path kept) {
    try {
      for (Path each : FileTrees.list(folder)) {
        Files.delete(each);
      }
      for (Path each : FileTrees.list(kept)) {
        Files.move(each, folder.resolve(each.getFileName()));
      }
      Files.delete(kept);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private void copy(Path kept) throws IOException {
    Files.createDirectories(kept);
    for (Path each : FileTrees.list(folder)) {
      Files.copy(each, kept.resolve(each.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Zeros from this offset on. */
  private static void zero(Segments segments, long at) throws IOException {
    segments.write(ByteBuffer.allocate(Math.toIntExact(segments.end() - at)), at);
    segments.force();
  }

  /** An operation on a log's files. */
  @FunctionalInterface
  private interface FileAction {
    void on(LogFolder folder, LogMark mark, Segments segments) throws IOException;
  }

  private void onLog(FileAction action) {
    try {
      LogFolder taken = LogFolder.take(folder);
      try {
        LogMark mark = taken.mark();
        Segments segments = taken.segments(mark.start());
        action.on(taken, mark, segments);

      } finally {
        taken.release();
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private BadFile failed(IOException e) {
    return BadFile.whole(
        folder.toString(), "the log cannot be damaged: " + e, "check that the member's log exists");
  }
}
