package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Ipv4;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The connections that {@code ct} has committed (ovs-actions(7), "ct"). It does what the userspace
 * datapath of Open vSwitch does, with two exceptions: fragments are invalid rather than
 * reassembled, and ICMPv6 errors are invalid rather than related to their connection.
 */
final class ConnectionTable {
  private static final int CONNECTIONS_MAX = 65_536;
  private static final int PORTS_TRIED_MAX = 65_536;

  /** Each connection twice: by what its first packet looked like, and by its answers. */
  private final Map<ConnectionKey, TrackedConnection> connections = new LinkedHashMap<>();

  void clear() {
    connections.clear();
  }

  void flush(int zone) {
    connections.keySet().removeIf(key -> key.zone() == zone);
  }

  /** Puts a frame through; the key's connection fields say afterwards what was found. */
  void track(Frame frame, FlowKey key, Action.Track action, int zone, long nowNs) {
    key.readPayload(frame.bytes());
    if (key.trackedState() != 0 && key.trackedZone() != zone) {
      key.setTracked(0, zone, null);
    }
    ConnectionKey seen = ConnectionKey.read(frame.bytes(), key, zone);
    if (seen == null) {
      relate(frame, key, action, zone, nowNs);
      return;
    }
    TrackedConnection found = find(seen, nowNs);
    boolean reply = found != null && !found.forward.equals(seen);
    if (found != null && reply && action.force()) {
      forget(found);
      found = null;
    }
    int state = key.trackedState() & ~ConnectionState.TRACKED;
    int at = key.transportAt();
    if (found != null) {
      TcpTracking.Outcome outcome =
          found.update(frame.bytes(), at, key.transportEnd(), reply, nowNs);
      if (outcome == TcpTracking.Outcome.ANEW) {
        forget(found);
        found = null;
      }
      state = state(outcome, state, reply);
    }
    if (found == null) {
      state = begins(frame.bytes(), at, seen) ? ConnectionState.NEW : ConnectionState.INVALID;
      if (state == ConnectionState.NEW && action.commit()) {
        found = commit(frame, key, seen, action, nowNs);
        reply = false;
      }
    }
    if (found != null && action.translation() != null) {
      state |= translate(frame, key, found, reply, state);
    }
    key.setTracked(state | ConnectionState.TRACKED, zone, found);
    if (found == null && state == ConnectionState.NEW) {
      key.setOriginal(seen);
    }
  }

  /**
   * An ICMP error belongs to the connection of the packet that it quotes, and does not renew it.
   */
  private void relate(Frame frame, FlowKey key, Action.Track action, int zone, long nowNs) {
    QuotedPacket quoted = QuotedPacket.of(frame.bytes(), key);
    ConnectionKey seen = quoted == null ? null : quoted.reversedKey(frame.bytes(), zone);
    TrackedConnection found = seen == null ? null : find(seen, nowNs);
    if (quoted == null || found == null) {
      key.setTracked(ConnectionState.INVALID | ConnectionState.TRACKED, zone, null);
      return;
    }
    boolean reply = !found.forward.equals(seen);
    int state = ConnectionState.RELATED | (reply ? ConnectionState.REPLY : 0);
    if (action.translation() != null && found.translation != Translation.Kind.AS_COMMITTED) {
      boolean source = (found.translation == Translation.Kind.SOURCE) != reply;
      quoted.translate(frame, reply ? found.forward : found.backward, source);
      state |= source ? ConnectionState.SOURCE_TRANSLATED : ConnectionState.DESTINATION_TRANSLATED;
    }
    key.setTracked(state | ConnectionState.TRACKED, zone, found);
  }

  private static int state(TcpTracking.Outcome outcome, int before, boolean reply) {
    return switch (outcome) {
      case VALID ->
          (before & ~ConnectionState.NEW)
              | ConnectionState.ESTABLISHED
              | (reply ? ConnectionState.REPLY : 0);
      case INVALID -> ConnectionState.INVALID;
      case OPENING -> before | ConnectionState.NEW;
      case ANEW -> before;
    };
  }

  private static boolean begins(byte[] frame, int at, ConnectionKey seen) {
    if (seen.isIcmp()) {
      return seen.isRequest();
    }
    return seen.protocol() != Ipv4.PROTOCOL_TCP || TcpTracking.mayBegin(frame, at);
  }

  private @Nullable TrackedConnection find(ConnectionKey key, long nowNs) {
    TrackedConnection found = connections.get(key);
    if (found != null && found.isOver(nowNs)) {
      forget(found);
      return null;
    }
    return found;
  }

  private void forget(TrackedConnection gone) {
    connections.remove(gone.forward);
    connections.remove(gone.backward);
  }

  /** Forgets what has timed out. */
  void expire(long nowNs) {
    connections.values().removeIf(each -> each.isOver(nowNs));
  }

  private @Nullable TrackedConnection commit(
      Frame frame, FlowKey key, ConnectionKey seen, Action.Track action, long nowNs) {
    if (connections.size() >= 2 * CONNECTIONS_MAX) {
      expire(nowNs);
    }
    Translation translation = action.translation();
    ConnectionKey answers =
        translation == null || translation.kind() == Translation.Kind.AS_COMMITTED
            ? seen.reversed()
            : answers(seen, translation, nowNs);
    if (answers == null || connections.size() >= 2 * CONNECTIONS_MAX) {
      return null;
    }
    TrackedConnection made =
        new TrackedConnection(
            seen,
            answers,
            translation == null ? Translation.Kind.AS_COMMITTED : translation.kind(),
            frame.bytes(),
            key.transportAt(),
            key.transportEnd(),
            nowNs);
    connections.put(seen, made);
    connections.put(answers, made);
    return made;
  }

  /** A reply key that no other connection has; null if all are taken. */
  private @Nullable ConnectionKey answers(ConnectionKey seen, Translation how, long nowNs) {
    ConnectionKey plain = seen.reversed();
    boolean source = how.kind() == Translation.Kind.SOURCE;
    Bits128 address = source ? seen.source() : seen.destination();
    if (!how.from().isZero()) {
      long size = how.to().low() - how.from().low() + 1;
      long hash = HashFields.mix(seen.source().low() ^ seen.destination().low());
      long offset = size <= 1 ? 0 : Long.remainderUnsigned(hash, size);
      address = new Bits128(how.from().high(), how.from().low() + offset);
    }
    ConnectionKey moved = source ? toward(plain, address) : from(plain, address);
    if (seen.isIcmp()) {
      return find(moved, nowNs) == null ? moved : null;
    }
    if (!source && how.portFrom() != 0) {
      for (int port = how.portFrom(); port <= how.portTo(); port++) {
        ConnectionKey one = moved.with(moved.destination(), port, moved.destinationPort());
        if (find(one, nowNs) == null) {
          return one;
        }
      }
    }
    return withFreePort(moved, seen.sourcePort(), source ? how : Translation.AS_COMMITTED, nowNs);
  }

  private static ConnectionKey toward(ConnectionKey plain, Bits128 address) {
    return plain.with(address, plain.sourcePort(), plain.destinationPort());
  }

  private static ConnectionKey from(ConnectionKey plain, Bits128 address) {
    return toward(plain.reversed(), address).reversed();
  }

  /** The sender keeps its port if it can; else it gets the next free one of its kind. */
  private @Nullable ConnectionKey withFreePort(
      ConnectionKey moved, int port, Translation how, long nowNs) {
    int first = how.portFrom() != 0 ? how.portFrom() : port < 512 ? 1 : port < 1024 ? 600 : 1024;
    int last = how.portFrom() != 0 ? how.portTo() : port < 512 ? 511 : port < 1024 ? 1023 : 65535;
    int next = how.portFrom() != 0 ? first : port;
    for (int tried = 0; tried <= Math.min(last - first, PORTS_TRIED_MAX); tried++) {
      ConnectionKey one = moved.with(moved.destination(), moved.sourcePort(), next);
      if (find(one, nowNs) == null) {
        return one;
      }
      next = next >= last ? first : next + 1;
    }
    return null;
  }

  /**
   * Writes the addresses that the other side knows; the state's bits for it.
   *
   * @param state a packet is translated once in a zone
   */
  private static int translate(
      Frame frame, FlowKey key, TrackedConnection of, boolean reply, int state) {
    int done = ConnectionState.SOURCE_TRANSLATED | ConnectionState.DESTINATION_TRANSLATED;
    if (of.translation == Translation.Kind.AS_COMMITTED || (state & done) != 0) {
      return 0;
    }
    boolean source = (of.translation == Translation.Kind.SOURCE) != reply;
    ConnectionKey written = (reply ? of.forward : of.backward).reversed();
    FlowKey there = new FlowKey();
    there.copyFrom(key);
    boolean v6 = key.ipv6At() >= 0;
    Field address =
        source ? v6 ? Field.IPV6_SRC : Field.IP_SRC : v6 ? Field.IPV6_DST : Field.IP_DST;
    Bits128 value = source ? written.source() : written.destination();
    HeaderWriter.set(frame, there, address, value, address.allOnes());
    if (!written.isIcmp()) {
      HeaderWriter.set(frame, there, Field.TP_SRC, written.sourcePort(), Field.TP_SRC.ones());
      HeaderWriter.set(frame, there, Field.TP_DST, written.destinationPort(), Field.TP_DST.ones());
    }
    return source ? ConnectionState.SOURCE_TRANSLATED : ConnectionState.DESTINATION_TRANSLATED;
  }
}
