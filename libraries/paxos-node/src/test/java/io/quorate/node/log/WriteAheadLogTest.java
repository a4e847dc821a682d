package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.DiskModel;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.paxos.store.StoreRecord.Held;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log on real files keeps what it was given, and says no rather than something wrong. */
class WriteAheadLogTest {

  @TempDir private Path root;

  private final LogFixture desk = new LogFixture();

  private Path folder() {
    return root.resolve("log");
  }

  /** Bytes that are the same for a seed. */
  static byte[] bytes(int count, long seed) {
    byte[] bytes = new byte[count];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private static byte[] join(byte[]... parts) {
    ByteBuffer all = ByteBuffer.allocate(Arrays.stream(parts).mapToInt(p -> p.length).sum());
    Arrays.stream(parts).forEach(all::put);
    return all.array();
  }

  /** What the segments of a log are called, in their order. */
  static List<String> segmentNames(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(each -> each.getFileName().toString())
          .filter(each -> each.contains(".seg"))
          .sorted()
          .toList();
    }
  }

  @Tag("real")
  @Test
  void whatWasSyncedIsThereAfterAKill() {
    WriteAheadLog log = desk.open(folder());
    assertThat(log.read()).isEmpty();
    assertThat(log.append(bytes(100, 1))).isTrue();
    desk.sync(log);
    log.append(bytes(50, 2));
    log.abandon();

    try (WriteAheadLog again = desk.open(folder())) {
      assertThat(again.start()).isZero();
      assertThat(again.read()).isEqualTo(bytes(100, 1));
    }
  }

  @Test
  void whatIsNotSyncedYetIsReadAllTheSame() {
    try (WriteAheadLog log = desk.open(folder())) {
      log.append(bytes(10, 1));
      assertThat(log.read()).isEqualTo(bytes(10, 1));
      log.append(bytes(10, 2));
      assertThat(log.read()).isEqualTo(join(bytes(10, 1), bytes(10, 2)));
    }
  }

  @Tag("real")
  @Test
  void recordsThatEndInZerosKeepThem() {
    byte[] zeros = new byte[70];
    WriteAheadLog log = desk.open(folder());
    log.append(zeros);
    desk.sync(log);
    log.abandon();

    WriteAheadLog again = desk.open(folder());
    assertThat(again.read()).isEqualTo(zeros);
    again.append(zeros);
    again.close();
    try (WriteAheadLog third = desk.open(folder())) {
      assertThat(third.read()).isEqualTo(join(zeros, zeros));
    }
  }

  @Tag("real")
  @Test
  void aRecordOfSeveralSegmentsIsReadBackWhole() {
    WriteAheadLog log = desk.open(folder());
    log.append(bytes(1000, 1));
    log.append(bytes(300_000, 2));
    desk.sync(log);
    log.abandon();

    try (WriteAheadLog again = desk.open(folder())) {
      assertThat(again.read()).isEqualTo(join(bytes(1000, 1), bytes(300_000, 2)));
    }
  }

  /** Ends at every place around the end of a segment, so that the trailer crosses it too. */
  @Tag("real")
  @Test
  void aLogMayEndAnywhereAroundTheEndOfASegment() {
    int payload = (1 << 16) - 4096;
    for (int end = payload - 20; end <= payload + 20; end++) {
      Path folder = root.resolve("end" + end);
      WriteAheadLog log = desk.open(folder);
      log.append(bytes(end - 17, 1));
      desk.sync(log);
      log.append(bytes(17, 2));
      desk.sync(log);
      log.abandon();
      WriteAheadLog again = desk.open(folder);
      assertThat(again.read()).isEqualTo(join(bytes(end - 17, 1), bytes(17, 2)));
      again.cut(end - 17);
      again.append(bytes(3, 3));
      desk.sync(again);
      again.abandon();
      try (WriteAheadLog third = desk.open(folder)) {
        assertThat(third.read()).isEqualTo(join(bytes(end - 17, 1), bytes(3, 3)));
      }
    }
  }

  @Tag("real")
  @Test
  void whatIsTrimmedGoesByWholeSegmentsAndTheStartIsKeptExactly() throws IOException {
    WriteAheadLog log = desk.open(folder());
    for (int i = 0; i < 20; i++) {
      log.append(bytes(10_000, i));
    }
    desk.sync(log);
    log.trim(150_000);
    assertThat(log.start()).isEqualTo(150_000);
    assertThat(log.read()).isEqualTo(join(stretch(15, 20)));
    log.abandon();

    assertThat(segmentNames(folder())).first().isEqualTo("00000000000000122880.seg");
    try (WriteAheadLog again = desk.open(folder())) {
      assertThat(again.start()).isEqualTo(150_000);
      assertThat(again.read()).isEqualTo(join(stretch(15, 20)));
    }
  }

  private static byte[][] stretch(int from, int to) {
    byte[][] parts = new byte[to - from][];
    Arrays.setAll(parts, i -> bytes(10_000, from + i));
    return parts;
  }

  @Tag("real")
  @Test
  void whatIsCutOffNeverComesBack() {
    WriteAheadLog log = desk.open(folder());
    log.append(bytes(200_000, 1));
    desk.sync(log);
    log.cut(1000);
    assertThat(log.end()).isEqualTo(1000);
    log.append(bytes(5, 2));
    desk.sync(log);
    log.abandon();

    byte[] expected = join(Arrays.copyOf(bytes(200_000, 1), 1000), bytes(5, 2));
    try (WriteAheadLog again = desk.open(folder())) {
      assertThat(again.read()).isEqualTo(expected);
      again.append(bytes(150_000, 3));
      assertThat(again.read()).isEqualTo(join(expected, bytes(150_000, 3)));
    }
  }

  @Tag("real")
  @Test
  void aFullLogSaysNoAddsNothingAndGoesOnWhenItIsTrimmed() {
    try (WriteAheadLog log = desk.open(folder())) {
      long appended = 0;
      while (log.append(bytes(10_000, appended))) {
        appended += 10_000;
      }
      assertThat(appended).isBetween(900_000L, 1L << 20);
      assertThat(log.end()).isEqualTo(appended);
      assertThat(log.hasRoom(10_000)).isFalse();
      desk.sync(log);
      assertThat(log.read()).hasSize((int) appended);
      log.trim(500_000);
      assertThat(log.hasRoom(10_000)).isTrue();
      assertThat(log.append(bytes(10_000, 0))).isTrue();
      assertThat(log.figures().refused()).isOne();
      assertThat(desk.failures).isEmpty();
    }
  }

  @Tag("real")
  @Test
  void figuresCountWhatWasDone() {
    try (WriteAheadLog log = desk.open(folder())) {
      log.append(bytes(100, 1));
      log.append(bytes(200, 2));
      desk.sync(log);
      desk.sync(log);
      LogFigures figures = log.figures();
      assertThat(figures.records()).isEqualTo(2);
      assertThat(figures.bytes()).isEqualTo(300);
      assertThat(figures.syncs()).isEqualTo(2);
      assertThat(figures.sync().p50Ns()).isPositive();
      assertThat(figures.sync().maxNs()).isGreaterThanOrEqualTo(figures.sync().p50Ns());
    }
  }

  @Tag("real")
  @Test
  void whatIsDoneAfterASyncIsRunByTheOwnerAndNotWithinACall() {
    try (WriteAheadLog log = desk.open(folder())) {
      boolean[] done = {false};
      log.append(bytes(1, 1));
      log.sync(() -> done[0] = true);
      log.read();
      assertThat(done[0]).isFalse();
      assertThat(desk.hasCome()).isTrue();
      desk.runNext();
      assertThat(done[0]).isTrue();
    }
  }

  @Tag("real")
  @Test
  void aSyncThatFailsIsTheLastAndNothingIsAcknowledged() {
    ForgetfulDisk disk = new ForgetfulDisk();
    WriteAheadLog log = desk.open(folder(), disk);
    log.append(bytes(10, 1));
    desk.sync(log);
    disk.fail();
    boolean[] done = {false};
    log.append(bytes(10, 2));
    log.sync(() -> done[0] = true);
    desk.runNext();
    log.sync(() -> done[0] = true);

    assertThat(desk.failures)
        .singleElement()
        .isEqualTo(folder() + ": the log can no longer be written: Input/output error");
    assertThat(log.append(bytes(10, 3))).isFalse();
    assertThat(log.hasRoom(1)).isFalse();
    assertThatThrownBy(log::read).hasMessageContaining("Input/output error");
    log.close();
    assertThat(done[0]).isFalse();
    assertThat(disk.syncsAfterFailure()).as("the one that failed").isOne();
    assertThat(desk.hasCome()).isFalse();
  }

  @Test
  void thereIsNoRoomWhileWhatWasRefusedWouldBeRefusedAgain() {
    try (WriteAheadLog log = desk.open(folder(), new LogOptions(1 << 16, 3 << 16))) {
      assertThat(log.append(bytes(100_000, 1))).isTrue();
      assertThat(log.append(bytes(100_000, 2))).isFalse();

      assertThat(log.hasRoom(1 << 14)).isFalse();
      assertThat(log.append(bytes(1 << 14, 3))).isTrue();
      assertThat(log.hasRoom(1 << 10)).isTrue();
    }
  }

  /** Of the longest packets that fit a frame; one may be there, one on its way, and the log. */
  @Test
  void threeCheckpointsOfAFullWindowOfPacketsFitALog() {
    Value packet = Value.of(1, 1, new byte[1402]);
    List<Held> window =
        IntStream.range(0, 65_536)
            .mapToObj(slot -> new Held(slot, new Ballot(1, 1), packet, packet))
            .toList();
    StoreRecord checkpoint =
        new StoreRecord.Checkpoint(1, new Ballot(1, 1), 65_536, 0, new byte[0], window);

    assertThat(3L * RecordCodec.length(checkpoint))
        .isLessThan(LogOptions.DEFAULT.capacityBytes())
        .isLessThan(DiskModel.DEFAULT.capacityBytes());
  }
}
