package io.quorate.node.backups;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.node.Backup;
import io.quorate.node.Stamp;
import io.quorate.node.StampedStateMachine;
import io.quorate.node.commands.ExecutedCommands;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupName;
import io.quorate.node.snapshots.MachineSnapshots;
import io.quorate.paxos.machine.StateMachine;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Reads a backup: magic (4 bytes), version (4), and then records of kind (1), length (4), body and
 * checksum (4). A checksum is the CRC32C of all bytes before it but the earlier checksums. So no
 * unverified byte reaches a machine, and no record can be lost or moved.
 *
 * <p>The records are one {@link Header}, the machine's state in pieces, the commands to apply to
 * that state (slot, time, bytes), and an empty end. Only a backup of a stopped node has commands:
 * without the user's machine they cannot be applied. {@link BackupWriter} writes the format.
 */
public final class BackupFormat {

  /**
   * What a backup says of itself before the state.
   *
   * @param slot the first slot that the backup does not cover
   * @param hasState false if the commands begin with the machine's initial state
   * @param sessions the {@link ExecutedCommands}, so that no retry runs a command again
   */
  @SuppressWarnings("ArrayRecordComponent") // Headers are compared by their encoding.
  public record Header(
      GroupName name,
      int clusterId,
      long slot,
      long timeMs,
      boolean hasState,
      long commands,
      byte[] sessions) {

    static Header of(
        GroupName name, int clusterId, ReplicatedState state, boolean hasState, long commands) {
      return new Header(
          name,
          clusterId,
          state.nextSlot(),
          state.term().timeMs(),
          hasState,
          commands,
          encode(state.sessions()));
    }

    public static byte[] encode(ExecutedCommands sessions) {
      ByteWriter out = new ByteWriter();
      sessions.write(out);
      return out.toByteArray();
    }

    byte[] encode() {
      return new ByteWriter()
          .putBytes(name.text().getBytes(US_ASCII))
          .putInt(clusterId)
          .putLong(slot)
          .putLong(timeMs)
          .putByte(hasState ? 1 : 0)
          .putLong(commands)
          .putBytes(sessions)
          .toByteArray();
    }

    static Header decode(byte[] bytes) {
      ByteReader in = new ByteReader(bytes);
      return new Header(
          GroupName.of(new String(in.getBytes(), US_ASCII)),
          in.getInt(),
          in.getNonNegativeLong(),
          in.getNonNegativeLong(),
          in.getByte() != 0,
          in.getNonNegativeLong(),
          in.getBytes());
    }

    Backup toBackup(long bytes, CRC32C checksum) {
      return new Backup(name.text(), clusterId, slot, timeMs, bytes, (int) checksum.getValue());
    }
  }

  static final int MAGIC = 0x5142414B; // "QBAK"
  static final int VERSION = 1;

  static final int HEADER = 1;
  static final int STATE = 2;
  static final int COMMAND = 3;
  static final int END = 4;

  private final InputStream in;
  private final CRC32C checksum = new CRC32C();
  private final Header header;
  private long position;
  private int kind;
  private byte[] body = {};

  /** Reads as far as the header. */
  public BackupFormat(InputStream source) throws IOException {
    in = source;
    if (!hasMagic(in)) {
      throw new IOException("it is not a Quorate backup");
    }
    checksum.update(new ByteWriter().putInt(MAGIC).toByteArray());
    position = Integer.BYTES;
    int version = new ByteReader(take(Integer.BYTES)).getInt();
    if (version != VERSION) {
      throw new IOException(
          "the backup has version %s, but this build reads only version %s"
              .formatted(version, VERSION));
    }
    next();
    expect(HEADER);
    try {
      header = Header.decode(body);
    } catch (IllegalArgumentException _) {
      throw damaged();
    }
  }

  public static boolean hasMagic(InputStream in) throws IOException {
    return Arrays.equals(
        in.readNBytes(Integer.BYTES), new ByteWriter().putInt(MAGIC).toByteArray());
  }

  public Header header() {
    return header;
  }

  /** Reads the rest into a machine in its initial state. */
  public Backup load(StateMachine machine) throws IOException {
    next();
    if (header.hasState()) {
      Pieces pieces = new Pieces();
      MachineSnapshots.restore(machine, pieces);
      pieces.transferTo(OutputStream.nullOutputStream());
    }
    for (long left = header.commands(); left > 0; left--) {
      expect(COMMAND);
      ByteReader fields = new ByteReader(body);
      Stamp stamp = new Stamp(fields.getLong(), fields.getLong());
      byte[] command = fields.getBytes();
      var _ =
          machine instanceof StampedStateMachine stamped
              ? stamped.apply(command, stamp)
              : machine.apply(command);
      next();
    }
    return finish();
  }

  /** Reads the rest of a backup that has no commands, and writes the machine's bytes. */
  Backup copyState(OutputStream out) throws IOException {
    next();
    new Pieces().transferTo(out);
    return finish();
  }

  private Backup finish() throws IOException {
    expect(END);
    if (in.read() >= 0) {
      throw new IOException("the backup has extra bytes after its end at byte " + position);
    }
    return header.toBackup(position, checksum);
  }

  private void next() throws IOException {
    ByteReader prefix = new ByteReader(take(Byte.BYTES + Integer.BYTES));
    int nextKind = prefix.getByte();
    int length = prefix.getInt();
    if (length < 0 || length > Formats.VALUE_BYTES_MAX) {
      throw damaged();
    }
    byte[] nextBody = take(length);
    if (new ByteReader(read(Integer.BYTES)).getInt() != (int) checksum.getValue()) {
      throw damaged();
    }
    kind = nextKind;
    body = nextBody;
  }

  private void expect(int expected) throws IOException {
    if (kind != expected) {
      throw damaged();
    }
  }

  private IOException damaged() {
    return new IOException("the backup is damaged before byte " + position);
  }

  private byte[] take(int length) throws IOException {
    byte[] bytes = read(length);
    checksum.update(bytes);
    return bytes;
  }

  private byte[] read(int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    position += bytes.length;
    if (bytes.length < length) {
      throw new EOFException("the backup is incomplete: it ends at byte " + position);
    }
    return bytes;
  }

  /** The bodies of the state's records as one stream. */
  private final class Pieces extends InputStream {
    private int offset;

    @Override
    public int read() throws IOException {
      return hasMore() ? Byte.toUnsignedInt(body[offset++]) : -1;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      if (length == 0 || !hasMore()) {
        return length == 0 ? 0 : -1;
      }
      int count = Math.min(length, body.length - offset);
      System.arraycopy(body, offset, bytes, from, count);
      offset += count;
      return count;
    }

    @Override
    public int available() throws IOException {
      return hasMore() ? body.length - offset : 0;
    }

    private boolean hasMore() throws IOException {
      while (kind == STATE && offset == body.length) {
        next();
        offset = 0;
      }
      return kind == STATE;
    }
  }
}
