package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DatagramLogTest {

  @Test
  void theLongestDatagramsAreAllOnDiskAfterAFlush(@TempDir Path folder) throws IOException {
    DatagramLog log = new DatagramLog(folder, "h1", () -> true);
    for (int i = 0; i < 5; i++) {
      log.received(1, 2, new byte[65_507]);
    }
    log.flush();

    assertThat(folder.resolve("h1.packets")).hasSize(5 * (DatagramLog.HEADER_BYTES + 65_507));
  }

  @Test
  void aNewServersLogHasNothingOfTheOldOnes(@TempDir Path folder) throws IOException {
    DatagramLog log = new DatagramLog(folder, "h1", () -> true);
    log.received(1, 2, new byte[] {3});
    log.clear(false);
    log.received(4, 5, new byte[] {6});
    log.flush();

    assertThat(folder.resolve("h1.packets"))
        .hasBinaryContent(new byte[] {0, 0, 0, 4, 0, 5, 0, 1, 6});
  }

  @Test
  void onlyALongLogGivesWayAndSaysSo(@TempDir Path folder) throws IOException {
    DatagramLog log = new DatagramLog(folder, "h1", () -> true);
    log.received(1, 2, new byte[2]);
    log.giveWay();
    log.flush();
    assertThat(folder.resolve("h1.packets")).hasSize(DatagramLog.HEADER_BYTES + 2);

    for (int i = 0; i < 20; i++) {
      log.received(1, 2, new byte[60_000]);
    }
    log.giveWay();
    log.received(1, 2, new byte[2]);
    log.flush();

    assertThat(folder.resolve("h1.packets")).isEmptyFile();
    assertThat(folder.resolve("h1.cut")).content().contains("nearly full");
  }

  @Test
  void aLogThatNoRunChecksEndsForGood(@TempDir Path own) throws IOException {
    DatagramLog log = new DatagramLog(own, "h1", () -> false);
    for (int i = 0; i < 200; i++) {
      log.received(1, 2, new byte[60_000]);
    }
    log.clear(false);

    assertThat(Files.size(own.resolve("h1.packets")))
        .isLessThan(2 * DatagramLog.UNCHECKED_BYTES_MAX);
    assertThat(own.resolve("h1.cut")).hasContent("no run checks it");
  }
}
