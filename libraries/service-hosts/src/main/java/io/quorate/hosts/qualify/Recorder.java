package io.quorate.hosts.qualify;

import io.quorate.hosts.qualify.Recording.Event;
import io.quorate.hosts.qualify.Recording.Kind;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.stream.Segment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the client's side in a {@link Transcript}, without the segments that an edge repeats. */
final class Recorder {

  /** A connection, or a UDP socket. */
  private static final class Client {
    final int number;

    /** Positions in the input and the output, as a {@link Segment} counts them. */
    long offset;

    long parcel;

    long received;
    boolean isOver;

    Client(int number) {
      this.number = number;
    }
  }

  private static final byte[] NOTHING = {};

  private final boolean isTcp;
  private final int port;
  private final Map<String, Client> clients = new TreeMap<>();
  private final List<Event> events = new ArrayList<>();
  private long timeNs;
  private int leftOut;

  /** {@code port} is the service's. */
  Recorder(Transcript transcript, int port) {
    this.isTcp = transcript.hasConnections();
    this.port = port;
    int outputs = 0;
    for (Transcript.Request each : transcript.requests) {
      for (; outputs < each.outputsBefore(); outputs++) {
        received(transcript.outputs.get(outputs).datagram());
      }
      timeNs = each.timeNs() - transcript.requests.getFirst().timeNs();
      sent(each.datagram());
    }
  }

  Recording recording() {
    return new Recording(isTcp, events);
  }

  /** The datagrams that a recording cannot hold: those beside TCP, and those to further ports. */
  int leftOut() {
    return leftOut;
  }

  private static String nameOf(Datagram datagram) {
    Segment segment = Transcript.segmentOf(datagram);
    return Transcript.socket(datagram) + (segment == null ? "" : " " + segment.connection());
  }

  private void received(Datagram datagram) {
    Client client = clients.get(nameOf(datagram));
    Segment segment = Transcript.segmentOf(datagram);
    if (client == null) {
      return;
    }
    if (segment == null) {
      client.received++;
    } else if (segment.parcel() == client.parcel + 1 && segment.hasContent()) {
      client.parcel++;
      client.received += segment.bytes().length;
      client.isOver |= segment.has(Segment.CLOSED);
    }
  }

  private void sent(Datagram datagram) {
    Segment segment = Transcript.segmentOf(datagram);
    Client known = clients.get(nameOf(datagram));
    if (segment == null && (isTcp || datagram.sourcePort() != port)) {
      leftOut++;
    } else if (segment == null) {
      add(known == null ? newClient(datagram) : known, Kind.SEND, datagram.payload());
    } else if (known == null && segment.kind() == Segment.Kind.OPEN) {
      add(newClient(datagram), Kind.OPEN, NOTHING);
    } else if (known != null && !known.isOver) {
      sent(known, segment);
    }
  }

  private void sent(Client client, Segment segment) {
    if (segment.kind() == Segment.Kind.CLOSE) {
      client.isOver = true;
      add(client, Kind.RESET, NOTHING);
    } else if (segment.offset() == client.offset && segment.hasContent()) {
      client.offset += Math.max(1, segment.bytes().length);
      add(client, segment.bytes().length > 0 ? Kind.SEND : Kind.END, segment.bytes());
    }
  }

  private Client newClient(Datagram first) {
    Client client = new Client(clients.size() + 1);
    clients.put(nameOf(first), client);
    return client;
  }

  private void add(Client client, Kind kind, byte[] bytes) {
    events.add(new Event(timeNs, client.number, kind, client.received, bytes));
  }
}
