package io.quorate.ovs.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.node.log.LogOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FileLimitsTest {

  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;
  private static final long DEFAULT = HostSetup.LOG_BYTES_DEFAULT;

  private static final Logs VOLATILE = new Logs(3, 9, 0, false);
  private static final Logs DURABLE = new Logs(3, 9, 3, false);

  private static FileLimits inMemory(Logs logs, long roomBytes, long wantedBytes) {
    return FileLimits.inMemory(logs, Room.of(roomBytes, roomBytes), wantedBytes, GIB, "/run");
  }

  @Test
  void ampleRoomLimitsNothing() {
    FileLimits limits = inMemory(DURABLE, 8 * GIB, DEFAULT);

    assertThat(limits.logBytes(DEFAULT)).isEqualTo(DEFAULT);
    assertThat(limits.mustShorten(500 * MIB)).isFalse();
    assertThat(limits.newLog(LogOptions.DEFAULT)).isEqualTo(LogOptions.DEFAULT);
    assertThat(limits.keptValueBytes()).isEqualTo(4 * MIB);
  }

  @Test
  void allLogsTogetherFitEveryRoom() {
    for (Logs logs :
        List.of(VOLATILE, DURABLE, new Logs(3, 27, 3, true), new Logs(0, 0, 5, false))) {
      for (long roomBytes = 130 * MIB; roomBytes < 8 * GIB; roomBytes += roomBytes / 7) {
        FileLimits limits = inMemory(logs, roomBytes, DEFAULT);

        assertThat(
                logs.packetBytes(limits.logBytes(DEFAULT))
                    + logs.paxosLogs() * limits.paxosLogBytes())
            .isLessThanOrEqualTo(roomBytes / 8 * 7);
        assertThat(limits.logBytes(DEFAULT)).isBetween(HostSetup.LOG_BYTES_MIN, DEFAULT);
        assertThat(limits.keptValueBytes()).isBetween(MIB, limits.paxosLogBytes() / 16);
        assertThat((long) limits.newLog(LogOptions.DEFAULT).segmentBytes())
            .isBetween(MIB, limits.paxosLogBytes() / 16);
      }
    }
  }

  @Test
  void aSmallRoomShortensTheDefaultLogAndSavedStatesShortenItFurther() {
    assertThat(inMemory(VOLATILE, 400 * MIB, DEFAULT).logBytes(DEFAULT)).isEqualTo(73 * MIB);
    assertThat(inMemory(new Logs(3, 9, 0, true), 400 * MIB, DEFAULT).logBytes(DEFAULT))
        .isEqualTo(34 * MIB);
  }

  @Test
  void aChosenSizeIsKeptOrRefused() {
    assertThat(inMemory(DURABLE, 400 * MIB, 60 * MIB).logBytes(60 * MIB)).isEqualTo(60 * MIB);
    assertThatThrownBy(() -> inMemory(VOLATILE, 400 * MIB, 100 * MIB))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("has room for 400MiB, but the fabric's logs need 534.9MiB")
        .hasMessageContaining("give a smaller --host-log");
  }

  @Test
  void aRoomForNotEvenTheSmallestLogsIsRefused() {
    assertThatThrownBy(() -> inMemory(DURABLE, 64 * MIB, DEFAULT))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("QUORATE_RUN");
  }

  @Test
  void aPaxosLogIsShortenedAtAThirdOfItsRoomOrAQuarterOfTheHeap() {
    FileLimits byRoom = inMemory(new Logs(0, 0, 7, false), 480 * MIB, DEFAULT);
    FileLimits byHeap = FileLimits.onDisk(DURABLE, Room.of(100 * GIB, 100 * GIB), 200 * MIB);

    assertThat(byRoom.mustShorten(20 * MIB)).isFalse();
    assertThat(byRoom.mustShorten(20 * MIB + 1)).isTrue();
    assertThat(byHeap.mustShorten(50 * MIB)).isFalse();
    assertThat(byHeap.mustShorten(50 * MIB + 1)).isTrue();
  }

  @Test
  void aFileSystemInMemoryEndsWhereTheMemoryDoes() {
    Room room = Room.of(12 * GIB, 10 * GIB).within(400 * MIB);
    FileLimits limits = FileLimits.inMemory(VOLATILE, room, DEFAULT, GIB, "/run");

    assertThat(limits.logBytes(DEFAULT)).isEqualTo(73 * MIB);
    assertThat(limits.stopBelowBytes()).isEqualTo(10 * GIB - 360 * MIB);
    assertThat(limits.deleteBelowBytes()).isEqualTo(10 * GIB - 370 * MIB);
    assertThatThrownBy(
            () -> FileLimits.inMemory(VOLATILE, Room.of(GIB, GIB).within(0), DEFAULT, GIB, "/run"))
        .isInstanceOf(BadFile.class);
  }

  @Test
  void aFileSystemWithoutASizeIsNotTakenForAFullOne() {
    assertThat(inMemory(DURABLE, 0, DEFAULT)).isEqualTo(FileLimits.NONE);
    assertThat(FileLimits.onDisk(DURABLE, Room.of(0, 0), GIB)).isEqualTo(FileLimits.NONE);
  }

  @Test
  void onADiskTheLimitsDoNotDependOnWhatIsStored() {
    FileLimits limits = FileLimits.onDisk(DURABLE, Room.of(GIB, GIB), GIB);

    assertThat(limits.logBytes(DEFAULT)).isEqualTo(166 * MIB);
    assertThat(FileLimits.onDisk(DURABLE, Room.of(GIB, 0), GIB)).isEqualTo(limits);
  }

  @Test
  void recordingsAreGoneBeforeRequestsWaitForADisk() {
    for (long diskBytes = 10 * MIB; diskBytes < 100 * GIB; diskBytes *= 2) {
      FileLimits limits = FileLimits.onDisk(DURABLE, Room.of(diskBytes, diskBytes), GIB);

      assertThat(limits.stopBelowBytes()).isEqualTo(Math.min(256 * MIB, diskBytes / 10));
      assertThat(limits.deleteBelowBytes())
          .isStrictlyBetween(Math.min(128 * MIB, diskBytes / 16), limits.stopBelowBytes());
    }
  }
}
