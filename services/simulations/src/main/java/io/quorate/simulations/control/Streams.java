package io.quorate.simulations.control;

import static io.quorate.simulations.control.RunScope.MS;
import static io.quorate.simulations.control.RunScope.SECOND;

import io.quorate.sim.HostNode;
import io.quorate.sim.Simulator;
import io.quorate.sim.nodes.SimulatedLoop;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Connections between processes, which deliver in order like TCP. A message is code that runs in
 * the other process. For each, a datagram crosses the simulated links with the number of messages
 * sent so far, so all faults of links act on connections.
 */
final class Streams {
  private static final int UDP_PORT = 7500;
  private static final long RETRANSMIT_NS = 200 * MS;
  private static final long KEEPALIVE_NS = 2 * SECOND;

  /** As Open vSwitch's inactivity probe: an end that hears nothing for so long closes. */
  private static final long SILENCE_NS = 10 * SECOND;

  /** A process. */
  record Party(HostNode host, SimulatedLoop loop) {}

  private final Simulator simulator;
  private final List<End> ends = new ArrayList<>();

  Streams(Simulator simulator, Collection<HostNode> hosts) {
    this.simulator = simulator;
    for (HostNode host : hosts) {
      host.listen(
          UDP_PORT,
          (_, _, datagram) -> {
            ByteBuffer numbers = ByteBuffer.wrap(datagram);
            ends.get(numbers.getInt()).deliver(numbers.getInt());
          });
    }
  }

  /** Returns the caller's end. {@code delayNs} is added to each message, in both directions. */
  End connect(Party caller, Party called, LongSupplier delayNs) {
    End near = new End(caller, delayNs);
    new End(called, delayNs).keepAliveLater();
    near.keepAliveLater();
    return near;
  }

  /** One process's end of a connection. */
  final class End {
    private final int id = ends.size();
    private final Party party;
    private final LongSupplier delayNs;
    private final Queue<Runnable> undelivered = new ArrayDeque<>();
    private int sent;
    private long heardNs = simulator.nowNs();
    private boolean isOpen = true;
    private boolean isRetransmitting;
    private Runnable onClose = () -> {};

    private End(Party party, LongSupplier delayNs) {
      this.party = party;
      this.delayNs = delayNs;
      ends.add(this);
    }

    End peer() {
      return ends.get(id ^ 1);
    }

    boolean isOpen() {
      return isOpen;
    }

    /** The action runs in this end's process, whichever end has closed. */
    void onClose(Runnable action) {
      onClose = action;
    }

    void send(Runnable message) {
      if (isOpen) {
        undelivered.add(message);
        sent++;
        transmit();
      }
    }

    private void transmit() {
      byte[] datagram = ByteBuffer.allocate(2 * Integer.BYTES).putInt(id).putInt(sent).array();
      long extraNs = delayNs.getAsLong();
      simulator.after(
          extraNs, () -> party.host.send(UDP_PORT, peer().party.host.ipv4(), UDP_PORT, datagram));
      if (!isRetransmitting) {
        isRetransmitting = true;
        simulator.after(RETRANSMIT_NS + extraNs, this::retransmit);
      }
    }

    private void retransmit() {
      isRetransmitting = false;
      if (!undelivered.isEmpty() && simulator.nowNs() - heardNs < SILENCE_NS) {
        transmit();
      }
    }

    private void deliver(int upTo) {
      End to = peer();
      while (sent - undelivered.size() < upTo) {
        Runnable message = undelivered.remove();
        to.party.loop.execute(() -> {
          if (to.isOpen) {
            to.heardNs = simulator.nowNs();
            message.run();
          }
        });
      }
    }

    private void keepAliveLater() {
      party.loop.after(
          KEEPALIVE_NS,
          () -> {
            if (simulator.nowNs() - heardNs >= SILENCE_NS) {
              close();
            } else if (isOpen) {
              send(() -> {});
              keepAliveLater();
            }
          });
    }

    /** The other end learns of it after the messages that were sent before. */
    void close() {
      send(peer()::drop);
      drop();
    }

    /** Closes this end without a word to the other. */
    void drop() {
      if (isOpen) {
        isOpen = false;
        party.loop.execute(onClose);
      }
    }
  }
}
