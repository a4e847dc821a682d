package io.quorate.host;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Effects;
import io.quorate.paxos.store.LogReader;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** What one member has promised, voted for and delivered, in a file. */
final class RecordFile implements AutoCloseable {

  private final Path path;
  private FileChannel file;
  private long end;

  /**
   * Opens the file, or begins it.
   *
   * @param first {@code Bootstrap.newGroup} while the group is created, ever after {@code
   *     Bootstrap.existingGroup}: so a lost file is not taken for a new group
   */
  RecordFile(Path path, StoreRecord.Checkpoint first) throws IOException {
    this.path = path;
    if (Files.exists(path)) {
      file = FileChannel.open(path, StandardOpenOption.WRITE);
    } else {
      file = begin(first);
    }
  }

  /** What was durable; the end that a crash has torn is cut off. */
  Recovered read() throws IOException {
    return switch (LogReader.read(0, Files.readAllBytes(path))) {
      case LogReader.Intact(Recovered recovered, long sound, int _) -> {
        file.truncate(sound);
        file.force(false); // A killed process may have left the last records unsynced.
        end = sound;
        yield recovered;
      }
      case LogReader.Damaged(long at, String why) ->
          throw new IOException(
              path + " is damaged at byte " + at + ", and not to be used: " + why);
    };
  }

  /** Returns when every record among the effects is durable. */
  void write(Effects effects) throws IOException {
    long durable = end;
    for (Effect effect : effects) {
      if (effect instanceof Effect.Store(StoreRecord.Checkpoint checkpoint)) {
        file.close();
        file = begin(checkpoint);
        durable = end;
      } else if (effect instanceof Effect.Store(StoreRecord record)) {
        end += write(file, RecordCodec.encode(record, durable), end);
      }
    }
    if (end > durable) {
      file.force(false);
    }
  }

  /** A checkpoint says all that stood before it: a new file takes the old one's place. */
  private FileChannel begin(StoreRecord.Checkpoint checkpoint) throws IOException {
    Path next = path.resolveSibling(path.getFileName() + ".new");
    FileChannel begun =
        FileChannel.open(
            next,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    end = write(begun, RecordCodec.encode(checkpoint, 0), 0);
    begun.force(false);
    Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel folder = FileChannel.open(path.toAbsolutePath().resolveSibling("."))) {
      folder.force(true); // Or the new name might be lost.
    }
    return begun;
  }

  private static int write(FileChannel file, byte[] record, long at) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(record);
    while (bytes.hasRemaining()) {
      file.write(bytes, at + bytes.position());
    }
    return record.length;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
