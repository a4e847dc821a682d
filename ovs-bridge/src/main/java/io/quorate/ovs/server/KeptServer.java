package io.quorate.ovs.server;

import io.quorate.hosts.process.LibraryLines;
import io.quorate.hosts.process.StartOptions;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Starts and restarts the server of one host, under that host's faults. Thread-safe. */
public final class KeptServer {

  /** The time that a server gets between its socket for IPv6 and that for IPv4. */
  private static final long IPV6_ONLY_NS = 10_000_000_000L;

  public interface Work {
    void run() throws IOException;
  }

  private final String host;
  private final int port;
  private final PortSockets sockets;
  private final StartOptions start;

  /** Starts an empty server, with an empty log. */
  private final Supplier<Server> starter;

  private Server server;
  private boolean crashed;
  private boolean paused;
  private long sinceIpv6Ns;

  /** Why a server has last ended by itself; empty if none has. */
  private String ending = "";

  KeptServer(ServicePort on, PortSockets sockets, StartOptions start, Supplier<Server> starter) {
    this.start = start;
    this.host = on.host().name();
    this.port = on.port();
    this.sockets = sockets;
    this.starter = starter;
    this.server = starter.get();
  }

  /** Waits for the socket, or the switch would take a slow start for another failure. */
  synchronized void awaitListening() {
    sinceIpv6Ns = Long.MAX_VALUE;
    if (!Wait.atMost(start.timeout(), this::isListening)) {
      OpenPorts open =
          server.pid().isPresent()
              ? OpenPorts.read(Path.of("/proc/" + server.pid().getAsLong() + "/net"))
              : OpenPorts.NONE;
      // A failed start removes the run directory, so the message quotes the server's log.
      throw new TopologyException(
          "the server on %s %s, and %s; its last output: %s"
              .formatted(host, start.overdue(), open.problem(port), server.lastWords()));
    }
  }

  private boolean isListening() {
    if (!server.isAlive()) {
      throw new TopologyException(ending());
    }
    if (sockets.isBound()) {
      return true;
    }
    sinceIpv6Ns =
        sockets.hasWildcardOfIpv6() ? Math.min(sinceIpv6Ns, System.nanoTime()) : Long.MAX_VALUE;
    if (sinceIpv6Ns < System.nanoTime() - IPV6_ONLY_NS) {
      throw new TopologyException(
          "the server on %s takes only IPv6; let it listen on $HOST_ADDRESS or 0.0.0.0"
              .formatted(host));
    }
    return false;
  }

  /** The process that was started as the user's server. */
  public synchronized long pid() {
    if (server.pid().isPresent() && server.isAlive()) {
      return server.pid().getAsLong();
    }
    throw new TopologyException(ending());
  }

  private String ending() {
    String words = server.lastWords();
    return words.startsWith(LibraryLines.FAILED_SET_UP)
        ? host + " " + words
        : "the server on %s has ended: %s".formatted(host, words);
  }

  /** Throws if this server or an earlier one has ended by itself. */
  synchronized void requireSound() {
    if (!server.isAlive() || !ending.isEmpty()) {
      throw new TopologyException(ending.isEmpty() ? ending() : ending);
    }
  }

  synchronized void restart() {
    // Finds out whether the previous server failed to start. In deterministic mode, the start
    // itself returns before such a failure shows.
    String obstacle = server.isAlive() ? "" : server.obstacle();
    var _ = restartWith(starter);
    if (!obstacle.isEmpty()) {
      throw new TopologyException(ending);
    }
  }

  /**
   * Kills the host's server and starts the given replacement. Returns the number that identifies
   * the new server's listening socket.
   */
  public synchronized long restartWith(Supplier<Server> next) {
    if (crashed) {
      throw new TopologyException(host + " has crashed");
    }
    ending = server.isAlive() ? ending : ending();
    server.kill();
    Wait.until("another program holds the service port of " + host, () -> !sockets.isBound());
    server = next.get();
    awaitListening();
    if (paused) {
      server.pause(true);
    }
    return sockets.look().socket();
  }

  /**
   * Runs {@code work} while no injected fault can replace the server. Returns false instead if the
   * server that {@code socket} identifies is gone.
   */
  public synchronized boolean withServer(long socket, Work work) throws IOException {
    boolean isThere = sockets.look().socket() == socket;
    if (isThere) {
      work.run();
    }
    return isThere;
  }

  /** Does nothing while the host is down. */
  synchronized void reboot() {
    if (!crashed) {
      restart();
    }
  }

  public synchronized boolean isAlive() {
    return server.isAlive();
  }

  public synchronized void setFaults(boolean crash, boolean pause) {
    boolean returns = crashed && !crash;
    boolean stalls = paused != pause;
    crashed = crash;
    paused = pause;
    if (crash) {
      server.kill();
    } else if (returns) {
      restart();
    } else if (stalls) {
      server.pause(pause);
    }
  }
}
