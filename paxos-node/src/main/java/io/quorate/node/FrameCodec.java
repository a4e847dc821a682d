package io.quorate.node;

import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.Decoder;
import io.quorate.paxos.wire.Encoder;
import io.quorate.paxos.wire.EtherType;
import java.util.List;

/**
 * The bytes of a frame: format (1), group key (8), cluster id (4), kind (1), and then the record's
 * components in order, as {@link ByteWriter} writes them.
 */
final class FrameCodec {

  /** A frame and the group that it is for. The cluster id is 0 if the sender knows none. */
  record Addressed(long groupKey, int clusterId, Frame frame) {}

  private static final int PAXOS = 1;
  private static final int FORWARD = 2;
  private static final int READ_INDEX_REQUEST = 3;
  private static final int READ_INDEX = 4;
  private static final int DISCOVER = 5;
  private static final int DESCRIBE = 6;
  private static final int DESCRIPTION = 7;
  private static final int DISK_LOST = 8;
  private static final int HAND_OVER = 9;
  private static final int SNAPSHOT_PENDING = 10;
  private static final int SNAPSHOT_OFFER = 11;
  private static final int SNAPSHOT_FETCH = 12;
  private static final int SNAPSHOT_CHUNK = 13;
  private static final int SNAPSHOT_DAMAGED = 14;
  private static final int ABSENT = 15;

  private FrameCodec() {}

  /** Writes a frame, marked with the oldest format that can express it. */
  static void encode(long groupKey, int clusterId, Frame frame, ByteWriter out) {
    int format =
        frame instanceof Frame.Paxos(Envelope envelope)
            ? Encoder.version(envelope.message())
            : Formats.OLDEST;
    out.putByte(format).putLong(groupKey).putInt(clusterId);
    switch (frame) {
      case Frame.Paxos(Envelope envelope) -> writePaxos(envelope, out.putByte(PAXOS));
      case Frame.Forward(byte[] batch) -> out.putByte(FORWARD).putBytes(batch);
      case Frame.ReadIndexRequest(long id) -> out.putByte(READ_INDEX_REQUEST).putLong(id);
      case Frame.ReadIndex(long id, long slot) -> out.putByte(READ_INDEX).putLong(id).putLong(slot);
      case Frame.Discover(long diskId, int supported, List<Integer> founders) ->
          out.putByte(DISCOVER).putLong(diskId).putByte(supported).putAll(founders, out::putInt);
      case Frame.Describe _ -> out.putByte(DESCRIBE);
      case Frame.Absent _ -> out.putByte(ABSENT);
      case Frame.Description description -> writeDescription(description, out.putByte(DESCRIPTION));
      case Frame.DiskLost _ -> out.putByte(DISK_LOST);
      case Frame.HandOver(int to) -> out.putByte(HAND_OVER).putInt(to);
      case Frame.SnapshotPending _ -> out.putByte(SNAPSHOT_PENDING);
      case Frame.SnapshotOffer(long slot, long size) ->
          out.putByte(SNAPSHOT_OFFER).putLong(slot).putLong(size);
      case Frame.SnapshotFetch(long slot, long offset) ->
          out.putByte(SNAPSHOT_FETCH).putLong(slot).putLong(offset);
      case Frame.SnapshotChunk(long slot, long offset, byte[] bytes) ->
          out.putByte(SNAPSHOT_CHUNK).putLong(slot).putLong(offset).putBytes(bytes);
      case Frame.SnapshotDamaged(long slot) -> out.putByte(SNAPSHOT_DAMAGED).putLong(slot);
    }
  }

  private static void writePaxos(Envelope envelope, ByteWriter out) {
    out.putInt(EtherType.of(envelope.message()).code());
    int offset = out.reserve(Encoder.length(envelope.message()));
    Encoder.encode(envelope, out.array(), offset);
  }

  private static void writeDescription(Frame.Description description, ByteWriter out) {
    description.identity().write(out);
    PeerAddress.writeAll(description.addresses(), out);
    out.putLong(description.votingAt());
  }

  /**
   * Reads a frame.
   *
   * @throws IllegalArgumentException if it is malformed, or its format is above the supported one
   */
  static Addressed decode(byte[] bytes, int supportedFormat) {
    ByteReader in = new ByteReader(bytes);
    Formats.require(in.getByte(), supportedFormat);
    Addressed addressed = new Addressed(in.getLong(), in.getInt(), readFrame(in, bytes));
    in.requireEnd();
    return addressed;
  }

  private static Frame readFrame(ByteReader in, byte[] bytes) {
    int kind = in.getByte();
    return switch (kind) {
      case PAXOS -> readPaxos(in, bytes);
      case FORWARD -> readForward(in.getBytes());
      case READ_INDEX_REQUEST -> new Frame.ReadIndexRequest(in.getLong());
      case READ_INDEX -> new Frame.ReadIndex(in.getLong(), in.getNonNegativeLong());
      case DISCOVER ->
          new Frame.Discover(
              in.getLong(), in.getByte(), Roster.requireFounders(in.getList(ByteReader::getInt)));
      case DESCRIBE -> new Frame.Describe();
      case ABSENT -> new Frame.Absent();
      case DESCRIPTION ->
          new Frame.Description(
              GroupIdentity.read(in), PeerAddress.readAll(in), in.getNonNegativeLong());
      case DISK_LOST -> new Frame.DiskLost();
      case HAND_OVER -> new Frame.HandOver(in.getNodeId());
      case SNAPSHOT_PENDING -> new Frame.SnapshotPending();
      case SNAPSHOT_OFFER ->
          new Frame.SnapshotOffer(in.getNonNegativeLong(), in.getNonNegativeLong());
      case SNAPSHOT_FETCH ->
          new Frame.SnapshotFetch(in.getNonNegativeLong(), in.getNonNegativeLong());
      case SNAPSHOT_CHUNK ->
          new Frame.SnapshotChunk(in.getNonNegativeLong(), in.getNonNegativeLong(), in.getBytes());
      case SNAPSHOT_DAMAGED -> new Frame.SnapshotDamaged(in.getNonNegativeLong());
      default -> throw new IllegalArgumentException("unknown kind of frame " + kind);
    };
  }

  private static Frame readPaxos(ByteReader in, byte[] bytes) {
    Envelope envelope =
        switch (Decoder.decode(in.getInt(), bytes, in.skipRest(), bytes.length)) {
          case Decoded.Frame frame -> frame.envelope();
          case Decoded.Malformed(String reason) -> throw new IllegalArgumentException(reason);
        };
    if (envelope.message() instanceof Message.Client
        || envelope.message() instanceof Message.Read) {
      throw new IllegalArgumentException("a client's message");
    }
    return new Frame.Paxos(envelope);
  }

  /** A malformed batch must not reach the log, where it would stop every member. */
  private static Frame readForward(byte[] batch) {
    if (batch.length > Formats.VALUE_BYTES_MAX) {
      throw new IllegalArgumentException("a batch of " + batch.length + " bytes");
    }
    ByteReader in = new ByteReader(batch);
    Batch.read(in);
    in.requireEnd();
    return new Frame.Forward(batch);
  }
}
