package io.quorate.trunk.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a value means, above all where a fabric's file would be refused or read differently. */
final class ConfigValueTest {

  private static ConfigValue value(String yaml) {
    return ConfigValue.parse("a.yaml", "key: " + yaml).get("key");
  }

  @ParameterizedTest
  @CsvSource({
    "5 seconds, PT5S",
    "1h30m, PT90M",
    "250\u00b5s, PT0.00025S",
    "1m, PT1M",
    "1M, PT1M",
    "500MS, PT0.5S",
    "0.0015us, PT0.000000001S"
  })
  void times(String text, Duration expected) {
    assertThat(value(text).duration()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "512, 512",
    "1MB, 1000000",
    "1Mb, 1000000",
    "1mib, 1048576",
    "2 megabytes, 2000000",
    "1.1KiB, 1126"
  })
  void sizes(String text, long expected) {
    assertThat(value(text).bytes(0, Long.MAX_VALUE)).isEqualTo(expected);
  }

  @Test
  void ambiguousAndHugeQuantitiesAreRefused() {
    assertThatThrownBy(() -> value("64M").bytes(0, Long.MAX_VALUE))
        .hasMessageStartingWith("a.yaml:1:6: \"64M\" can be 64000000 or 67108864 bytes");
    assertThatThrownBy(() -> value("1e30").bytes(0, Long.MAX_VALUE))
        .hasMessageContaining("too large");
    assertThatThrownBy(() -> value("9999999h").duration()).hasMessageContaining("too large");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/srv/a\u2013b", "/srv/\u2018a\u2019", "/srv/\uff21\u3001\ufb01\u00ad"})
  void noCharacterOfAValueIsReplaced(String path) {
    assertThat(value(path).text()).isEqualTo(path);
    assertThat(ConfigValue.parse("a.yaml", "a:\n  b: " + path).get("a").get("b").text())
        .isEqualTo(path);
  }

  @Test
  void tagsAreIgnoredAndAliasesFollowed() {
    ConfigValue list = value("!!seq [&one !!int 1, *one, !mine 2]");

    assertThat(list.list()).map(each -> each.integer(0, 9)).containsExactly(1, 1, 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\"\""})
  void nothingIsAnEmptyListOrMappingButNoText(String nothing) {
    assertThat(value(nothing).list()).isEmpty();
    assertThat(value(nothing).map()).isEmpty();
    assertThatThrownBy(value(nothing)::text).isInstanceOf(ConfigException.class);
  }

  @Test
  void listsMayBeLong() {
    assertThat(value("[" + "1,".repeat(Entry.SIZE_MAX) + "1]").list()).hasSize(Entry.SIZE_MAX + 1);
  }

  @Test
  void invalidBytesAreRefusedWithTheirLine(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("a.yaml"), "key: tea\nother: caf\u00e9\n", StandardCharsets.ISO_8859_1);

    assertThatThrownBy(() -> ConfigValue.read(file)).hasMessageContaining(":2:1: is not UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"~/q", "~ann/q", "$HOME/q", "data/${ID}", "%APPDATA%/q"})
  void aPathForAShellIsRefusedUnlessItExistsAsWritten(String path, @TempDir Path folder)
      throws IOException {
    ConfigValue value =
        ConfigValue.parse(folder.resolve("a.yaml").toString(), "data: '" + path + "'").get("data");

    assertThatThrownBy(value::path).hasMessageContaining("are not expanded");
    Path existing = Files.createDirectories(folder.resolve(path));
    assertThat(value.path()).isEqualTo(existing);
  }

  @Tag("real")
  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void aFileMayBeAPipe(@TempDir Path folder) throws IOException, InterruptedException {
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Process writer =
        new ProcessBuilder("sh", "-c", "echo 'key: 1' >\"$0\"", pipe.toString()).start();
    try {
      assertThat(ConfigValue.read(pipe).get("key").text()).isEqualTo("1");
    } finally {
      writer.destroy();
    }
  }
}
