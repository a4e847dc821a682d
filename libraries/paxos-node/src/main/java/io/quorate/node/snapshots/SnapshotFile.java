package io.quorate.node.snapshots;

import io.quorate.node.backups.BackupFormat;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.GroupName;
import io.quorate.node.log.SnapshotFiles;
import io.quorate.paxos.machine.StateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * A group's stored snapshot: magic (4 bytes), version (4), header length (4), {@link Header}, the
 * machine's bytes, and a little-endian CRC32C (4) of all that. Members send each other the file as
 * it is.
 *
 * <p>Version 2 has a {@link BackupFormat} in place of the machine's bytes. It is only the first
 * snapshot of a group that was founded from a stopped node's log.
 */
public final class SnapshotFile {

  /**
   * All of a snapshot but the user's state.
   *
   * @param slot the first slot that the snapshot does not cover
   * @param replicaState the state in the replica's checkpoint at that slot
   * @param groupState from {@code ReplicatedState.save}
   */
  @SuppressWarnings("ArrayRecordComponent") // Headers are never compared.
  public record Header(int clusterId, long slot, byte[] replicaState, byte[] groupState) {

    /** The file's bytes up to the machine's. */
    byte[] encode() {
      return encode(PLAIN);
    }

    public byte[] encode(int version) {
      ByteWriter fields =
          new ByteWriter()
              .putInt(clusterId)
              .putLong(slot)
              .putBytes(replicaState)
              .putBytes(groupState);
      return new ByteWriter()
          .putInt(MAGIC)
          .putInt(version)
          .putBytes(fields.toByteArray())
          .toByteArray();
    }
  }

  /** A snapshot whose state the machine now has, and the size of its file. */
  public record Restored(Header header, long size) {}

  /** The CRC32C of any bytes that end with their own CRC32C in little-endian order. */
  static final int CHECKSUM_RESIDUE = 0x48674BC7;

  public static final int BUFFER_BYTES = 64 << 10;

  public static final int PLAIN = 1;
  public static final int WITH_BACKUP = 2;

  private static final int MAGIC = 0x51534E50; // "QSNP"

  public static final class OfAnotherCluster extends IOException {
    private static final long serialVersionUID = 1;

    OfAnotherCluster() {
      super(
          "the snapshot belongs to another group of the same name; if a restore or recovery was interrupted, run it again");
    }
  }

  /** Chooses the machine for a snapshot, once the header is known. */
  @FunctionalInterface
  public interface Target {
    StateMachine machineFor(Header header) throws IOException;
  }

  private final SnapshotFiles store;
  private final String name;
  private final int clusterId;

  public SnapshotFile(GroupContext group) {
    this(group.node().environment().disk().snapshots(), group.name(), group.clusterId());
  }

  public SnapshotFile(SnapshotFiles store, GroupName name, int clusterId) {
    this.store = store;
    this.name = name.fileName();
    this.clusterId = clusterId;
  }

  /**
   * Loads the snapshot, if there is one, into the machine in the background. A failure stops the
   * group.
   */
  static void restore(GroupContext group, Consumer<Optional<Restored>> done) {
    SnapshotFile file = new SnapshotFile(group);
    group.inBackground(
        () -> {
          new DivergenceMark(file.store, group.name()).requireAbsent();
          return file.verifyAndLoad(group.machine());
        },
        done,
        cause -> {
          throw cause instanceof DamagedStateException damage
              ? damage
              : new DamagedStateException("its snapshot cannot be loaded: " + cause, cause);
        });
  }

  private Optional<Restored> verifyAndLoad(StateMachine machine) throws IOException {
    long length;
    try (InputStream in = store.open(name, 0)) {
      length = new Body(in, 0).transferTo(OutputStream.nullOutputStream());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
    return load(_ -> machine, length);
  }

  /**
   * Reads the snapshot, if there is one, in one pass, so the file may be replaced meanwhile. The
   * machine gets bytes before their checksum is verified. Blocks.
   */
  public Optional<Restored> load(Target target) throws IOException {
    return load(target, 0);
  }

  private Optional<Restored> load(Target target, long knownLength) throws IOException {
    InputStream file;
    try {
      file = store.open(name, 0);
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
    try (file) {
      Body body = new Body(file, knownLength);
      DataInputStream in = new DataInputStream(body);
      if (in.readInt() != MAGIC) {
        throw new IOException("the file is not a snapshot");
      }
      int version = Formats.require(in.readInt(), WITH_BACKUP);
      Header header = readHeader(in);
      if (version == PLAIN) {
        MachineSnapshots.restore(target.machineFor(header), body);
      } else {
        new BackupFormat(body).load(target.machineFor(header));
      }
      body.transferTo(OutputStream.nullOutputStream());
      return Optional.of(new Restored(header, body.size));
    }
  }

  private Header readHeader(DataInputStream in) throws IOException {
    ByteReader fields = new ByteReader(in.readNBytes(in.readInt()));
    Header header =
        new Header(
            fields.getInt(), fields.getNonNegativeLong(), fields.getBytes(), fields.getBytes());
    if (header.clusterId() != clusterId) {
      throw new OfAnotherCluster();
    }
    return header;
  }

  /** The bytes that end a file. */
  public static byte[] seal(SnapshotFiles.Writer file) {
    return new ByteWriter().putInt(Integer.reverseBytes(file.checksum())).toByteArray();
  }

  /** Reads a part of the file. Blocks. */
  byte[] read(long offset, int length) throws IOException {
    try (DataInputStream in = new DataInputStream(store.open(name, offset))) {
      byte[] bytes = new byte[length];
      in.readFully(bytes);
      return bytes;
    }
  }

  /** A file without its checksum, which is verified at the end. Closing it does nothing. */
  private final class Body extends InputStream {
    private final InputStream in;
    private final long knownLength;
    private final CRC32C checksum = new CRC32C();
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int start;
    private int end;
    private long size;

    /** The length, without the checksum, is 0 if it is not known. */
    Body(InputStream in, long knownLength) {
      this.in = in;
      this.knownLength = knownLength;
    }

    @Override
    public int read() throws IOException {
      return fill() > 0 ? Byte.toUnsignedInt(buffer[start++]) : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = Math.min(length, fill());
      System.arraycopy(buffer, start, bytes, offset, count);
      start += count;
      return count == 0 && length > 0 ? -1 : count;
    }

    @Override
    public int available() throws IOException {
      int buffered = fill();
      return Math.clamp(knownLength - (size - (end - start)), buffered, Integer.MAX_VALUE);
    }

    /**
     * Returns the buffered bytes, which are 0 only at the end. The last ones are held back: they
     * may be the checksum.
     */
    private int fill() throws IOException {
      if (end - start <= Integer.BYTES) {
        System.arraycopy(buffer, start, buffer, 0, end - start);
        end -= start;
        start = 0;
        int count = in.readNBytes(buffer, end, buffer.length - end);
        checksum.update(buffer, end, count);
        end += count;
        size += count;
        if (end < buffer.length && checksum.getValue() != CHECKSUM_RESIDUE) {
          throw new IOException("the checksum of " + name + " is wrong");
        }
      }
      return Math.max(0, end - start - Integer.BYTES);
    }
  }
}
