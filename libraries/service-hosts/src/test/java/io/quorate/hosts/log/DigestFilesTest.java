package io.quorate.hosts.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.MemoryFiles;
import io.quorate.hosts.log.ReplyDigest.Source;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class DigestFilesTest {

  private static final String FILE = "replies4-3-0000000000000000";
  private static final ReplyDigest OF_HOST = new ReplyDigest(Source.HOST, 7, 7, 1, 3, false);
  private static final ReplyDigest OF_EDGE = new ReplyDigest(Source.EDGE, 8, 9, 2, 0, true);

  private final MemoryFiles disk = new MemoryFiles();
  private final List<Count> counts = new ArrayList<>();

  private DigestFiles open() {
    return new DigestFiles(disk, 3, counts::add);
  }

  private void store(long number, ReplyDigest digest) {
    DigestFiles files = open();
    files.put(number, 1, digest);
    files.flush();
  }

  @Test
  void aDigestWithAnyDamagedByteIsCountedAndForgotten() {
    store(2, OF_EDGE);
    for (int at = 64; at < 80; at++) {
      store(1, OF_HOST);
      disk.write(FILE, at, new byte[] {(byte) ~disk.read(FILE, at, 1)[0]});
      counts.clear();

      DigestFiles files = open();

      assertThat(files.get(1, 1)).isEqualTo(ReplyDigest.NONE);
      assertThat(files.get(2, 1)).isEqualTo(OF_EDGE);
      assertThat(counts).containsExactly(Count.DIGEST_DAMAGED);
    }
  }

  @Test
  void digestsOfFormatOneAreReadUntilTheyAreReplacedOrDropped() {
    String place = "4001" + "0003" + "00000007" + "00000007";
    disk.append("replies1-0000000000000000", HexFormat.of().parseHex(place.repeat(4)));

    store(1, OF_EDGE);
    DigestFiles.dropAfter(disk, 2);

    assertThat(List.of(0, 1, 2, 3))
        .map(number -> open().get(number, 1))
        .containsExactly(OF_HOST, OF_EDGE, OF_HOST, ReplyDigest.NONE);
    open().dropBefore(DigestFiles.PER_FILE);
    assertThat(disk.names()).isEmpty();
  }

  /** Release 0.6.0 wrote these bytes for a reply of six datagrams. */
  @Test
  void aStoredDigestOfFormatTwoIsRead() {
    disk.append(
        "replies2-0000000000000000", HexFormat.of().parseHex("400600000c2ad43c3e847e62f11af77f"));

    assertThat(open().get(0, 2))
        .isEqualTo(new ReplyDigest(Source.HOST, 0x0c2ad43c, 0x3e847e62, 6, 0, false));
  }
}
