package io.quorate.fabric.hosts.driver;

import io.quorate.fabric.Host;
import java.util.function.Consumer;

/**
 * Saves the files of a server, and starts other servers from them. The rules of {@link HostKeeper}
 * hold for all calls. A {@code point} is the offset in the log at which the files were saved, and a
 * {@code file} is one of the switch's {@link HostFiles}.
 */
public interface FilesKeeper {
  /** A new server's {@link HostKeeper.Look#socket}, or else why there is no new server. */
  record Started(long socket, String failure) {}

  /**
   * Flushes an idle server, which may end it, and packs its files. Fails unless that server has
   * this socket.
   */
  void saveFiles(Host host, long socket, long point, String file, Consumer<String> done);

  /** Fails unless the file has the intact files of this point. */
  void checkFiles(long point, String file, Consumer<String> done);

  /**
   * As {@link HostKeeper#restart}, for a server with these files. The point 0 stands for the first
   * files.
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
