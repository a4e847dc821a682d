package io.quorate.node.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BulkReceiverTest {

  private final BulkReceiver receiver = new BulkReceiver(100);
  private final List<byte[]> frames = new ArrayList<>();

  /** Offers a piece of one byte, which is its offset. */
  private boolean offer(int length, int offset) {
    ByteBuffer piece = ByteBuffer.allocate(9).putInt(length).putInt(offset).put((byte) offset);
    return receiver.onPiece(piece.flip(), frames::add);
  }

  @Test
  void aFrameWithAGapIsLostAndTheNextOneArrives() {
    List.of(0, 2, 1, 2, 0, 0, 1, 2).forEach(offset -> assertThat(offer(3, offset)).isTrue());

    assertThat(frames).containsExactly(new byte[] {0, 1, 2});
  }

  @ParameterizedTest
  @CsvSource({"101, 0", "-1, 0", "0, 0", "3, -1", "3, 3", "3, 2147483647"})
  void aPieceOutsideItsFrameOrTheLimitIsRefused(int length, int offset) {
    assertThat(offer(length, offset)).isFalse();
    assertThat(frames).isEmpty();
  }
}
