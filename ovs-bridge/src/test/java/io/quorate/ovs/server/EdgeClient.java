package io.quorate.ovs.server;

import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.stream.ClientSocket;
import io.quorate.ovs.record.Input;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The client of a case under the library, whose datagrams and connections become steps. */
final class EdgeClient implements CaseClient {

  private static final long MILLISECOND_NS = 1_000_000;

  /** In the log's time, which does not depend on the speed of the machine. */
  private static final long LIMIT_NS = 20 * PreloadedEdge.SECOND_NS;

  private final PreloadedEdge edge;
  private final List<PreloadedEdge.Client> connections = new ArrayList<>();

  EdgeClient(PreloadedEdge.Stepped server) {
    edge = new PreloadedEdge(server);
  }

  @Override
  public void begin() throws IOException {
    for (int tries = 0;
        edge.post(SCRIPT_PORT, PreloadedServer.PORT, "=").has(StepReport.NO_SOCKET);
        tries++) {
      if (tries == 100) {
        throw new AssertionError("the case binds no port");
      }
      pause();
    }
  }

  @Override
  public void post(int from, int to, String text) throws IOException {
    var _ = edge.post(from, to, text);
  }

  @Override
  public Datagram fetch(int port) throws IOException {
    edge.until(() -> first(port).isPresent(), LIMIT_NS);
    Datagram found = first(port).orElseThrow();
    edge.datagrams.remove(found);
    return found;
  }

  private Optional<Datagram> first(int port) {
    return edge.datagrams.stream().filter(each -> each.port() == port).findFirst();
  }

  @Override
  public void pause() throws IOException {
    edge.pass(PAUSE_MS * MILLISECOND_NS);
  }

  /** Lets the log deliver what the client has done. */
  private void settle() throws IOException {
    edge.pass(MILLISECOND_NS);
  }

  @Override
  public void connect() throws IOException {
    connections.add(edge.connect(""));
    settle();
  }

  @Override
  public void send(String text) throws IOException {
    PreloadedEdge.Client client = connections.getLast();
    client.send(text);
    edge.until(() -> client.unread() == 0, LIMIT_NS);
    settle();
  }

  @Override
  public Input read(int count) throws IOException {
    PreloadedEdge.Client client = connections.getLast();
    client.setReading(true);
    edge.until(() -> client.got.length() >= count || !client.ending.isEmpty(), LIMIT_NS);
    String text = client.got.substring(0, Math.min(count, client.got.length()));
    client.got.delete(0, text.length());
    if (text.length() == count) {
      return new Input(text, "open");
    }
    return new Input(text, client.ending.equals("reset") ? "reset" : "end");
  }

  @Override
  public void stall() {
    connections.getLast().setReading(false);
  }

  @Override
  public void end() throws IOException {
    connections.getLast().end(ClientSocket.END);
    settle();
  }

  @Override
  public void close() throws IOException {
    connections.getLast().leave();
    settle();
  }

  @Override
  public void reset() throws IOException {
    connections.getLast().end(ClientSocket.BROKEN);
    settle();
  }
}
