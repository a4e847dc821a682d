package io.quorate.sim;

import io.quorate.fabric.Costs;
import io.quorate.fabric.client.DatagramHandler;
import io.quorate.hosts.driver.HostKeeper;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A server on a UDP port of a host, with its socket. */
public final class ServedPort implements DatagramHandler {

  /** In deterministic mode the library reads the socket, and a lost step is sent again. */
  private static final int STEPS_MAX = 256;

  /** Is told of each datagram, after the service handled it. */
  @FunctionalInterface
  public interface Watcher {

    /**
     * The service received a datagram.
     *
     * @param port now with this datagram counted
     * @param payload read only
     */
    void received(ServedPort port, int sourceIp, int sourcePort, byte[] payload);
  }

  /**
   * How a server differs from one that has a socket of its own, starts empty, and answers at once.
   */
  public interface Manner {
    default boolean keepsSocket() {
      return false;
    }

    default boolean isConnected() {
      return false;
    }

    /** True if a new server has the service of the one before it. */
    default boolean keepsState() {
      return false;
    }

    /** What the host's switch is told of that; empty if it can only tell by the replies. */
    default String keptFile() {
      return "";
    }

    /** A datagram has come, which is to be the server's request with this index. */
    default void arrived(long index, boolean isBusy) {}

    /** The server sends a datagram, and has read the requests up to this index. */
    default void sent(long index) {}

    default void restarted() {}

    /** The size of the socket's receive buffer. */
    default int bufferBytes() {
      return HostKeeper.Look.DEFAULT_BUFFER_BYTES;
    }

    /** The socket was too full for a datagram. */
    default void overflowed() {}

    /** The host's switch is about to end the running server. */
    default void ended() {}

    /** The requests of a saved state begin or cease to be handled. */
    default void loads(boolean on) {}

    /** Has the reply to a request sent later; false if it is sent at once. */
    default boolean putsOff(byte[] request, Runnable send) {
      return false;
    }
  }

  /** What a saved state holds beside its requests, because the server has differed. */
  public interface Flaws {
    default String save() {
      return "";
    }

    default void load(String saved) {}
  }

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Datagram(int sourceIp, int sourcePort, byte[] payload) {}

  private final Simulator simulator;
  private final HostNode host;
  private final int port;
  private final ServerWork work;
  private final Supplier<SimulatedServer> servers;
  private final ArrayDeque<Datagram> queue = new ArrayDeque<>();

  private SimulatedServer server;
  private @Nullable Watcher watcher;
  private long socket = 1;
  private long read;
  private long sent;
  private int crashes;
  private int pauses;

  /** The images that are being taken of the server. */
  int images;

  /** When the server's state was last saved; 0 if never. */
  public long savedNs;

  /**
   * Identifies the most recent server process on this host that has caught up with the log. The
   * value is the id of the process's socket, which changes at each restart.
   */
  long caughtUpSocket;

  long lastFiles;

  /** Runs an action once the server has spent the time of one datagram; null if that takes none. */
  private @Nullable Consumer<Runnable> pace;

  /** What a server with a pace has yet to send, before it reads the next request. */
  private final ArrayDeque<Datagram> unsent = new ArrayDeque<>();

  private Manner manner = new Manner() {};
  private SocketBuffer buffer = new SocketBuffer(manner.bufferBytes());
  private Flaws flaws = new Flaws() {};

  /** The socket whose server is spending the cost of its next datagram; 0 for none. */
  private long busySocket;

  /** The socket whose server has spent that cost; 0 for none. */
  private long readySocket;

  ServedPort(
      Simulator simulator,
      HostNode host,
      int port,
      ServerWork work,
      Supplier<SimulatedServer> servers) {
    this.simulator = simulator;
    this.work = work;
    this.host = host;
    this.port = port;
    this.servers = servers;
    this.server = servers.get();
    if (work.cpu().cost.sendNs() > 0) {
      slowDown(0);
    }
  }

  @Override
  public void received(int sourceIp, int sourcePort, byte[] payload) {
    if (!isBound()) {
      host.count(HostCount.PORT_UNREACHABLE, 1);
      return;
    } else if (!admits()) {
      host.count(HostCount.SOCKET_FULL, 1);
      manner.overflowed();
      return;
    }
    manner.arrived(server.count() + queue.size(), !unsent.isEmpty() || !queue.isEmpty());
    queue.add(new Datagram(sourceIp, sourcePort, payload));
    serve();
  }

  /** A server with costs stands for any machine, whose queue is that of all nodes with costs. */
  private boolean admits() {
    return isCharged()
        ? buffer.add(host.chargeBytes())
        : queue.size() < (work.isFree() ? STEPS_MAX : Costs.QUEUE_MESSAGES);
  }

  private boolean isCharged() {
    return work.isFree() && server instanceof PlainServer;
  }

  private boolean isBound() {
    return server.fate() != SimulatedServer.Fate.ENDS && (crashes == 0 || manner.keepsSocket());
  }

  private void serve() {
    while (isRunning() && unsent.isEmpty() && !queue.isEmpty() && hasSpentCost()) {
      readySocket = 0;
      Datagram next = manner.isConnected() ? queue.removeLast() : queue.remove();
      if (isCharged()) {
        buffer.remove(manner.isConnected());
      }
      read++;
      work.countRequest();
      List<byte[]> answer = server.received(next.sourceIp(), next.sourcePort(), next.payload());
      if (!answer.isEmpty()) {
        reply(next, answer);
      }
      if (watcher != null) {
        watcher.received(this, next.sourceIp(), next.sourcePort(), next.payload());
      }
    }
  }

  /** If the server has not, it begins to, and serves again afterwards. */
  private boolean hasSpentCost() {
    if (work.requestNs() == 0 || readySocket == socket) {
      return true;
    }
    if (busySocket != socket) {
      busySocket = socket;
      simulator.at(work.cpu().spend(work.requestNs()), this::costSpent, socket, null);
    }
    return false;
  }

  private void costSpent(long spender, @Nullable Object payload) {
    if (spender == socket) {
      busySocket = 0;
      readySocket = socket;
      serve();
    }
  }

  private void reply(Datagram request, List<byte[]> payloads) {
    List<Datagram> reply = new ArrayList<>(payloads.size());
    for (byte[] each : payloads) {
      reply.add(new Datagram(request.sourceIp(), request.sourcePort(), each));
    }
    long sender = socket;
    Runnable later =
        () -> {
          if (sender == socket) {
            reply.forEach(this::send);
          }
        };
    if (!manner.putsOff(request.payload(), later)) {
      unsent.addAll(reply);
      send();
    }
  }

  private void send() {
    if (pace == null) {
      while (!unsent.isEmpty()) {
        send(unsent.remove());
      }
    } else if (!unsent.isEmpty()) {
      long sender = socket;
      pace.accept(() -> {
        if (sender == socket) {
          send(unsent.remove());
          send();
          serve();
        }
      });
    }
  }

  private void send(Datagram next) {
    sent++;
    work.countReply();
    manner.sent(server.count() - 1);
    host.send(port, next.sourceIp(), next.sourcePort(), next.payload());
  }

  public void behave(Manner other, Flaws ofStates) {
    manner = other;
    buffer = new SocketBuffer(other.bufferBytes());
    flaws = ofStates;
  }

  /** From now on each datagram of a reply takes this much longer than the cost of sending. */
  public void slowDown(long datagramNs) {
    Cpu cpu = work.cpu();
    pace =
        action ->
            simulator.after(cpu.spend(cpu.cost.sendNs()) - simulator.nowNs() + datagramNs, action);
  }

  /** Ends the server or, when the last such fault ends, starts an empty one. */
  public void crash(boolean on) {
    crashes += on ? 1 : -1;
    if (on || !manner.keepsSocket()) {
      restart();
    }
    serve();
  }

  /** Stops the server, whose socket still takes datagrams, or lets it go on. */
  public void pause(boolean on) {
    pauses += on ? 1 : -1;
    serve();
  }

  /** Replaces the server by an empty one at once; false if a crash keeps it from starting. */
  public boolean restart() {
    lastFiles = socket == caughtUpSocket ? server.count() : lastFiles;
    socket++;
    if (!manner.keepsSocket()) {
      dropQueue();
    }
    unsent.clear();
    server = manner.keepsState() ? server.successor() : servers.get();
    manner.restarted();
    serve();
    return crashes == 0;
  }

  /** The same, and also ends whatever has kept its socket. */
  boolean restartWithSocket() {
    if (isRunning()) {
      manner.ended();
    }
    dropQueue();
    return restart();
  }

  private void dropQueue() {
    queue.clear();
    buffer.clear();
  }

  /** Identifies the present server; 0 if none listens. */
  long socket() {
    return isBound() ? socket : 0;
  }

  HostKeeper.Look look() {
    return new HostKeeper.Look(
        socket(),
        !queue.isEmpty(),
        read,
        sent,
        host.count(HostCount.ECHO_REPLIES_IN),
        manner.isConnected(),
        false,
        manner.keptFile(),
        buffer.bytes);
  }

  /** True unless the server has crashed, hangs or is paused. */
  public boolean isRunning() {
    return crashes == 0 && pauses == 0 && server.fate() == SimulatedServer.Fate.RUNS;
  }

  /** How long the cost of datagrams has kept the server busy without a break. */
  public long busyNs() {
    return work.cpu().unbrokenNs();
  }

  public boolean isBeingImaged() {
    return images > 0;
  }

  /** The server's state, behind its flaws. */
  byte[] save() {
    byte[] own = flaws.save().getBytes(StandardCharsets.ISO_8859_1);
    byte[] state = server.save();
    ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + own.length + state.length);
    return out.putInt(own.length).put(own).put(state).array();
  }

  /** Gives the present server the flaws of what was saved, and returns the rest. */
  byte[] inherit(byte[] saved) {
    if (saved.length == 0) {
      return saved;
    }
    int length = ByteBuffer.wrap(saved).getInt();
    flaws.load(new String(saved, Integer.BYTES, length, StandardCharsets.ISO_8859_1));
    return Arrays.copyOfRange(saved, Integer.BYTES + length, saved.length);
  }

  /** False if the server cannot take a state now. */
  boolean load(byte[] saved) {
    manner.loads(true);
    boolean isLoaded = server.load(inherit(saved));
    manner.loads(false);
    return isLoaded;
  }

  /** Who is told of datagrams; null for nobody. */
  public void watch(@Nullable Watcher newWatcher) {
    watcher = newWatcher;
  }

  public HostNode host() {
    return host;
  }

  /** The present server. */
  public SimulatedServer server() {
    return server;
  }

  /** What the present server has handled, or has in its loaded state. */
  public long receivedCount() {
    return server.count();
  }
}
