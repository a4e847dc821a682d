package io.quorate.ovs.server;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.ovs.topology.DataFolder;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The servers' command and environment, which {@code live stop} keeps until a new server has caught
 * up. The next start may change both, and a replay after a cancelled restart needs the old values.
 */
public record PreparedRestart(String command, FirstEnvironment.Offer environment) {
  /** Records the servers' command and environment, unless an earlier stop's record still exists. */
  public static void mark(Path runDirectory, String command) throws IOException {
    if (!Files.exists(DataFolder.restartMark(runDirectory))) {
      PreparedRestart former =
          new PreparedRestart(command, new FirstEnvironment(runDirectory).offer(command));
      AtomicFile.replaceDurably(DataFolder.restartMark(runDirectory), JsonText.write(former));
    }
  }

  /**
   * Restores the servers' former environment; call before a restart is cancelled. Throws if the
   * server command has changed.
   */
  public static void undo(Path runDirectory, String command) throws IOException {
    Path mark = DataFolder.restartMark(runDirectory);
    if (!Files.exists(mark)) {
      return;
    }
    PreparedRestart former = JsonRecords.of(PreparedRestart.class, JsonText.read(mark));
    if (!former.command.equals(command)) {
      throw new TopologyException(
          "the former log needs the former server; first stop the fabric, and start it with --server '"
              + former.command
              + "'");
    }
    new FirstEnvironment(runDirectory).adopt(former.environment);
    Files.delete(mark);
  }
}
