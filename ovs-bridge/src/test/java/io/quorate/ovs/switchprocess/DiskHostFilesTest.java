package io.quorate.ovs.switchprocess;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.fixture.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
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

  @Test
  @EnabledOnOs(OS.LINUX)
  void aLongLogNeedsFewDescriptors() throws IOException {
    try (DiskHostFiles files = new DiskHostFiles(folder)) {
      for (int i = 0; i < 400; i++) {
        files.append("log" + i % 200, new byte[] {(byte) (i / 200)});
      }

      assertThat(files.read("log0", 0, 10)).containsExactly(0, 1);
      assertThat(descriptors()).isEqualTo(DiskHostFiles.OPEN_MAX);
    }
    assertThat(descriptors()).isZero();
  }

  @Test
  @Tag("real")
  @EnabledOnOs(OS.LINUX)
  void aLargeFileLosesItsNameAtOnceAndItsBlocksLater() {
    try (DiskHostFiles files = new DiskHostFiles(folder)) {
      files.append("image", new byte[2 << 20]);
      files.delete("image");

      assertThat(files.names()).isEmpty();
      Patience.until("the file stays open", () -> UncheckedIo.get(this::descriptors) == 0);
    }
  }

  @Test
  @Tag("real")
  void aSyncAnswersOnTheLoopUnlessTheFilesAreClosed() throws InterruptedException {
    BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
    List<String> answers = new ArrayList<>();
    try (DiskHostFiles files = new DiskHostFiles(folder, false, loop::add, answers::add)) {
      files.append("draft", new byte[] {1});
      files.sync(() -> answers.add("first"));
      files.rename("draft", "image");
      loop.take().run();
      files.sync(() -> answers.add("second"));
    }
    loop.take().run();

    assertThat(answers).containsExactly("first");
  }

  private int descriptors() throws IOException {
    int count = 0;
    for (Path each : FileTrees.list(Path.of("/proc/self/fd"))) {
      try {
        count += Files.readSymbolicLink(each).startsWith(folder.toRealPath()) ? 1 : 0;
      } catch (NoSuchFileException closed) {
        // The listing had a descriptor of its own.
      }
    }
    return count;
  }
}
