package io.quorate.hosts;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.hosts.stream.ServerStreams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A server's program that uses the time and random numbers, and sends to more than the sender. */
final class Clockwork implements SteppedServer.Program {

  static final int PORT = 7_000;
  static final int DATA_PORT = 9_000;
  static final int RELAY = Ipv4Address.parse("192.0.2.1");

  /** What a save keeps: the count, and a hash of the times and random numbers of its additions. */
  long count;

  long hash;
  long wakes;

  /** A fault: it sends this to its watchers with every step that adds nothing. */
  String stray = "";

  /** What a connection gets for "name". */
  String name = "same";

  /** Answers the requests that this class does not know. */
  Function<String, List<String>> others = _ -> List.of();

  private final Map<Long, Long> counts = new HashMap<>();
  private final List<Step> watchers = new ArrayList<>();
  private long timerNs = SteppedServer.NEVER;
  private long periodNs;
  private int ringsAt;

  @Override
  public boolean received(Step request, SteppedServer server) {
    String[] words = Rack.text(request.payload()).split(" ", -1);
    if (request.port() != PORT && request.port() != DATA_PORT) {
      return false;
    }
    switch (words[0]) {
      case "add" -> {
        hash = 31 * hash + server.nowNs() + server.random().nextLong();
        count++;
        reply(server, request, request.port(), count + " " + hash);
        watchers.forEach(each -> reply(server, each, PORT, "now " + count));
      }
      case "time" -> reply(server, request, PORT, Long.toString(server.nowNs()));
      case "watch" -> watchers.add(request);
      case "open" -> reply(server, request, DATA_PORT, "opened");
      case "relay" -> server.send(new Datagram(RELAY, 67, PORT, 0, Rack.bytes("offer")));
      case "syslog" -> server.send(new Datagram(RELAY, 514, DATA_PORT, 0, Rack.bytes("secret")));
      case "echo" -> reply(server, request, PORT, Rack.text(request.payload()));
      case "ring", "ring-relay", "every" -> {
        long delayNs = Long.parseLong(words[1]) * Rack.MS;
        timerNs = server.nowNs() + delayNs;
        periodNs = words[0].equals("every") ? delayNs : 0;
        ringsAt = words[0].equals("ring") ? request.client() : periodNs == 0 ? RELAY : 0;
      }
      default -> {
        others
            .apply(Rack.text(request.payload()))
            .forEach(each -> reply(server, request, PORT, each));
        strays(server);
      }
    }
    return true;
  }

  /** Each connection has a count of its own, which no save keeps. */
  @Override
  public ServerStreams.Program streams(SteppedServer server) {
    return (from, bytes) -> {
      if (Rack.text(bytes).equals("abort")) {
        from.send(Rack.bytes("half"));
        from.reset();
        from.close();
        return;
      }
      long own = counts.merge(from.token(), 1L, Long::sum);
      from.send(Rack.bytes(Rack.text(bytes).equals("name") ? name : ++count + "/" + own));
    };
  }

  private void strays(SteppedServer server) {
    if (!stray.isEmpty()) {
      watchers.forEach(each -> reply(server, each, PORT, stray));
    }
  }

  private static void reply(SteppedServer server, Step to, int port, String text) {
    server.send(new Datagram(to.client(), to.clientPort(), port, 0, Rack.bytes(text)));
  }

  @Override
  public long timerNs() {
    return timerNs;
  }

  @Override
  public void woken(SteppedServer server) {
    wakes++;
    timerNs = periodNs == 0 ? SteppedServer.NEVER : timerNs + periodNs;
    if (ringsAt != 0) {
      server.send(new Datagram(ringsAt, 4_000, PORT, 0, Rack.bytes("ring")));
    }
    strays(server);
  }
}
