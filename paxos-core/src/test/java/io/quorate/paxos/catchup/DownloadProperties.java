package io.quorate.paxos.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.message.Message.Fetch;
import io.quorate.paxos.message.Message.Piece;
import io.quorate.paxos.message.SnapshotName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class DownloadProperties {

  private static final int PIECE = 10;

  private static byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      bytes[i] = (byte) (i * 7 + 1);
    }
    return bytes;
  }

  private static SnapshotName name(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return new SnapshotName(90, bytes.length, (int) crc.getValue());
  }

  private static Piece piece(byte[] whole, int number) {
    int from = number * PIECE;
    int to = Math.min(whole.length, from + PIECE);
    return new Piece(name(whole), from, Arrays.copyOfRange(whole, from, to));
  }

  @Property(seed = "1")
  void piecesInAnyOrderMakeTheWhole(
      @ForAll @IntRange(min = 1, max = 500) int length, @ForAll long seed) {
    byte[] whole = bytes(length);
    int pieces = Math.ceilDiv(length, PIECE);
    List<Integer> order = new ArrayList<>(IntStream.range(0, pieces).boxed().toList());
    order.addAll(order.subList(0, pieces / 2)); // Some come twice.
    Collections.shuffle(order, new Random(seed));
    Download download = new Download(name(whole), PIECE);
    Set<Integer> come = new HashSet<>();
    for (int number : order) {
      assertThat(download.isComplete()).isEqualTo(come.size() == pieces);
      download.take(piece(whole, number));
      come.add(number);
    }

    assertThat(download.isComplete()).isTrue();
    assertThat(download.bytes().toArray()).isEqualTo(whole);
  }

  @Test
  void afterSilenceItAsksForWhatIsMissing() {
    byte[] whole = bytes(35);
    Download download = new Download(name(whole), PIECE);
    download.take(piece(whole, 0));
    download.take(piece(whole, 2));
    assertThat(download.ask()).as("all is on its way").isNull();

    download.askAgain();

    assertThat(download.ask()).isEqualTo(new Fetch(name(whole), PIECE));
    assertThat(download.ask()).isNull();
    assertThat(download.isComplete()).isFalse();
  }

  @Test
  void itHasEverMoreOnItsWay() {
    byte[] whole = bytes(PIECE * 10 * FlowControl.BATCH);
    Download download = new Download(name(whole), PIECE);
    List<Integer> asked = new ArrayList<>();
    for (int number = 0; !download.isComplete(); number++) {
      download.take(piece(whole, number));
      int more = 0;
      while (!download.isComplete() && download.ask() != null) {
        more++;
      }
      if (more > 0) {
        asked.add(more);
      }
    }

    assertThat(asked.getFirst()).isEqualTo(2);
    assertThat(asked.stream().mapToInt(each -> each).sum()).isEqualTo(9);
  }

  /** Far away a time-out for each loss would be much longer than the whole takes. */
  @Test
  void whatIsOvertakenIsAskedForAgainAtOnce() {
    byte[] whole = bytes(PIECE * 30 * FlowControl.BATCH);
    int lost = 7 * FlowControl.BATCH + 5;
    Download download = new Download(name(whole), PIECE);
    Queue<Integer> coming = new ArrayDeque<>();
    IntStream.range(0, FlowControl.BATCH).forEach(coming::add);
    boolean isLost = false;
    while (!coming.isEmpty()) {
      int number = coming.remove();
      if (number == lost && !isLost) {
        isLost = true;
        continue;
      }
      download.take(piece(whole, number));
      for (Fetch more = download.ask(); more != null; more = download.ask()) {
        int from = more.offset() / PIECE;
        IntStream.range(from, Math.min(30 * FlowControl.BATCH, from + FlowControl.BATCH))
            .forEach(coming::add);
      }
    }

    assertThat(isLost).isTrue();
    assertThat(download.isComplete()).isTrue();
  }

  @Test
  void whatHasComeIsNotAskedForAgain() {
    byte[] whole = bytes(PIECE * 3 * FlowControl.BATCH);
    Download download = new Download(name(whole), PIECE);
    for (int number = 1; number < 3 * FlowControl.BATCH; number++) {
      download.take(piece(whole, number));
    }
    download.askAgain();

    assertThat(download.ask()).isEqualTo(new Fetch(name(whole), 0));
    assertThat(download.ask()).isNull();
  }

  @Test
  void aPieceThatIsCutOtherwiseIsNotTaken() {
    byte[] whole = bytes(35);
    Download download = new Download(name(whole), PIECE);
    download.take(new Piece(name(whole), 0, Arrays.copyOf(whole, PIECE - 1)));
    download.take(new Piece(name(whole), 5, Arrays.copyOfRange(whole, 5, 5 + PIECE)));

    download.askAgain();
    assertThat(download.ask()).isEqualTo(new Fetch(name(whole), 0));
  }

  @Test
  void theLastPieceMayBeShort() {
    byte[] whole = bytes(11);
    Download download = new Download(name(whole), PIECE);
    download.take(piece(whole, 0));
    assertThat(download.isComplete()).isFalse();

    download.take(piece(whole, 1));
    assertThat(download.isComplete()).isTrue();
  }
}
