package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.client.ClientStream;
import io.quorate.fabric.client.WatchedStream;
import io.quorate.hosts.stream.ClientSocket;
import io.quorate.hosts.stream.StreamEdge;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Objects;

/**
 * A client's TCP connection to its edge. In a live fabric two kernels keep it, so it is no TCP
 * stack here: two {@link Pipe}s, and a socket at each end.
 */
public final class SimulatedConnection implements WatchedStream {
  /** The edge's kernel gives up a silent client after so long; a real one takes longer. */
  private static final long VANISHED_NS = 300_000_000;

  /** Sees what enters the fabric, and what leaves it. */
  public interface Watcher {
    void clientWrote(byte[] bytes);

    void clientEnded();

    void edgeWrote(byte[] bytes);

    void edgeEnded();

    /** The edge has reset a connection whose client it did not know to be gone. */
    void edgeReset();

    /** True if the server's socket has taken all that the client has written, or is full. */
    boolean isInputTaken();

    /** True if the edge has written all that the server has sent so far. */
    boolean isOutputWritten();
  }

  private final Simulator simulator;
  private final HostNode host;
  private final int port;
  private final SimulatedInstance instance;
  private final Handler handler;
  private final Watcher watcher;
  private final Pipe up;
  private final Pipe down;
  private final Socket socket;

  /** The client's handler is told nothing more. */
  private boolean isClosed;

  private boolean hasEnded;

  /**
   * Begins to connect.
   *
   * @param bufferBytes how much the edge may write that the client has not read
   */
  public SimulatedConnection(
      SimulatedFabric fabric,
      SeededRandom random,
      int serviceIndex,
      HostNode host,
      int port,
      int bufferBytes,
      Handler handler,
      Watcher watcher) {
    SwitchNode edge = Objects.requireNonNull(fabric.switches().get(host.host().attachedTo()));
    Cable cable =
        fabric.cables().stream()
            .filter(each -> joins(each.forth(), host, edge) || joins(each.back(), host, edge))
            .findFirst()
            .orElseThrow();
    this.simulator = host.simulator();
    this.host = host;
    this.port = port;
    this.instance = edge.instances().get(serviceIndex);
    this.handler = handler;
    this.watcher = watcher;
    this.up = new Pipe(simulator, random, cable, host, edge, fabric.isDisturbed());
    this.down = new Pipe(simulator, random, cable, edge, edge, fabric.isDisturbed());
    this.socket = new Socket(bufferBytes);
    up.signal(socket::accept);
  }

  private static boolean joins(Lane lane, FabricNode from, FabricNode to) {
    return lane.from().equals(from) && lane.to().equals(to);
  }

  @Override
  public void write(byte[] bytes) {
    assert !hasEnded && !isClosed : "a client writes only before its end";
    watcher.clientWrote(bytes);
    up.send(bytes, socket::arrived);
  }

  @Override
  public void shutdownOutput() {
    if (!hasEnded) {
      hasEnded = true;
      watcher.clientEnded();
      up.signal(socket::endArrived);
    }
  }

  @Override
  public void pause(boolean on) {
    down.hold(on && !isClosed);
  }

  @Override
  public void close() {
    shutdownOutput();
    isClosed = true;
    down.hold(false);
  }

  @Override
  public boolean isInputTaken() {
    return watcher.isInputTaken();
  }

  @Override
  public boolean isOutputRead() {
    return socket.room == socket.bufferBytes && watcher.isOutputWritten();
  }

  @Override
  public void abort(boolean isSilent) {
    isClosed = true;
    down.hold(true);
    simulator.after(isSilent ? VANISHED_NS : 0, () -> up.signal(socket::resetArrived));
  }

  private void received(byte[] bytes) {
    socket.freed(bytes.length);
    if (isClosed) {
      up.signal(socket::resetArrived);
    } else {
      handler.received(bytes);
    }
  }

  /** The client's host closes the connection at its end, as a {@link ClientStream} does. */
  private void end(String reason) {
    if (!isClosed) {
      close();
      handler.ended(reason);
    }
  }

  private void reset() {
    hasEnded = true;
    end("Connection reset");
  }

  /** The edge's end. It wakes the edge only when something changes, as epoll does. */
  private final class Socket implements ClientSocket {
    private final ArrayDeque<ByteBuffer> unread = new ArrayDeque<>();
    private final Runnable onDeath = this::died;
    private final int bufferBytes;
    private Runnable wake = () -> {};
    private int room;
    private boolean hasEndArrived;
    private boolean isBroken;
    private boolean isShutDown;
    private boolean isGone;

    Socket(int bufferBytes) {
      this.bufferBytes = bufferBytes;
      this.room = bufferBytes;
    }

    void accept() {
      if (isClosed) {
        return;
      }
      StreamEdge edge = Objects.requireNonNull(instance.logic().hostSide().streams());
      down.signal(() -> {
        if (!isClosed) {
          handler.connected();
        }
      });
      instance.sockets.add(onDeath);
      instance.act(() -> wake = edge.accept(this));
    }

    private void changed() {
      if (!isGone) {
        instance.act(wake);
      }
    }

    void arrived(byte[] bytes) {
      unread.add(ByteBuffer.wrap(bytes));
      changed();
    }

    void endArrived() {
      hasEndArrived = true;
      changed();
    }

    void resetArrived() {
      isBroken = true;
      changed();
    }

    void freed(int bytes) {
      boolean wasFull = room == 0;
      room += bytes;
      if (wasFull) {
        changed();
      }
    }

    private void died() {
      isGone = true;
      down.dropUnsent();
      down.signal(SimulatedConnection.this::reset);
    }

    @Override
    public int address() {
      return host.ipv4();
    }

    @Override
    public int port() {
      return port;
    }

    @Override
    public int read(byte[] to) {
      assert !isGone : "the edge reads a socket that it has closed";
      if (isBroken || unread.isEmpty()) {
        return isBroken ? BROKEN : hasEndArrived ? END : 0;
      }
      int count = 0;
      while (count < to.length && !unread.isEmpty()) {
        int more = Math.min(to.length - count, unread.getFirst().remaining());
        if (!unread.getFirst().get(to, count, more).hasRemaining()) {
          unread.removeFirst();
        }
        count += more;
      }
      return count;
    }

    @Override
    public int write(byte[] bytes, int from) {
      assert !isGone && !isShutDown : "the edge writes after the end";
      if (isBroken) {
        return BROKEN;
      }
      byte[] taken = Arrays.copyOfRange(bytes, from, from + Math.min(room, bytes.length - from));
      room -= taken.length;
      watcher.edgeWrote(taken);
      down.send(taken, SimulatedConnection.this::received);
      return taken.length;
    }

    @Override
    public boolean isBroken() {
      return isBroken;
    }

    @Override
    public void shutdownOutput() {
      assert !isGone : "the edge shuts down a socket that it has closed";
      if (!isShutDown) {
        isShutDown = true;
        watcher.edgeEnded();
        down.signal(() -> end("Connection closed by the server"));
      }
    }

    @Override
    public void close() {
      shutdownOutput();
      forget();
    }

    @Override
    public void reset() {
      assert !isGone : "the edge resets a socket that it has closed";
      if (!isBroken) {
        watcher.edgeReset();
      }
      forget();
      died();
    }

    private void forget() {
      isGone = true;
      instance.sockets.remove(onDeath);
    }
  }
}
