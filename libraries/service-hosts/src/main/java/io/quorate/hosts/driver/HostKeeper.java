package io.quorate.hosts.driver;

import io.quorate.fabric.Host;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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
   * @param bufferBytes the size of the socket's receive buffer
   */
  record Look(
      long socket,
      boolean hasQueue,
      long received,
      long sent,
      long probes,
      boolean isConnected,
      boolean isRemnant,
      String keptFile,
      int bufferBytes) {

    /** Linux's {@code rmem_default}, which stands for a size that the kernel does not tell. */
    public static final int DEFAULT_BUFFER_BYTES = 212_992;

    /** Of a host without a server. */
    public static final Look NONE =
        new Look(0, false, 0, 0, 0, false, false, "", DEFAULT_BUFFER_BYTES);
  }

  /** Takes a look that is no older than this call. */
  void look(Host host, Consumer<Look> seen);

  /**
   * The quick check, which answers at once and takes microseconds. True if the server that a look
   * has named by this {@link Look#socket} has not been replaced. False if it has been, or if only a
   * look can tell.
   */
  default boolean stillRuns(Host host, long socket) {
    return false;
  }

  /**
   * True if the latest look has found this server, and only one process that holds its socket. The
   * socket then ends with the server. It answers from memory.
   */
  default boolean isOneProcess(Host host, long socket) {
    return false;
  }

  /** False if the user starts the servers. */
  boolean canRestart();

  /** Ends the host's server, if it runs, and starts an empty one, which need not listen yet. */
  void restart(Host host, Consumer<String> done);

  /** True if {@link #save} and {@link #load} work, by the user's commands or by images. */
  boolean canSave();

  /** True if a saved state is an image: an exact copy of a server, with its open connections. */
  default boolean hasImages() {
    return false;
  }

  /**
   * Takes the state of an idle server for one of the switch's {@link HostFiles}, replacing that
   * file. The server gets no request until the callback, so slow work belongs in {@link
   * #finishSave}.
   */
  void save(Host host, String file, Consumer<String> done);

  /**
   * Completes the file of the host's last save while its server goes on, and checks that the file
   * can be loaded. A save may be given up without this call. The host's next save waits for this
   * call's end, but restarts and loads need not.
   */
  default void finishSave(Host host, String file, Consumer<String> done) {
    done.accept("");
  }

  /** Checks that an image, which has come from another member, is intact. */
  default void checkImage(String file, Consumer<String> done) {
    done.accept("");
  }

  /**
   * Gives an empty server the state in that file, which may come from another host. Fails if an
   * image is damaged.
   */
  void load(Host host, String file, Consumer<String> done);

  /**
   * Returns the object that saves a server's files and starts other servers from those files.
   * Returns null if that is not supported.
   */
  default @Nullable FilesKeeper filesKeeper() {
    return null;
  }

  /**
   * Reports that a host's new server has received every request that the host's earlier servers
   * received. Until this call has succeeded, the files of the last up-to-date server count as the
   * host's best files. So in deterministic mode the new server does not vote before that.
   *
   * @param isProved false if the operator has turned off the check of the replayed replies. The
   *     former files may then hold data that the new server lacks
   */
  default void caughtUp(Host host, long socket, boolean isProved, Consumer<String> done) {
    done.accept("");
  }

  /** The file to which the host's server prints; empty if it is not known. */
  default String outputOf(Host host) {
    return "";
  }

  /**
   * About how long it takes to save an image of this size, to copy it to another member, and to
   * load it.
   */
  default long imageTripNs(long bytes) {
    return 3_000_000_000L + 60 * bytes;
  }

  /**
   * The bytes of delivered values that a replica keeps if the packet log is on a disk. A whole
   * window would take hundreds of megabytes in the Paxos log, which no restart frees.
   */
  default OptionalLong keptValueBytes() {
    return OptionalLong.empty();
  }

  /**
   * A short packet log in memory may grow to this size, while no saved state replaces its start.
   */
  default long memoryLogBytes() {
    return HostSetup.LOG_BYTES_DEFAULT;
  }

  /** The log between two images of a small server. So much is replayed in a few seconds. */
  default long imageIntervalBytes() {
    return 16 << 20;
  }
}
