package io.quorate.operations.agent;

import io.quorate.base.disk.FileTrees;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Bounds the logs of a lasting fabric's own processes, which keep them open for appending. */
final class ProcessLogs {
  static final long BYTES_MAX = 8 << 20;

  private ProcessLogs() {}

  /**
   * Moves the text of each long log to NAME.log.1. The servers' process bounds the servers' output.
   */
  static void trim(Path runDirectory) throws IOException {
    for (Path log : FileTrees.list(RunFile.LOGS.in(runDirectory))) {
      String name = log.getFileName().toString();
      if (name.endsWith(".log")
          && !name.startsWith("server-")
          && log.toFile().length() > BYTES_MAX) {
        try {
          Files.copy(log, log.resolveSibling(name + ".1"), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException noRoom) {
          // The bound matters more than the old lines.
        }
        Files.write(log, new byte[0]);
      }
    }
  }
}
