package io.quorate.sim;

import io.quorate.fabric.Link;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The BFD sessions of a switch or host, by port. */
final class BfdPorts {
  private final Map<Integer, BfdSession> sessions = new LinkedHashMap<>();

  /** Starts a session if the link asks for one; {@code running} is false while the node is down. */
  void monitor(Simulator simulator, Link link, Lane out, BooleanSupplier running) {
    if (link.bfdIntervalNs() > 0) {
      sessions.put(out.fromPort(), new BfdSession(simulator, running, out, link.bfdIntervalNs()));
    }
  }

  void stop(int port) {
    BfdSession session = sessions.remove(port);
    if (session != null) {
      session.stop();
    }
  }

  /** True if the frame is a BFD packet, which the port handles itself. */
  boolean takes(int port, byte[] frame) {
    BfdSession session = sessions.isEmpty() ? null : sessions.get(port);
    return session != null && session.receive(frame);
  }

  /** True also for a port without a session. */
  boolean isUp(int port) {
    BfdSession session = sessions.isEmpty() ? null : sessions.get(port);
    return session == null || session.isUp();
  }
}
