package io.quorate.node.peers;

import io.quorate.node.commands.Batch;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.engine.Formats;
import io.quorate.node.membership.GroupIdentity;
import io.quorate.node.membership.Roster;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.Decoder;
import io.quorate.paxos.wire.Encoder;
import io.quorate.paxos.wire.EtherType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The bytes of a frame: format (1), group key (8), cluster id (4), kind (1), and then the record's
 * components in order, as {@link ByteWriter} writes them.
 */
public final class FrameCodec {

  /** A frame and the group that it is for. The cluster id is 0 if the sender knows none. */
  public record Addressed(long groupKey, int clusterId, NodeFrame frame) {}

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
  private static final int DIGEST = 20;
  private static final int PROGRESS_REQUEST = 21;
  private static final int PROGRESS = 22;

  private FrameCodec() {}

  /** Writes a frame, marked with the oldest format that can express it. */
  public static void encode(long groupKey, int clusterId, NodeFrame frame, ByteWriter out) {
    out.putByte(format(frame)).putLong(groupKey).putInt(clusterId);
    switch (frame) {
      case NodeFrame.Paxos(Envelope envelope) -> writePaxos(envelope, out.putByte(PAXOS));
      case NodeFrame.Forward(byte[] batch) -> out.putByte(FORWARD).putBytes(batch);
      case NodeFrame.ReadIndexRequest(long id) -> out.putByte(READ_INDEX_REQUEST).putLong(id);
      case NodeFrame.ReadIndex(long id, long slot) ->
          out.putByte(READ_INDEX).putLong(id).putLong(slot);
      case NodeFrame.Discover(long diskId, int supported, List<Integer> founders) ->
          out.putByte(DISCOVER).putLong(diskId).putByte(supported).putAll(founders, out::putInt);
      case NodeFrame.Describe _ -> out.putByte(DESCRIBE);
      case NodeFrame.Absent _ -> out.putByte(ABSENT);
      case NodeFrame.Description description ->
          writeDescription(description, out.putByte(DESCRIPTION));
      case NodeFrame.DiskLost _ -> out.putByte(DISK_LOST);
      case NodeFrame.HandOver(int to) -> out.putByte(HAND_OVER).putInt(to);
      case NodeFrame.SnapshotPending _ -> out.putByte(SNAPSHOT_PENDING);
      case NodeFrame.SnapshotOffer(long slot, long size) ->
          out.putByte(SNAPSHOT_OFFER).putLong(slot).putLong(size);
      case NodeFrame.SnapshotFetch(long slot, long offset) ->
          out.putByte(SNAPSHOT_FETCH).putLong(slot).putLong(offset);
      case NodeFrame.SnapshotChunk(long slot, long offset, byte[] bytes) ->
          out.putByte(SNAPSHOT_CHUNK).putLong(slot).putLong(offset).putBytes(bytes);
      case NodeFrame.SnapshotDamaged(long slot) -> out.putByte(SNAPSHOT_DAMAGED).putLong(slot);
      case NodeFrame.Digest(long slot, int version, long value) ->
          out.putByte(DIGEST).putLong(slot).putInt(version).putLong(value);
      case NodeFrame.ProgressRequest _ -> out.putByte(PROGRESS_REQUEST);
      case NodeFrame.Progress(Map<Integer, Long> nextSlots) ->
          out.putByte(PROGRESS)
              .putAll(
                  nextSlots.entrySet(), each -> out.putInt(each.getKey()).putLong(each.getValue()));
    }
  }

  private static int format(NodeFrame frame) {
    return switch (frame) {
      case NodeFrame.Paxos(Envelope envelope) ->
          switch (Encoder.version(envelope.message())) {
            case 1 -> Formats.OLDEST;
            case 2 -> Formats.SECOND;
            default -> Formats.FOURTH;
          };
      case NodeFrame.Digest _, NodeFrame.ProgressRequest _, NodeFrame.Progress _ -> Formats.THIRD;
      default -> Formats.OLDEST;
    };
  }

  private static void writePaxos(Envelope envelope, ByteWriter out) {
    out.putInt(EtherType.of(envelope.message()).code());
    int offset = out.reserve(Encoder.length(envelope.message()));
    Encoder.encode(envelope, out.array(), offset);
  }

  private static void writeDescription(NodeFrame.Description description, ByteWriter out) {
    description.identity().write(out);
    PeerAddress.writeAll(description.addresses(), out);
    out.putLong(description.votingAt());
  }

  /**
   * Reads a frame.
   *
   * @throws IllegalArgumentException if it is malformed, or its format is above the supported one
   */
  public static Addressed decode(byte[] bytes, int supportedFormat) {
    ByteReader in = new ByteReader(bytes);
    Formats.require(in.getByte(), supportedFormat);
    Addressed addressed = new Addressed(in.getLong(), in.getInt(), readFrame(in, bytes));
    in.requireEnd();
    return addressed;
  }

  private static NodeFrame readFrame(ByteReader in, byte[] bytes) {
    int kind = in.getByte();
    return switch (kind) {
      case PAXOS -> readPaxos(in, bytes);
      case FORWARD -> readForward(in.getBytes());
      case READ_INDEX_REQUEST -> new NodeFrame.ReadIndexRequest(in.getLong());
      case READ_INDEX -> new NodeFrame.ReadIndex(in.getLong(), in.getNonNegativeLong());
      case DISCOVER ->
          new NodeFrame.Discover(
              in.getLong(), in.getByte(), Roster.requireFounders(in.getList(ByteReader::getInt)));
      case DESCRIBE -> new NodeFrame.Describe();
      case ABSENT -> new NodeFrame.Absent();
      case DESCRIPTION ->
          new NodeFrame.Description(
              GroupIdentity.read(in), PeerAddress.readAll(in), in.getNonNegativeLong());
      case DISK_LOST -> new NodeFrame.DiskLost();
      case HAND_OVER -> new NodeFrame.HandOver(in.getNodeId());
      case SNAPSHOT_PENDING -> new NodeFrame.SnapshotPending();
      case SNAPSHOT_OFFER ->
          new NodeFrame.SnapshotOffer(in.getNonNegativeLong(), in.getNonNegativeLong());
      case SNAPSHOT_FETCH ->
          new NodeFrame.SnapshotFetch(in.getNonNegativeLong(), in.getNonNegativeLong());
      case SNAPSHOT_CHUNK ->
          new NodeFrame.SnapshotChunk(
              in.getNonNegativeLong(), in.getNonNegativeLong(), in.getBytes());
      case SNAPSHOT_DAMAGED -> new NodeFrame.SnapshotDamaged(in.getNonNegativeLong());
      case DIGEST -> new NodeFrame.Digest(in.getNonNegativeLong(), in.getInt(), in.getLong());
      case PROGRESS_REQUEST -> new NodeFrame.ProgressRequest();
      case PROGRESS -> readProgress(in);
      default -> throw new IllegalArgumentException("unknown frame type " + kind);
    };
  }

  private static NodeFrame readProgress(ByteReader in) {
    Map<Integer, Long> nextSlots = new TreeMap<>();
    for (int left = in.getCount(); left > 0; left--) {
      nextSlots.put(in.getNodeId(), in.getNonNegativeLong());
    }
    return new NodeFrame.Progress(nextSlots);
  }

  private static NodeFrame readPaxos(ByteReader in, byte[] bytes) {
    Envelope envelope =
        switch (Decoder.decode(in.getInt(), bytes, in.skipRest(), bytes.length)) {
          case Decoded.Frame frame -> frame.envelope();
          case Decoded.Malformed(String reason) -> throw new IllegalArgumentException(reason);
        };
    if (envelope.message() instanceof Message.Client
        || envelope.message() instanceof Message.Read) {
      throw new IllegalArgumentException("a client's message");
    }
    return new NodeFrame.Paxos(envelope);
  }

  /** A malformed batch must not reach the log, where it would stop every member. */
  private static NodeFrame readForward(byte[] batch) {
    if (batch.length > Formats.VALUE_BYTES_MAX) {
      throw new IllegalArgumentException("a batch of " + batch.length + " bytes");
    }
    ByteReader in = new ByteReader(batch);
    Batch.read(in);
    in.requireEnd();
    return new NodeFrame.Forward(batch);
  }
}
