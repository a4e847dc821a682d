package io.quorate.fabric.hosts;

import io.quorate.fabric.Host;
import java.util.function.Consumer;

/**
 * Looks at the servers of service hosts from outside, as an operator would, and restarts, saves and
 * loads them. Every call returns at once. Its callback runs exactly once, later, on the switch's
 * thread; it gets an empty text for success, and otherwise one line with the reason. A host's
 * restarts, saves and loads run one at a time and in order, also those that an earlier process of
 * the switch has asked for.
 */
public interface HostKeeper {

  /**
   * What the host's kernel says of the service port.
   *
   * @param socket identifies the server: the socket that is bound to the port, and the processes
   *     that hold it; 0 if there is no socket
   * @param hasQueue true if datagrams wait in any socket on the port
   * @param received the UDP datagrams that programs on the host have read, whichever socket they
   *     came to; taken after {@code hasQueue}
   * @param sent the UDP datagrams that they have sent
   * @param probes the ICMP echo replies that the host has got
   * @param isConnected true if some clients have sockets of their own on the port, which the server
   *     may read in any order
   * @param isRemnant true if only some of the former server's processes have ended, so that this
   *     one may have its state
   * @param keptFile a file that the server has read and the one before it had written; else empty
   */
  record Look(
      long socket,
      boolean hasQueue,
      long received,
      long sent,
      long probes,
      boolean isConnected,
      boolean isRemnant,
      String keptFile) {

    /** Of a host without a server. */
    public static final Look NONE = new Look(0, false, 0, 0, 0, false, false, "");
  }

  /** Takes a look that is no older than this call. */
  void look(Host host, Consumer<Look> seen);

  /** False if the user starts the servers. */
  boolean canRestart();

  /** Ends the host's server, if it runs, and starts an empty one, which need not listen yet. */
  void restart(Host host, Consumer<String> done);

  /** True if the user has named commands for {@link #save} and {@link #load}. */
  boolean canSave();

  /** Writes the state of an idle server to one of the switch's {@link HostFiles}, replacing it. */
  void save(Host host, String file, Consumer<String> done);

  /** Gives an empty server the state in that file, which may come from another host. */
  void load(Host host, String file, Consumer<String> done);
}
