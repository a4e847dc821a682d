package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.switchprogram.Journal;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whose log it is, and whether all is there that was, is asked before anything is read from it. */
final class RefusedLogTest {

  @TempDir private Path root;

  private final LogFixture desk = new LogFixture();

  private Path folder() {
    return root.resolve("log");
  }

  @Test
  void theLogOfAnotherIsRefused() {
    desk.open(folder()).close();
    List<LogIdentity> others =
        List.of(
            new LogIdentity("wan-five", 1, 2),
            new LogIdentity("wan-three", 2, 2),
            new LogIdentity("wan-three", 1, 3));
    for (LogIdentity other : others) {
      assertThatThrownBy(
              () -> WriteAheadLog.open(folder(), other, LogFixture.SMALL, desk, line -> {}))
          .isInstanceOf(BadFile.class)
          .hasMessageContaining(
              "the log belongs to fabric wan-three, group 1, node 2, not to fabric");
    }
  }

  @Test
  void aLogThatIsOpenIsRefused() {
    try (WriteAheadLog log = desk.open(folder())) {
      assertThatThrownBy(() -> desk.open(folder()))
          .isInstanceOf(BadFile.class)
          .hasMessageContaining("the log is open in this process");
      assertThat(log.append(WriteAheadLogTest.bytes(1, 1))).isTrue();
    }
    desk.open(folder()).close();
  }

  @Test
  void aLogThatLacksAPartOrHasAStrangersIsRefused() throws IOException {
    WriteAheadLog log = desk.open(folder());
    log.append(WriteAheadLogTest.bytes(200_000, 1));
    log.close();
    Path middle = folder().resolve("00000000000000061440.seg");
    byte[] whole = Files.readAllBytes(middle);

    Files.delete(middle);
    assertRefused("the segment that begins at byte 61440 is missing");
    Files.write(middle, Arrays.copyOf(whole, whole.length - 1));
    assertRefused("it has 65535 bytes instead of 65536");
    byte[] flipped = whole.clone();
    flipped[20] ^= 1;
    Files.write(middle, flipped);
    assertRefused("its header is damaged");
    Files.write(middle, Files.readAllBytes(folder().resolve("00000000000000000000.seg")));
    assertRefused("it belongs to another log");
    Files.write(middle, whole);
    desk.open(folder()).close();
  }

  private void assertRefused(String why) {
    assertThatThrownBy(() -> desk.open(folder()))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(why);
  }

  @Test
  void theFirstSegmentMayNotBeGoneEither() throws IOException {
    WriteAheadLog log = desk.open(folder());
    log.append(WriteAheadLogTest.bytes(200_000, 1));
    log.close();
    Files.delete(folder().resolve("00000000000000000000.seg"));
    assertRefused("the segment that begins at byte 0 is missing");
  }

  @Test
  void aSegmentThatWasHalfMadeIsThrownAway() throws IOException {
    WriteAheadLog log = desk.open(folder());
    log.append(WriteAheadLogTest.bytes(100, 1));
    log.close();
    Files.write(folder().resolve("00000000000000061440.seg.new"), new byte[1000]);

    try (WriteAheadLog again = desk.open(folder())) {
      assertThat(again.read()).isEqualTo(WriteAheadLogTest.bytes(100, 1));
    }
    assertThat(WriteAheadLogTest.segmentNames(folder()))
        .containsExactly("00000000000000000000.seg");
  }

  @Test
  void aLogThatWasHalfMadeIsMadeAnew() throws IOException {
    desk.open(folder()).close();
    Files.delete(folder().resolve("mark"));
    try (WriteAheadLog again = desk.open(folder())) {
      assertThat(again.read()).isEmpty();
    }
    Files.delete(folder().resolve("identity"));
    assertRefused("it is missing, but the folder contains a log");
  }

  @Test
  void aLogThatWasClosedAndHasLostAnythingSinceIsRefused() throws IOException {
    WriteAheadLog log = desk.open(folder());
    log.append(WriteAheadLogTest.bytes(100, 1));
    log.close();
    try (FileChannel file =
        FileChannel.open(folder().resolve("00000000000000000000.seg"), StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.allocate(40), 4096 + 90);
    }
    assertRefused("it ended at byte 100 when it was closed, but its end has changed");
  }

  @Test
  void whatWasWholeWhenALogWasClosedIsNotCutOff() {
    WriteAheadLog log = desk.open(folder());
    log.append(WriteAheadLogTest.bytes(100, 1));
    log.close();
    try (WriteAheadLog again = desk.open(folder())) {
      assertThatThrownBy(() -> again.cut(99))
          .isInstanceOf(BadFile.class)
          .hasMessageContaining(
              "intact up to byte 100 when it was closed, but is damaged after byte 99");
    }
  }

  /** What was synced last is lost, and the log looks whole: who finds that out leaves it so. */
  @Tag("real")
  @Test
  void aLogThatHasLostWhatWasDurableIsRefusedAtEveryStart() throws IOException {
    WriteAheadLog log = desk.open(folder());
    log.append(RecordCodec.encode(new StoreRecord.Started(1), 0, log.salt()));
    desk.sync(log);
    Path segment = folder().resolve("00000000000000000000.seg");
    byte[] before = Files.readAllBytes(segment);
    log.append(
        RecordCodec.encode(new StoreRecord.Promised(new Ballot(1, 2)), log.durable(), log.salt()));
    desk.sync(log);
    log.abandon();
    Files.write(segment, before);

    for (int start = 0; start < 3; start++) {
      try (WriteAheadLog again = desk.open(folder())) {
        Journal journal = new Journal(again, false, effect -> {});
        assertThat(journal.read()).isNull();
        assertThat(journal.damage()).contains("was durable up to byte");
      }
    }
  }

  @Test
  void aLogWhoseMarkIsGoneIsNotTakenForANewOne() throws IOException {
    WriteAheadLog log = desk.open(folder());
    log.append(WriteAheadLogTest.bytes(100, 1));
    log.close();
    Files.delete(folder().resolve("mark"));

    assertRefused("it is missing, but the folder contains a log");
  }

  @Tag("real")
  @Test
  void aMarkOfWhichOneHalfIsTornIsReadByTheOther() throws IOException {
    WriteAheadLog log = desk.open(folder());
    log.append(WriteAheadLogTest.bytes(200_000, 1));
    desk.sync(log);
    log.trim(100_000);
    log.abandon();
    Path mark = folder().resolve("mark");
    byte[] whole = Files.readAllBytes(mark);
    for (int slot = 0; slot < 2; slot++) {
      byte[] torn = whole.clone();
      torn[slot * 512 + 30] ^= 1;
      Files.write(mark, torn);
      if (slot == 0) {
        assertRefused("the segment that begins at byte 0 is missing");
      } else {
        WriteAheadLog again = desk.open(folder());
        assertThat(again.start()).isEqualTo(100_000);
        again.abandon();
      }
    }
    Files.write(mark, new byte[1024]);
    assertRefused("mark: it is damaged");
  }
}
