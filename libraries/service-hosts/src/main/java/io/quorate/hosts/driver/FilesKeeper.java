package io.quorate.hosts.driver;

import io.quorate.fabric.Host;
import java.util.function.Consumer;

/**
 * Archives the data files of a server, and starts other servers from the archive. Calls follow the
 * same rules as those of {@link HostKeeper}. In all methods, {@code point} is the log offset at
 * which the archive was made, and {@code file} names the archive among the switch's files.
 */
public interface FilesKeeper {
  /** In place of a socket: the files that the operator has chosen, whose server has ended. */
  long CHOSEN_FILES = -1;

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
   * Copies a file directly from the disk of another Paxos member that runs on this machine. If that
   * member runs elsewhere, returns false and never calls {@code done}.
   */
  default boolean copyNearby(String member, String file, String copy, Consumer<String> done) {
    return false;
  }
}
