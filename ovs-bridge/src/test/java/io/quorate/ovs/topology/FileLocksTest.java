package io.quorate.ovs.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Live
final class FileLocksTest {

  @Test
  void aSecondAttemptOfTheHolderLeavesTheKernelsLock(@TempDir Path directory) throws IOException {
    String name = FileLocks.nameOfRun(directory);

    try (FileLocks.Held held = FileLocks.attempt(name).orElseThrow()) {
      assertThat(FileLocks.attempt(name)).isEmpty();
      assertThat(Files.readString(Path.of("/proc/locks"))).contains(":" + held.key() + " ");
    }

    try (FileLocks.Held again = FileLocks.attempt(name).orElseThrow()) {
      again.remove();
    }
  }
}
