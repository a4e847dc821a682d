package io.quorate.node.backups;

import io.quorate.node.Backup;
import io.quorate.node.Stamp;
import io.quorate.node.StampedStateMachine;
import io.quorate.node.StreamingStateMachine;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.engine.GroupName;
import io.quorate.node.snapshots.MachineSnapshots;
import io.quorate.node.snapshots.SnapshotFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link BackupFormat}. It stands in for the user's machine, and records the state and the
 * commands that the machine would get from a snapshot, a log or another backup.
 */
public final class BackupWriter implements StreamingStateMachine, StampedStateMachine {

  private static final byte[] EMPTY = new byte[0];

  private final OutputStream out;
  private final CRC32C checksum = new CRC32C();
  private BackupFormat.@Nullable Header begun;
  private long length;
  private boolean hasState;
  private long commands;

  public BackupWriter(OutputStream out) {
    this.out = new BufferedOutputStream(out, SnapshotFile.BUFFER_BYTES);
  }

  /** A writer that only counts. */
  public static BackupWriter discarding() {
    return new BackupWriter(OutputStream.nullOutputStream());
  }

  /** Writes a backup again while it is verified. */
  public static Backup copy(BackupFormat source, OutputStream out) throws IOException {
    BackupWriter writer = new BackupWriter(out);
    writer.begin(source.header());
    source.load(writer);
    return writer.finish();
  }

  /** The header of what was recorded so far, which has led to this state. */
  BackupFormat.Header header(GroupName name, int clusterId, ReplicatedState state) {
    return BackupFormat.Header.of(name, clusterId, state, hasState, commands);
  }

  public void begin(BackupFormat.Header header) throws IOException {
    begun = header;
    put(new ByteWriter().putInt(BackupFormat.MAGIC).putInt(BackupFormat.VERSION).toByteArray());
    putRecord(BackupFormat.HEADER, header.encode());
  }

  /** Ends the backup, and flushes the stream. */
  public Backup finish() throws IOException {
    putRecord(BackupFormat.END, EMPTY);
    out.flush();
    return Objects.requireNonNull(begun).toBackup(length, checksum);
  }

  /** A stream for the machine's state, which must be flushed. Closing it only flushes it. */
  public OutputStream state() {
    hasState = true;
    OutputStream pieces =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
          }

          @Override
          public void write(byte[] bytes, int offset, int count) throws IOException {
            for (int done = 0; done < count; ) {
              int from = offset + done;
              done += Math.min(SnapshotFile.BUFFER_BYTES, count - done);
              putRecord(BackupFormat.STATE, Arrays.copyOfRange(bytes, from, offset + done));
            }
          }
        };
    return new BufferedOutputStream(pieces, SnapshotFile.BUFFER_BYTES);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    try (OutputStream state = state()) {
      in.transferTo(state);
    }
  }

  @Override
  public byte[] apply(byte[] command, Stamp stamp) {
    commands++;
    ByteWriter body = new ByteWriter().putLong(stamp.slot()).putLong(stamp.timeMs());
    try {
      putRecord(BackupFormat.COMMAND, body.putBytes(command).toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
    return EMPTY;
  }

  @Override
  public byte[] query(byte[] question) {
    return EMPTY;
  }

  @Override
  public View freeze() {
    return MachineSnapshots.viewOf(EMPTY);
  }

  private void putRecord(int kind, byte[] body) throws IOException {
    put(new ByteWriter().putByte(kind).putInt(body.length).toByteArray());
    put(body);
    out.write(new ByteWriter().putInt((int) checksum.getValue()).toByteArray());
    length += Integer.BYTES;
  }

  private void put(byte[] bytes) throws IOException {
    out.write(bytes);
    checksum.update(bytes);
    length += bytes.length;
  }
}
