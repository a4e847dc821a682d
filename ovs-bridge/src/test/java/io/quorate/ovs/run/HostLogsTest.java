package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.server.DatagramLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter of a log stands for one datagram, and each dot for a tick. */
final class HostLogsTest {

  @TempDir Path folder;

  private final Map<String, HostLogs.Claim> claims = new TreeMap<>();

  private void log(String host, String letters, long claimed, boolean disturbed)
      throws IOException {
    ByteBuffer log = ByteBuffer.allocate(letters.length() * (DatagramLog.HEADER_BYTES + 1));
    letters
        .chars()
        .forEach(each -> {
          var _ = each == '.' ? log.putLong(0) : log.putLong(1).put((byte) each);
        });
    Files.write(
        folder.resolve(host + DatagramLog.PACKETS), Arrays.copyOf(log.array(), log.position()));
    claims.put(host, new HostLogs.Claim(claimed, disturbed));
  }

  private HostLogs compare() {
    return HostLogs.compare(folder, claims, List.of(), List.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          abcd   |  4 | false | false |
          abdc   |  4 | false | false | in packet 3
          abc    |  4 | false | false | it has 3 packets
          abcdx  |  4 | false | false | it has 4 packets
          ababcd |  4 | false | false | in packet 3
          ababcd |  4 | true  | false |
          ababd  |  4 | true  | false | in packet 1
          bcd    |  4 | true  | false | in packet 1
          cd     |  4 | true  | true  |
          bd     |  4 | true  | true  | in packet 1 after its loaded state
          ab     | -1 | false | false |
          .ab.cd. |  9 | true  | false |
          .ab.c.  |  6 | false | false | it has 3 packets
          ac     | -1 | false | false | in packet 2
          """)
  void aHostMayDifferOnlyAsItsHistoryExplains(
      String letters, long claimed, boolean disturbed, boolean loaded, @Nullable String difference)
      throws IOException {
    log("h1", "abcd", 4, false);
    log("h2", letters, claimed, disturbed);
    if (loaded) {
      Files.createFile(folder.resolve("h2" + DatagramLog.LOADED));
    }

    HostLogs logs = compare();

    if (difference == null) {
      assertThat(logs.differences()).isEmpty();
      assertThat(logs.packets()).isEqualTo(4);
    } else {
      assertThat(logs.differences()).singleElement().asString().contains("h1", "h2", difference);
    }
  }

  @Test
  void hostsThatAllLackTheSamePacketDifferFromTheirSwitches() throws IOException {
    log("h1", "bcd", 4, true);
    log("h2", "bcd", 4, true);

    assertThat(compare().differences()).contains("h1 has 3 packets, but its switch has sent it 4");
  }

  @Test
  void aLogThatEndsEarlyIsNotChecked() throws IOException {
    log("h1", "abcd", 4, false);
    log("h2", "ad", 4, false);
    Files.writeString(folder.resolve("h2" + DatagramLog.CUT), "too fast");

    assertThat(compare().differences()).isEmpty();
    assertThat(compare().unchecked()).containsExactly("the packets of h2: too fast");
  }
}
