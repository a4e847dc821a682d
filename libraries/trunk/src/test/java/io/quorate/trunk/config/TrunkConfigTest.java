package io.quorate.trunk.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The configuration file. */
final class TrunkConfigTest {

  private static final String FILE =
      """
      id: 1  # a comment
      listen: 127.0.0.1:7400
      defaults: {compress: YES}
      peers:
        - {id: 1, address: a.example:7400}
        - id: 2
          address: "[::1]:7401"
          batch: NO
          autobind: on
        - {id: 3, compress: false, sequence: no, checksum: no}
      limits:
        message: 1.5 MiB
        queue: 8mb
        low-water: 100
        high-water: 1KiB
        peers: 5
        endpoints: 6
        dead-after: 500ms
      """;

  private static TrunkConfig parse(String text) {
    return TrunkConfig.from(ConfigValue.parse("a.yaml", text).allowKeys(TrunkConfig.KEYS));
  }

  @Test
  void everyKeyIsRead() {
    TrunkConfig config = parse(FILE);

    assertThat(config.listen()).isEqualTo(new Address("127.0.0.1", 7400));
    assertThat(config.peers())
        .containsExactly(
            new PeerConfig(
                2, new Address("::1", 7401), new PeerOptions(true, false, true, true, true)),
            new PeerConfig(3, null, new PeerOptions(false, true, false, false, false)));
    assertThat(config.limits())
        .isEqualTo(new TrunkLimits(1_572_864, 8_000_000, 100, 1024, 5, 6, Duration.ofMillis(500)));
  }

  @Test
  void urlsAccentsThousandsAndASingleItemAreReadAsTheyAreMeant() {
    TrunkConfig config =
        parse(
            """
            id: 100,000
            listen: http://127.0.0.1:7400/
            cluster: zu\u0308rich
            peers: {id: 2, address: "tcp://b\u00fccher.example:7401"}
            """);

    assertThat(config)
        .isEqualTo(
            TrunkConfig.of(100_000, new Address("127.0.0.1", 7400))
                .withCluster("z\u00fcrich")
                .withPeer(PeerConfig.of(2, new Address("xn--bcher-kva.example", 7401))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          batch: NO    | bacth: NO    | 8:5: unknown key "bacth"; did you mean "batch"?
          batch: NO    | batch: NO;   | 8:12: "NO;" is neither yes nor no
          batch: NO    | autobind: no | 9:5: key "autobind" appears twice, first on line 8
          YES}         | YES;         | 4:6: not YAML
          id: 3        | id: 2        | 10:10: peer 2 is listed twice
          id: 3        | id: -3       | 10:10: expected a whole number
          id: 3        | batch: no    | 10:5: the key "id" is missing
          :7401        | :74010       | 7:14: port 74010
          example:7400 | example      | 5:22: expected host:port
          a.example    | https://a    | 5:22: 'https://a:7400' asks for TLS, which is not set up
          a.example    | http://a/b   | 5:22: expected host:port
          peers: 5     | peers: 5,00  | 16:10: expected a whole number
          peers: 5     | peers: 1.000 | 16:10: expected a whole number
          127.0.0.1    | 0.0.0.0      | 2:9: refusing to listen on 0.0.0.0:7400 without TLS
          1.5 MiB      | 1GiB         | 12:12: expected a size from 1B to 256MiB
          water: 100   | water: 2KiB  | 14:14: expected a size from 0B to 1023B
          peers: 5     | peers: 1     | 5:3: there are 2 peers, but limits.peers is 1
          500ms        | 500          | 18:15: "500" has no unit
          500ms        | 5ms          | 18:15: dead-after must be between
          """)
  void aMistakeHasItsLine(String right, String wrong, String message) {
    assertThatThrownBy(() -> parse(FILE.replace(right, wrong)))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("a.yaml:" + message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void encodingsAndLineEndsDoNotMatter(String charset, @TempDir Path directory) throws IOException {
    for (String text : List.of("\ufeff" + FILE, "\ufeff" + FILE.replace("\n", " \r\n\r\n"))) {
      assertThat(
              TrunkConfig.read(
                  Files.writeString(directory.resolve("a.yaml"), text, Charset.forName(charset))))
          .isEqualTo(parse(FILE));
    }
  }

  @Test
  void hugeDeepAndEmptyFilesAreRefused(@TempDir Path directory) throws IOException {
    Path huge = Files.write(directory.resolve("a.yaml"), new byte[2 << 20]);

    assertThatThrownBy(() -> TrunkConfig.read(huge)).hasMessageContaining("larger than 1 MiB");
    assertThatThrownBy(() -> parse("[".repeat(100_000))).hasMessageContaining("nested deeper");
    assertThatThrownBy(() -> parse("# nothing")).hasMessageContaining("is empty");
  }

  @Tag("slow")
  @Test
  void anyTypoGivesAConfigurationOrOneLineWithItsPlace() {
    Random random = new Random(1);
    String characters = "{}[]:,-&*!|>'\"\\%#?\t\n\0\033 9x";
    for (int i = 0; i < 1_000; i++) {
      StringBuilder text = new StringBuilder(FILE);
      // The listening address stays as it is, because a name there would be looked up.
      text.setCharAt(
          random.nextInt(FILE.indexOf("faults"), FILE.length()),
          characters.charAt(random.nextInt(characters.length())));
      try {
        assertThat(parse(text.toString()).id()).isEqualTo(1);
      } catch (ConfigException e) {
        assertThat(e.getMessage()).as("%s", text).matches("a.yaml:\\d+:\\P{C}+");
      }
    }
  }
}
