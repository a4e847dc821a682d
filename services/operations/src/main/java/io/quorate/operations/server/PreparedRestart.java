package io.quorate.operations.server;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The command and environment that the servers had when {@code live stop} saved their files for a
 * restart. If that restart is cancelled, the replay of the old log needs the old command and
 * environment. Kept until a new server has caught up.
 */
public record PreparedRestart(String command, FirstEnvironment.Offer environment) {
  /**
   * Saves the servers' command and environment when a fabric stops, so that the planned restart
   * from the servers' files can be cancelled later. Keeps the record of an earlier stop, if any.
   */
  public static void mark(Path runDirectory, String command) throws IOException {
    if (!Files.exists(DataFolder.restartMark(runDirectory))) {
      PreparedRestart former =
          new PreparedRestart(command, new FirstEnvironment(runDirectory).offer(command, false));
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
      throw new OperationFailure(
          "the former log needs the former server; first stop the fabric, and start it with --server '"
              + former.command
              + "'");
    }
    new FirstEnvironment(runDirectory).adopt(former.environment);
    Files.delete(mark);
  }
}
