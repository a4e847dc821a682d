package io.quorate.ovs.server;

import io.quorate.ovs.port.UdpLookup;
import io.quorate.ovs.topology.RunningProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells within microseconds that the server of the latest look has not been replaced: the port has
 * the same socket, and all processes that held the socket still run. Where the kernel does not name
 * the socket, the processes alone decide. One thread may call {@link #looked}, and another the
 * rest.
 */
final class QuickCheck implements AutoCloseable {

  /**
   * What a look has seen.
   *
   * @param socket identifies the server, as in the look
   * @param inodes of the sockets that listen
   * @param holders the processes that hold those sockets; none while the server is new
   */
  record Seen(long socket, List<Long> inodes, List<RunningProcess> holders) {}

  private final @Nullable UdpLookup lookup;
  private final ByteBuffer digit = ByteBuffer.allocateDirect(1);
  private volatile Seen seen = new Seen(0, List.of(), List.of());

  /**
   * The file proc_pid_statm(5) of each watched process. An open file outlasts the reuse of an id.
   */
  private final List<FileChannel> sizes = new ArrayList<>();

  private List<RunningProcess> watched = List.of();

  /**
   * The server whose socket the lookup has not found. Without the kernel's module, each try is
   * slow.
   */
  private long unnamedSocket;

  /** {@code lookup} is null if the host's namespace cannot be entered. */
  QuickCheck(@Nullable UdpLookup lookup) {
    this.lookup = lookup;
  }

  void looked(Seen latest) {
    seen = latest;
  }

  boolean isOneProcess(long socket) {
    Seen latest = seen;
    return socket == latest.socket() && latest.holders().size() == 1;
  }

  /** False if the server has been replaced, or if only a look can tell. */
  boolean stillRuns(long socket) {
    Seen latest = seen;
    if (socket != latest.socket()) {
      return false;
    }
    long inode = lookup == null || socket == unnamedSocket ? 0 : lookup.inode();
    unnamedSocket = inode == 0 ? socket : 0;
    boolean isKnown = inode == 0 ? !latest.holders().isEmpty() : latest.inodes().contains(inode);
    return isKnown && allRun(latest.holders());
  }

  private boolean allRun(List<RunningProcess> holders) {
    try {
      if (!holders.equals(watched) && !watch(holders)) {
        return false;
      }
      for (FileChannel size : sizes) {
        // A process that ends gives up its memory before its sockets.
        if (size.read(digit.clear(), 0) < 1 || digit.get(0) == '0') {
          return false;
        }
      }
      return true;
    } catch (IOException ended) {
      unwatch();
      return false;
    }
  }

  /** Opens the files of these processes; false if one of the processes has ended. */
  private boolean watch(List<RunningProcess> holders) throws IOException {
    unwatch();
    for (RunningProcess each : holders) {
      sizes.add(FileChannel.open(Path.of("/proc/" + each.pid() + "/statm")));
      if (!each.isAlive()) {
        unwatch();
        return false;
      }
    }
    watched = holders;
    return true;
  }

  private void unwatch() {
    PortSockets.closeAll(sizes);
    sizes.clear();
    watched = List.of();
  }

  @Override
  public void close() {
    unwatch();
    if (lookup != null) {
      lookup.close();
    }
  }
}
