package io.quorate.sim.invariant;

import io.quorate.base.index.SequenceMap;
import io.quorate.fabric.client.SessionPlace;
import io.quorate.fabric.observe.LogCursor;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.SequenceTable;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.hosts.site.Payloads;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers where in the log each client's request was executed first: the order in which
 * operations took effect, as the log has it. It checks nothing.
 */
public final class LogOrder implements Observer {

  /** The place of a request that no replica has executed. */
  public static final long NOWHERE = -1;

  private static final int ID_DIGITS_MAX = 9;

  /** What a process has sent of its session. */
  private static final class Session {
    final int process;
    long latest;
    int requests;

    /** The process's number for each request that it sent, by sequence. */
    final SequenceMap<Integer> numbers = new SequenceMap<>();

    Session(int process) {
      this.process = process;
    }
  }

  /** By session, the processes that share it; none in places that nobody has taken. */
  private final Long2ObjectHashMap<@Nullable Session[]> sessions = new Long2ObjectHashMap<>();

  private final Map<String, Integer> processOfName = new LinkedHashMap<>();

  /** By process, and the number of the request. */
  private final SequenceTable<Long> places = new SequenceTable<>();

  private final LogCursor cursor = new LogCursor();

  /** Values so far, which are as many as places where none holds a batch. */
  private long values;

  /** The answers of a real server so far. */
  private long answers;

  /** A process sends its requests as values of a session that it may share. */
  public void expect(int process, SessionPlace place) {
    sessions
            .computeIfAbsent(place.session(), session -> new @Nullable Session[place.of()])[
            place.index()] =
        new Session(process);
  }

  /**
   * A real server begins to answer a request, such as {@code c1.0 17}. The log does not name such
   * requests, so the order of the answers gives their places.
   */
  public void answering(String request) {
    int space = request.indexOf(' ');
    Integer process = space < 0 ? null : processOfName.get(request.substring(0, space));
    if (process != null) {
      places.of(process).putIfAbsent(Integer.parseInt(request.substring(space + 1)), answers++);
    }
  }

  private @Nullable Session session(Value value) {
    @Nullable Session[] places = sessions.get(value.session());
    return places == null ? null : places[SessionPlace.index(value.sequence(), places.length)];
  }

  /** A process sends its requests as datagrams that begin with its name and their number. */
  public void expect(int process, String name) {
    processOfName.put(name, process);
  }

  /**
   * The place among all values of the log where a request took effect, or {@link #NOWHERE}; where
   * no slot holds a batch, that is its slot.
   *
   * @param request its number, from 1
   */
  public long placeOf(int process, int request) {
    Long place = places.of(process).get(request);
    return place == null ? NOWHERE : place;
  }

  /**
   * A sequence that the process has not sent before is that of its next request. A read that takes
   * no slot is one, too, though it never has a place.
   */
  @Override
  public void asked(byte[] frame) {
    if (sessions.isEmpty() || !(PaxosFrame.read(frame) instanceof Decoded.Frame read)) {
      return;
    }
    switch (read.envelope().message()) {
      case Message.Client(Value value) -> asked(value);
      case Message.Read(Value query) -> asked(query);
      default -> {}
    }
  }

  private void asked(Value value) {
    Session session = session(value);
    if (session != null && (session.requests == 0 || session.latest != value.sequence())) {
      session.latest = value.sequence();
      session.requests++;
      session.numbers.put(value.sequence(), session.requests);
    }
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    if (!cursor.advance(delivery)) {
      return;
    }
    long place = values++;
    if (delivery.outcome() != Execution.Outcome.EXECUTED) {
      return;
    }
    Value value = delivery.value();
    Session session = session(value);
    Integer number = session == null ? null : session.numbers.get(value.sequence());
    if (session != null && number != null) {
      places.of(session.process).putIfAbsent(number, place);
    } else {
      Payloads.partsOf(value.bytes()).forEach(each -> datagram(each, place));
    }
  }

  /** A request that was sent again stands in two places, and the service executes it once. */
  private void datagram(byte[] payload, long place) {
    String text = new String(payload, StandardCharsets.ISO_8859_1);
    int nameEnd = text.indexOf(' ');
    int idEnd = text.indexOf(' ', nameEnd + 1);
    Integer process = nameEnd < 0 ? null : processOfName.get(text.substring(0, nameEnd));
    if (process == null || idEnd < 0 || idEnd - nameEnd - 1 > ID_DIGITS_MAX) {
      return;
    }
    int id = 0;
    for (int i = nameEnd + 1; i < idEnd; i++) {
      if (payload[i] < '0' || payload[i] > '9') {
        return;
      }
      id = 10 * id + payload[i] - '0';
    }
    places.of(process).putIfAbsent(id, place);
  }
}
