package io.quorate.fabric.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.base.file.BadFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GroupKeyTest {

  private static final String KEY = "000102030405060708090a0b0c0d0eff";
  private static final byte[] FRAME = {1, 2, 3};

  @TempDir private Path temp = Path.of("");

  private GroupKey read(String text, Charset charset) throws IOException {
    Path file = Files.write(temp.resolve("key"), text.getBytes(charset));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    return GroupKey.read(file);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        KEY + "\n",
        KEY + "\r\n",
        KEY + "  \n\n",
        "\ufeff" + KEY,
        "000102030405060708090A0B0C0D0EFF",
        " 00 01 02 03 04 05 06 07 08 09 0a 0b 0c 0d 0e ff\n",
        "00:01:02:03:04:05:06:07:08:09:0a:0b:0c:0d:0e:ff",
      })
  void itIsTheSameHoweverItWasSaved(String text) throws IOException {
    long code = read(KEY, StandardCharsets.US_ASCII).code(FRAME);

    assertThat(read(text, StandardCharsets.UTF_8).code(FRAME)).isEqualTo(code);
    assertThat(read("\ufeff" + KEY + "\r\n", StandardCharsets.UTF_16LE).code(FRAME))
        .isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "secret-word", KEY + "00", "0x" + KEY, "# mine\n" + KEY})
  void whatIsNoneIsToldWithoutAWordOfIt(String text) {
    assertThatExceptionOfType(BadFile.class)
        .isThrownBy(() -> read(text, StandardCharsets.UTF_8))
        .withMessageContaining("a group key must be exactly 32 hexadecimal digits")
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("secret", KEY, "mine"));
  }

  @Test
  void aFileThatIsFarTooLongIsNoKey() {
    assertThatExceptionOfType(BadFile.class)
        .isThrownBy(() -> read(" ".repeat(1_000) + KEY, StandardCharsets.UTF_8));
  }
}
