package io.quorate.operations.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessLogsTest {
  @TempDir Path directory;

  @Test
  void aLongLogIsSetAsideWhileItsProcessWritesOn() throws IOException {
    Path log = Files.createDirectory(RunFile.LOGS.in(directory)).resolve("switch-S1.log");
    try (OutputStream out =
        Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      out.write(new byte[(int) ProcessLogs.BYTES_MAX + 1]);
      ProcessLogs.trim(directory);
      out.write('x');
      ProcessLogs.trim(directory);
    }

    assertThat(log).hasContent("x");
    assertThat(log.resolveSibling("switch-S1.log.1")).hasSize(ProcessLogs.BYTES_MAX + 1);
  }
}
