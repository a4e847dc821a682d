package io.quorate.ovs.switchprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class DiskHostFilesTest {

  @TempDir Path folder;

  @Test
  void theNextProcessFindsWhatWasAppendedTruncatedAndRenamed() {
    try (DiskHostFiles files = new DiskHostFiles(folder)) {
      assertThat(files.append("a", new byte[] {1, 2, 3})).isTrue();
      files.truncate("a", 2);
      files.append("b", new byte[] {9});
      files.rename("a", "b");
      files.append("b", new byte[] {4});
      files.append("c", new byte[] {5});
      files.delete("c");
      assertThat(files.read("c", 0, 10)).isEmpty();
    }
    try (DiskHostFiles files = new DiskHostFiles(folder)) {
      assertThat(files.names()).containsExactly("b");
      assertThat(files.size("b")).isEqualTo(3);
      assertThat(files.read("b", 1, 10)).containsExactly(2, 4);
      assertThat(files.read("b", 7, 10)).isEmpty();
    }
  }

  @Test
  void aReleasedFileMayBeReplacedByAnotherProcess() throws IOException {
    try (DiskHostFiles files = new DiskHostFiles(folder)) {
      files.append("state", new byte[] {1});

      Files.write(files.release("state"), new byte[] {7, 8});

      assertThat(files.read("state", 0, 10)).containsExactly(7, 8);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFullDiskRefusesAnAppend() throws IOException {
    Files.createSymbolicLink(folder.resolve("log"), Path.of("/dev/full"));
    try (DiskHostFiles files = new DiskHostFiles(folder)) {
      assertThat(files.append("log", new byte[10])).isFalse();
      assertThat(files.size("log")).isZero();
    }
  }
}
