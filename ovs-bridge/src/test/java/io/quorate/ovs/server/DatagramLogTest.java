package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DatagramLogTest {

  @Test
  void theLongestDatagramsAreAllOnDiskAfterAFlush(@TempDir Path folder) throws IOException {
    DatagramLog log = new DatagramLog(folder, "h1");
    for (int i = 0; i < 5; i++) {
      log.received(1, 2, new byte[65_507]);
    }
    log.flush();

    assertThat(folder.resolve("h1.packets")).hasSize(5 * (DatagramLog.HEADER_BYTES + 65_507));
  }

  @Test
  void aNewServersLogHasNothingOfTheOldOnes(@TempDir Path folder) throws IOException {
    DatagramLog log = new DatagramLog(folder, "h1");
    log.received(1, 2, new byte[] {3});
    log.clear(false);
    log.received(4, 5, new byte[] {6});
    log.flush();

    assertThat(folder.resolve("h1.packets"))
        .hasBinaryContent(new byte[] {0, 0, 0, 4, 0, 5, 0, 1, 6});
  }
}
