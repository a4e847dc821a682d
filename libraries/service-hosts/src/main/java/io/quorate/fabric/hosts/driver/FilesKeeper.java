package io.quorate.fabric.hosts.driver;

import io.quorate.fabric.Host;
import java.util.function.Consumer;

/**
 * Saves the files of a server, and starts other servers from them. The rules of {@link HostKeeper}
 * hold for all calls. A {@code point} is the offset in the log at which the files were saved, and a
 * {@code file} is one of the switch's {@link HostFiles}.
 */
public interface FilesKeeper {
  /** The result of starting a server: the id of its socket, or else why the start has failed. */
  record Started(long socket, String failure) {}

  /**
   * Makes an idle server write its data to disk, and packs the server's files into {@code file}.
   * The server may end as a result. Fails if {@code socket} is no longer the server's socket.
   */
  void saveFiles(Host host, long socket, long point, String file, Consumer<String> done);

  /** Checks that {@code file} is an intact archive of the files saved at this log offset. */
  void checkFiles(long point, String file, Consumer<String> done);

  /**
   * Ends the host's server, and starts a new server with the files saved at log offset {@code
   * point}. The offset 0 stands for the service's initial files.
   */
  void restartFrom(Host host, long point, String file, Consumer<Started> done);

  /**
   * Copies a file of a member on the same machine. For any other member, returns false and makes no
   * callback.
   */
  default boolean copyNearby(String member, String file, String copy, Consumer<String> done) {
    return false;
  }
}
