package io.quorate.fabric.client;

import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.script.Mark;
import io.quorate.fabric.script.ScriptLine;
import io.quorate.fabric.time.Agenda;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends each of a user's requests once, as a datagram. Only the port matches a reply with its
 * request. So the client takes a new port after a request whose reply may still come, and for each
 * request whose answer is decoded.
 */
final class ScriptDatagramChannel implements RequestChannel {
  private final Agenda agenda;
  private final ClientHost host;
  private final String process;
  private final ClientProcesses.ServiceAddress service;
  private final RealServer server;
  private @Nullable Receiver receiver;
  private int port;
  private int requestId;
  private boolean keepsPort;
  private boolean isAwaited;

  ScriptDatagramChannel(
      Agenda agenda,
      ClientHost host,
      String process,
      ClientProcesses.ServiceAddress service,
      RealServer server) {
    this.agenda = agenda;
    this.host = host;
    this.process = process;
    this.service = service;
    this.server = server;
  }

  @Override
  public void open(Receiver newReceiver) {
    receiver = newReceiver;
  }

  @Override
  public void send(int id, String command) {
    ScriptLine line = ScriptLine.parse(command);
    if (!keepsPort || isAwaited) {
      port = host.listenAnew(port, process + " " + id, (_, _, payload) -> received(payload));
    }
    requestId = id;
    keepsPort = !line.endsConnection() && server.decoder() == null;
    isAwaited = !line.has(Mark.Kind.NOWAIT);
    byte[] datagram = server.bytes(line);
    if (!host.send(port, service.ipv4(), service.port(), datagram)) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "a request of %,d bytes does not fit in a packet", datagram.length));
    }
    if (!isAwaited) {
      agenda.after(
          ScriptStreamChannel.NOWAIT_NS,
          (_, _) -> Objects.requireNonNull(receiver).lost(id, ScriptStreamChannel.NOT_AWAITED),
          0,
          null);
    }
  }

  private void received(byte[] payload) {
    if (!isAwaited) {
      Objects.requireNonNull(receiver).unmatched();
      return;
    }
    Function<byte[], @Nullable String> decoder = server.decoder();
    String answer =
        decoder == null
            ? ScriptLine.escaped(payload, ScriptStreamChannel.EXCERPT_BYTES)
            : decoder.apply(payload);
    if (answer != null) {
      isAwaited = false;
      Objects.requireNonNull(receiver).answered(requestId, answer);
    }
  }
}
