package io.quorate.ovs.server;

import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Looks for {@link KeptFiles} among servers that run one after the other outside a fabric, and so
 * finds those for which a fabric would keep a host out. Not thread-safe.
 */
public final class KeptFileSearch {

  private final KeptFiles files = new KeptFiles();

  /**
   * Call when a server has begun to listen, and before it is ended. Returns a file that it has read
   * and the server before it has written, or an empty text.
   */
  public String look(Stream<ProcessHandle> server, Path output) {
    server.forEach(each -> files.watch(OpenFiles.of(each.pid()), output));
    var _ = files.found(true); // A file counts when two searches in a row have found it.
    return files.found(true);
  }

  /** Call between the end of a server and the start of the next. */
  public void between() {
    files.ended();
    files.nothingRuns();
  }
}
