package io.quorate.base.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that cannot be read as a whole is told as such. */
class TextFileTest {

  @TempDir private Path folder;

  @Test
  void aMissingFile() {
    Path missing = folder.resolve("none.yaml");

    assertThatThrownBy(() -> TextFile.read(missing))
        .isInstanceOf(BadFile.class)
        .hasMessage(missing + ": no such file; check the path");
  }

  @Test
  void aDirectory() {
    assertThatThrownBy(() -> TextFile.read(folder))
        .isInstanceOf(BadFile.class)
        .hasMessage(folder + ": is a directory; name a YAML file");
  }

  @Tag("slow")
  @Test
  void aDevice() {
    assumeThat(Path.of("/dev/zero")).exists();

    assertThatThrownBy(() -> TextFile.read(Path.of("/dev/zero")))
        .isInstanceOf(BadFile.class)
        .hasMessage("/dev/zero: is not a regular file; name a YAML file");
  }

  @Tag("real")
  @Test
  void aFileThatMayNotBeRead() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret.yaml"), "x");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("---------"));
    assumeFalse(Files.isReadable(secret), "root may read anything");

    assertThatThrownBy(() -> TextFile.read(secret))
        .isInstanceOf(BadFile.class)
        .hasMessage(secret + ": cannot be read: permission denied; name a readable file");
  }

  @Test
  void aHugeFile() throws IOException {
    Path huge = Files.write(folder.resolve("huge.yaml"), new byte[TextFile.BYTES_MAX + 1]);

    assertThatThrownBy(() -> TextFile.read(huge))
        .isInstanceOf(BadFile.class)
        .hasMessage(huge + ": is larger than 1 MiB; check that it is the right file");
  }

  @Test
  void aFileWithoutAName() {
    assertThatThrownBy(() -> TextFile.read(Path.of("")))
        .isInstanceOf(BadFile.class)
        .hasMessage("\"\": the name of the file is empty; name a YAML file");
  }

  @Test
  void linksThatLeadNowhere() throws IOException {
    Path circle = folder.resolve("circle.yaml");
    Files.createSymbolicLink(circle, circle);
    Path dangling = Files.createSymbolicLink(folder.resolve("old.yaml"), Path.of("gone.yaml"));

    assertThatThrownBy(() -> TextFile.read(circle))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("its symbolic links form a loop");
    assertThatThrownBy(() -> TextFile.read(dangling))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("a symbolic link to gone.yaml, which does not exist");
  }

  @Test
  void whatIsSmallOnlyAsLongAsItIsPacked() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write("a".repeat(TextFile.BYTES_MAX + 1).getBytes(StandardCharsets.UTF_8));
    }
    assertThatThrownBy(() -> TextFile.of("x.yaml.gz", packed.toByteArray()))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("is larger than 1 MiB");
  }

  @Test
  void aByteOrderMarkIsNotText() {
    byte[] marked = "\uFEFFfabric: a\n".getBytes(StandardCharsets.UTF_8);

    assertThat(TextFile.of("x.yaml", marked).text()).isEqualTo("fabric: a\n");
  }
}
