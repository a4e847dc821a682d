package io.quorate.trunk.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes of frames. */
final class FrameTest {

  private static final FrameHeader HEADER = new FrameHeader(FrameType.DATA, 1, 2, 3, 4, 5, 6);

  /** Computed from the layout in package-info.java, without this module's code. */
  private static final byte[] VERSION_1 =
      HexFormat.of()
          .parseHex(
              "5154524b01020002000000100000001000000001000000020000000000000004"
                  + "000000000000000500000000000000060000000336ac7afb8f439fba"
                  + "000000020000000a0000001409006869");

  private static byte[] body(byte[] payload) {
    ByteBuffer body = ByteBuffer.allocate(MessageHeader.size(0) + payload.length);
    MessageHeader.write(body, payload.length, 10, 20, 9, 0, 0);
    return body.put(payload).array();
  }

  private static byte[] encode(byte[] body, boolean compress, boolean checksum) {
    ByteBuf frame = FrameWriter.allocate(body.length, compress).writeBytes(body);
    new FrameWriter().finish(frame, HEADER, compress, checksum);
    byte[] bytes = ByteBufUtil.getBytes(frame);
    frame.release();
    return bytes;
  }

  private static TrunkFrame decode(byte[] bytes) {
    return Objects.requireNonNull(new FrameReader().read(ByteBuffer.wrap(bytes)));
  }

  @Test
  void versionOneKeepsItsBytes() {
    assertThat(encode(body(new byte[] {'h', 'i'}), false, true)).isEqualTo(VERSION_1);
    assertThat(decode(VERSION_1).header()).isEqualTo(HEADER);
  }

  @Test
  void everyFlippedBitIsNoticed() {
    for (int bit = 0; bit < 8 * VERSION_1.length; bit++) {
      byte[] damaged = VERSION_1.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      assertThatThrownBy(() -> decode(damaged)).isInstanceOf(FrameException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOversizedFrameIsRefusedByItsHeaderAlone(boolean compress) {
    byte[] header = Arrays.copyOf(encode(new byte[100_000], compress, true), FrameHeader.BYTES);

    assertThatThrownBy(() -> decode(header)).hasMessageContaining("100000 bytes exceeds the limit");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 60, 61, 500, 100_000})
  void theStreamMayArriveInPiecesOfAnySize(int piece) {
    List<byte[]> bodies =
        IntStream.range(0, 30)
            .mapToObj(i -> (i + " abc").repeat(i * 7 % 15 * 9).getBytes(StandardCharsets.UTF_8))
            .toList();
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    IntStream.range(0, bodies.size())
        .forEach(i -> stream.writeBytes(encode(bodies.get(i), i % 2 == 0, i % 3 == 0)));
    byte[] bytes = stream.toByteArray();

    FrameReader reader = new FrameReader();
    int frames = 0;
    for (int offset = 0; offset < bytes.length; offset += piece) {
      ByteBuffer input = ByteBuffer.wrap(bytes, offset, Math.min(piece, bytes.length - offset));
      for (TrunkFrame frame = reader.read(input); frame != null; frame = reader.read(input)) {
        assertThat(frame.body()).isEqualTo(ByteBuffer.wrap(bodies.get(frames++)));
      }
      reader.trim();
      reader.trim();
    }
    assertThat(frames).isEqualTo(bodies.size());
  }

  @Test
  void withoutAChecksumADamagedBodyIsReadWithinBoundsOrRefused() {
    Random random = new Random(1);
    int refused = 0;
    for (int i = 0; i < 5_000; i++) {
      byte[] bytes = encode(body(new byte[random.nextInt(300)]), random.nextBoolean(), false);
      bytes[random.nextInt(FrameHeader.BYTES, bytes.length)] = (byte) random.nextInt();
      try {
        TrunkFrame frame = decode(bytes);
        for (MessageHeader message = new MessageHeader(HEADER, frame.body()); message.next(); ) {
          assertThat(message.payloadOffset() + message.length()).isBetween(0, frame.body().limit());
        }
        Hello.decode(frame.body().duplicate());
        Heartbeat.decode(frame.body());
      } catch (FrameException e) {
        refused++;
      }
    }
    assertThat(refused).isBetween(500, 4_500);
  }
}
