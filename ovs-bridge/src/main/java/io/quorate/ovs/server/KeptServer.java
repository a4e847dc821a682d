package io.quorate.ovs.server;

import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.util.function.Supplier;

/** Starts and restarts the server of one host, under that host's faults. Thread-safe. */
final class KeptServer {

  /** Many servers may start at once, at normal priority. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final String host;
  private final PortSockets sockets;

  /** Starts an empty server, with an empty log. */
  private final Supplier<Server> starter;

  private Server server;
  private boolean crashed;
  private boolean paused;

  KeptServer(String host, PortSockets sockets, Supplier<Server> starter) {
    this.host = host;
    this.sockets = sockets;
    this.starter = starter;
    this.server = starter.get();
  }

  /** Waits for the socket, or the switch would take a slow start for another failure. */
  synchronized void awaitListening() {
    Wait.until(
        START_TIMEOUT,
        "the server on " + host + " is not listening",
        () -> {
          if (!server.isAlive()) {
            throw new TopologyException(
                "the server on %s has ended: %s".formatted(host, server.lastWords()));
          }
          return sockets.isBound();
        });
  }

  synchronized void restart() {
    if (crashed) {
      throw new TopologyException(host + " has crashed");
    }
    server.kill();
    Wait.until("another program holds the service port of " + host, () -> !sockets.isBound());
    server = starter.get();
    awaitListening();
    if (paused) {
      server.pause(true);
    }
  }

  /** Does nothing while the host is down. */
  synchronized void reboot() {
    if (!crashed) {
      restart();
    }
  }

  synchronized void setFaults(boolean crash, boolean pause) {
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
