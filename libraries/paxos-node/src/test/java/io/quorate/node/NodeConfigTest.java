package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.trunk.config.ConfigException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's file gives its settings, or one line that names the mistake. */
final class NodeConfigTest {

  private static final String BASE = "id: 2\nlisten: 127.0.0.1:0\ndata: state\n";

  private final Path file;

  NodeConfigTest(@TempDir Path folder) {
    this.file = folder.resolve("a.yaml");
  }

  private NodeConfig read(String text) throws IOException {
    return NodeConfig.read(Files.writeString(file, text));
  }

  private static List<Object> settings(NodeConfig config) {
    return List.of(
        config.founders(),
        config.autoCreate(),
        config.requestTimeout().toMillis(),
        config.changeTimeout().toMillis(),
        config.electionTimeout().toMillis(),
        config.queueRequests(),
        config.queueBytes(),
        config.snapshotAfterBytes(),
        config.snapshotBytesPerSecond(),
        config.compareInterval().toMillis(),
        config.format());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void everySettingIsReadHoweverTheFileWasSaved(String charset) throws IOException {
    String text =
        BASE
            + """
            founders: [3, 2]
            auto-create: No
            request-timeout: 2s
            change-timeout: 3s
            election-timeout: 400ms

            queue-requests: 5
            queue-bytes: 1KiB
            snapshot-after: 2KiB
            snapshot-rate: 4 KiB
            compare-interval: 0s
            format: 1
            """;
    Files.writeString(file, "\uFEFF" + text.replace("\n", "\r\n"), Charset.forName(charset));
    NodeConfig config = NodeConfig.read(file);

    assertThat(config.data()).isEqualTo(file.resolveSibling("state"));
    assertThat(settings(config))
        .containsExactly(List.of(2, 3), false, 2000L, 3000L, 400L, 5, 1024L, 2048L, 4096L, 0L, 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1MB", "1000000", "1 MB/s", "8Mbit/s"})
  void unitsAreThoseOfAFabricsFile(String rate) throws IOException {
    NodeConfig config = read(BASE + "request-timeout: 5 seconds\nsnapshot-rate: " + rate);

    assertThat(config.requestTimeout()).hasSeconds(5);
    assertThat(config.snapshotBytesPerSecond()).isEqualTo(1_000_000);
  }

  @Test
  void theManualStatesTheDefaults() throws IOException {
    Path keys = Path.of(System.getProperty("quorate.root", ".."), "docs/reference/keys.md");
    String table = Files.readString(keys).split("\n## A node\n", 2)[1].split("\n## ", 2)[0];
    List<String> defaults =
        Pattern.compile("(?m)^\\| `([a-z-]+)` \\|.* Default: `?(?!none)(\\w+)`?\\. \\|")
            .matcher(table)
            .results()
            .map(row -> row.group(1) + ": " + row.group(2))
            .toList();

    assertThat(defaults).hasSize(10);
    assertThat(settings(read(BASE + String.join("\n", defaults)))).isEqualTo(settings(read(BASE)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "request-timeuot: 1s | request-timeout",
        "election-timeout: 1ms | 50 ms",
        "founders: [] | 1 to 15",
        "founders: [2, 2] | twice",
        "peers: [{id: 70000}] | 65535",
        "queue-bytes: lots | lots",
        "limits: {message: 1MiB} | 3 MiB",
        "format: 5 | 1 to 4"
      })
  void aMistakeHasItsLine(String line, String hint) {
    assertThatThrownBy(() -> read(BASE + line))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("a.yaml:4:", hint)
        .hasMessageNotContaining("\n");
  }
}
