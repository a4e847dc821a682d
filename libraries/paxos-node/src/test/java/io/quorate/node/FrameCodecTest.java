package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.commands.Batch;
import io.quorate.node.commands.Command;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupName;
import io.quorate.node.membership.GroupIdentity;
import io.quorate.node.peers.FrameCodec;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.peers.PeerAddress;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** Frames survive the wire, and malformed ones do no harm. */
final class FrameCodecTest {

  private static final RequestId ID = new RequestId(1, 2, 3);
  private static final PeerAddress ADDRESS = PeerAddress.parse("[::1]:7400", 4);
  private static final Batch BATCH =
      new Batch(
          ID,
          List.of(1L),
          List.of(
              new Command.Apply(new byte[] {1}),
              new Command.Retry(ID, new byte[] {2}),
              new Command.Add(4, ADDRESS, false),
              new Command.Remove(5),
              new Command.Upgrade(2)));

  static final List<NodeFrame> FRAMES =
      List.of(
          new NodeFrame.Paxos(
              new Envelope(1, 7, 3, 1, new Message.Chosen(5, Value.of(1, 2, new byte[3])))),
          new NodeFrame.Forward(BATCH.encode()),
          new NodeFrame.ReadIndexRequest(-1),
          new NodeFrame.ReadIndex(1, 2),
          new NodeFrame.Discover(9, 2, List.of(1, 2)),
          new NodeFrame.Describe(),
          new NodeFrame.Description(
              new GroupIdentity(7, 2, List.of(1, 2), List.of(8L, 9L)), Map.of(4, ADDRESS), 6),
          new NodeFrame.DiskLost(),
          new NodeFrame.HandOver(3),
          new NodeFrame.SnapshotPending(),
          new NodeFrame.SnapshotOffer(1, 2),
          new NodeFrame.SnapshotFetch(3, 4),
          new NodeFrame.SnapshotChunk(5, 6, new byte[] {7}),
          new NodeFrame.SnapshotDamaged(8),
          new NodeFrame.Absent());

  private static final List<NodeFrame> OF_FORMAT_3 =
      List.of(
          new NodeFrame.Digest(1, -1, 2),
          new NodeFrame.ProgressRequest(),
          new NodeFrame.Progress(Map.of(2, 5L)));

  static byte[] encode(NodeFrame frame) {
    ByteWriter out = new ByteWriter();
    FrameCodec.encode(GroupName.of("stock").key(), 7, frame, out);
    return out.toByteArray();
  }

  @Test
  void everyKindIsReadAsItWasWritten() {
    assertThat(NodeFrame.class.getPermittedSubclasses())
        .hasSize(FRAMES.size() + OF_FORMAT_3.size());
    for (NodeFrame frame : FRAMES) {
      assertThat(encode(FrameCodec.decode(encode(frame), Formats.OLDEST).frame()))
          .isEqualTo(encode(frame));
    }
    assertThat(Batch.read(new ByteReader(BATCH.encode())).encode()).isEqualTo(BATCH.encode());
  }

  /** Other builds read these bytes, from the network and from logs. A change needs a new format. */
  @Test
  void theBytesOfFormatOneAreFixed() {
    CRC32C checksum = new CRC32C();
    FRAMES.forEach(frame -> checksum.update(encode(frame)));

    assertThat(checksum.getValue()).isEqualTo(1843531532L);
  }

  @Test
  void theFramesOfFormatThreeAreFixedAndMarked() {
    CRC32C checksum = new CRC32C();
    for (NodeFrame frame : OF_FORMAT_3) {
      checksum.update(encode(frame));
      assertThat(FrameCodec.decode(encode(frame), Formats.THIRD).frame()).isEqualTo(frame);
      assertThatThrownBy(() -> FrameCodec.decode(encode(frame), Formats.SECOND))
          .hasMessageContaining("format 3");
    }

    assertThat(checksum.getValue()).isEqualTo(4191407673L);
  }

  @Test
  void mutatedFramesAreReadOrRefused() {
    SplittableRandom random = new SplittableRandom(23);
    int refused = 0;
    for (int i = 0; i < 10_000; i++) {
      byte[] bytes = encode(FRAMES.get(i % FRAMES.size()));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      try {
        FrameCodec.decode(
            random.nextInt(4) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes,
            Formats.NEWEST);
      } catch (IllegalArgumentException e) {
        assertThat(e.toString().chars().noneMatch(Character::isISOControl))
            .as("mutation %d", i)
            .isTrue();
        refused++;
      }
    }

    assertThat(refused).isBetween(2_500, 9_000);
  }
}
