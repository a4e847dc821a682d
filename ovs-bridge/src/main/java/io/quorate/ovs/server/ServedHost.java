package io.quorate.ovs.server;

import java.io.IOException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A service host, as the process of the servers sees it.
 *
 * @param server null if the user starts the server
 * @param loaded begins the log anew, after the server has loaded a state
 */
public record ServedHost(
    ServicePort port, @Nullable KeptServer server, DatagramLog log, Runnable loaded, Lock turn) {

  ServedHost(ServicePort port, @Nullable KeptServer server, DatagramLog log, Runnable loaded) {
    this(port, server, log, loaded, new ReentrantLock(true));
  }

  /** Throws if the user starts the server. */
  public KeptServer kept() {
    if (server == null) {
      throw new IllegalArgumentException("its server was not started by Quorate");
    }
    return server;
  }

  /** A switch process that has died may have left a command running, which must end first. */
  public void inTurn(KeptServer.Work command) throws IOException {
    turn.lock();
    try {
      command.run();
    } finally {
      turn.unlock();
    }
  }
}
