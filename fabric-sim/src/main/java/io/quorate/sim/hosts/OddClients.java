package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Service;
import io.quorate.fabric.client.ClientStream;
import io.quorate.sim.HostNode;
import io.quorate.sim.SimulatedConnection;
import io.quorate.sim.Simulator;
import io.quorate.sim.invariant.Conversation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Clients of one host that do to an {@link OddServer} what closed-loop clients never do. They write
 * without waiting, at any length, stop reading, close half or all, vanish, and send datagrams too.
 * They have no history: only their bytes are checked.
 */
final class OddClients {
  static final int SHORT_BYTES = 60;

  /** More than twice what one connection may have under way. */
  private static final int LONG_BYTES = 120_000;

  private static final int PIPELINED_MAX = 50;
  private static final int OPEN_MAX = 5;
  private static final int DATAGRAM_PORT = 999;
  private static final long MS = 1_000_000;
  private static final long PAUSE_NS_MAX = 300 * MS;

  /** A connection, and what judges it. */
  record Dialled(SimulatedConnection connection, Conversation conversation) {}

  private final Simulator simulator;
  private final SeededRandom random;
  private final HostNode host;
  private final Service service;
  private final Function<ClientStream.Handler, Dialled> dialler;
  private final long thinkNs;
  private final List<Client> open = new ArrayList<>();
  private int datagrams;
  private boolean isDraining;

  OddClients(
      Simulator simulator,
      SeededRandom random,
      HostNode host,
      Service service,
      Function<ClientStream.Handler, Dialled> dialler) {
    this.simulator = simulator;
    this.random = random;
    this.host = host;
    this.service = service;
    this.dialler = dialler;
    this.thinkNs = (4 * MS) << random.nextInt(4);
    if (!host.isOpen(DATAGRAM_PORT)) {
      host.listen(DATAGRAM_PORT, (_, _, _) -> {});
    }
    simulator.after(random.nextLong(thinkNs), this::act);
  }

  /** At least one letter. Being random, they show any byte that is lost, repeated or moved. */
  static byte[] letters(SeededRandom random, int most) {
    byte[] bytes = new byte[1 + random.nextInt(most)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) ('a' + random.nextInt(26));
    }
    return bytes;
  }

  private void act() {
    if (isDraining) {
      List.copyOf(open).forEach(Client::finish);
    } else if (random.nextInt(16) == 0) {
      String request = host.name() + " " + ++datagrams + " to any";
      host.send(
          DATAGRAM_PORT,
          service.ipv4(),
          service.udpPort(),
          request.getBytes(StandardCharsets.US_ASCII));
    } else if (open.isEmpty() || (open.size() < OPEN_MAX && random.nextInt(4) == 0)) {
      open.add(new Client());
    } else {
      open.get(random.nextInt(open.size())).act();
    }
    if (!isDraining || !open.isEmpty()) {
      simulator.after(random.nextLong(2 * thinkNs), this::act);
    }
  }

  /** Each connection ends once all its bytes have arrived, which no further write helps. */
  void drain() {
    isDraining = true;
  }

  /** The connections that have not ended. */
  Stream<Conversation> pending() {
    return open.stream().map(each -> each.dialled.conversation());
  }

  private final class Client implements ClientStream.Handler {
    private final Dialled dialled = dialler.apply(this);
    private final SimulatedConnection connection = dialled.connection();
    private boolean mayWrite;

    /** Like a subscriber, it only listens, so nothing of its own shows that it was dropped. */
    private final boolean isQuiet = open.isEmpty() && random.nextBoolean();

    @Override
    public void connected() {
      mayWrite = true;
      if (!isQuiet
          && random.nextInt(4) == 0) { // A short connection, such as that of a command-line tool.
        write(SHORT_BYTES);
        halfClose();
      }
    }

    @Override
    public void received(byte[] bytes) {}

    @Override
    public void ended(String reason) {
      mayWrite = false;
      open.remove(this);
    }

    void act() {
      if (isQuiet) {
        return;
      }
      int lot = random.nextInt(100);
      if (lot < 66) {
        write(SHORT_BYTES);
      } else if (lot < 70) {
        pipeline(random.nextInt(PIPELINED_MAX));
      } else if (lot < 76) {
        write(LONG_BYTES >> random.nextInt(6));
      } else if (lot < 88) {
        connection.pause(true);
        simulator.after(random.nextLong(PAUSE_NS_MAX), () -> connection.pause(false));
      } else if (lot < 92) {
        halfClose();
      } else if (lot < 96) {
        connection.close();
        ended("");
      } else {
        connection.abort(random.nextBoolean());
        ended("");
      }
    }

    private void pipeline(int left) {
      write(SHORT_BYTES);
      if (left > 0) {
        simulator.after(random.nextLong(MS / 4), () -> pipeline(left - 1));
      }
    }

    private void write(int bytesMax) {
      if (mayWrite) {
        connection.write(letters(random, bytesMax));
      }
    }

    private void halfClose() {
      if (mayWrite) {
        mayWrite = false;
        connection.shutdownOutput();
      }
    }

    void finish() {
      if (dialled.conversation().isLevel()) {
        halfClose();
      }
    }
  }
}
