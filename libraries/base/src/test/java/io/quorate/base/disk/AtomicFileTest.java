package io.quorate.base.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AtomicFileTest {

  @TempDir private Path folder;

  @Test
  void aFailedWriteLeavesTheOldContentAndNothingElse() throws IOException {
    Path file = Files.writeString(folder.resolve("a"), "old");
    AtomicFile.Content failing =
        out -> {
          out.write("new");
          throw new IOException("disk full");
        };

    assertThatThrownBy(() -> AtomicFile.write(file, failing)).hasMessageContaining("disk full");
    assertThat(file).hasContent("old");
    assertThat(folder.toFile().list()).containsExactly("a");
  }

  @Test
  void resultsAreClosedToOtherUsers() throws IOException {
    AtomicFile.write(folder.resolve("page"), out -> out.write("secret"));
    StagedDirectory.beside(folder.resolve("run")).moveTo(folder.resolve("run"));

    assertThat(Files.getPosixFilePermissions(folder.resolve("page")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(Files.getPosixFilePermissions(folder.resolve("run")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void aUsersLinkStaysALink() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("target"));

    AtomicFile.writeDurably(link, "text");

    assertThat(link).isSymbolicLink();
    assertThat(folder.resolve("target")).hasContent("text");
  }

  @Test
  void replacingStateRemovesWhatACrashLeft() throws IOException {
    Files.writeString(folder.resolve("state" + AtomicFile.NEXT), "half of something longer");

    AtomicFile.replaceDurably(folder.resolve("state"), "whole");

    assertThat(folder.resolve("state")).hasContent("whole");
    assertThat(folder.toFile().list()).containsExactly("state");
  }
}
