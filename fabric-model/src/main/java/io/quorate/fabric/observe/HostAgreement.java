package io.quorate.fabric.observe;

import io.quorate.fabric.hosts.Payloads;
import io.quorate.fabric.hosts.RequestId;
import io.quorate.fabric.hosts.RequestPiece;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A service host receives what Paxos has ordered, in that order: each request once, and nothing
 * else. The requests are derived from the deliveries here, and not read from a switch's packet log.
 */
public final class HostAgreement implements Observer {

  /** No run repeats a request after so many others; by then its id may have come round again. */
  private static final int RETRY_REQUESTS_MAX = 1 << 14;

  /** Is told of the requests in their order. */
  public interface Listener {
    Listener NONE = new Listener() {};

    /** {@code session} is a {@link SessionId#ofPacket}. */
    default void request(long session, byte[] payload) {}

    /** The client has repeated the request with this index. */
    default void retry(long session, int index) {}
  }

  private final ViolationSink report;
  private final @Nullable RequestId requestId;
  private final Listener listener;

  /** Payloads of the requests, in slot order, as far as some replica has delivered. */
  private final List<byte[]> log = new ArrayList<>();

  private final Map<RequestPiece.Whole, List<RequestPiece>> pieces = new LinkedHashMap<>();

  /** By session and request id, the index of the latest request. */
  private final Map<String, Integer> latest = new LinkedHashMap<>();

  private final LogCursor cursor = new LogCursor();
  private long retries;

  /** {@code requestId} is null if a retry is a request like any other. */
  public HostAgreement(@Nullable RequestId requestId, Listener listener, ViolationSink report) {
    this.requestId = requestId;
    this.listener = listener;
    this.report = report;
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    if (!cursor.advance(delivery) || delivery.outcome() != Execution.Outcome.EXECUTED) {
      return;
    }
    byte[] packet = whole(delivery.value().bytes());
    if (packet == null) {
      return;
    }
    long session = delivery.value().session();
    byte[] payload = Payloads.of(packet);
    int original = originalOf(session, payload);
    if (original < 0) {
      log.add(payload);
      listener.request(session, payload);
    } else {
      retries++;
      listener.retry(session, original);
    }
  }

  private byte @Nullable [] whole(byte[] value) {
    RequestPiece piece = RequestPiece.read(value);
    if (piece == null) {
      return value;
    }
    List<RequestPiece> known = pieces.computeIfAbsent(piece.whole(), _ -> new ArrayList<>());
    known.add(piece);
    if (known.size() < piece.whole().pieces()) {
      return null;
    }
    pieces.remove(piece.whole());
    return RequestPiece.join(known);
  }

  private int originalOf(long session, byte[] payload) {
    if (requestId == null || payload.length < requestId.offset() + requestId.length()) {
      return -1;
    }
    String id =
        session
            + " "
            + new String(
                payload, requestId.offset(), requestId.length(), StandardCharsets.ISO_8859_1);
    Integer before = latest.get(id);
    if (before != null
        && log.size() - before <= RETRY_REQUESTS_MAX
        && Arrays.equals(log.get(before), payload)) {
      return before;
    }
    latest.put(id, log.size());
    return -1;
  }

  /** What a host's service is to see of the value, or has answered in it; see {@link Payloads}. */
  public static byte[] payload(Value value) {
    return Payloads.of(value.bytes());
  }

  /** A server on which no fault has acted has received its datagram with this index. */
  public void handed(String host, long index, byte[] payload) {
    if (index >= log.size()) {
      report.violation(
          "hosts follow the log", host + " received '" + text(payload) + "', which no slot holds");
    } else if (!Arrays.equals(log.get((int) index), payload)) {
      report.violation(
          "same packets in the same order",
          String.format(
              Locale.ROOT,
              "%s received as packet %d '%s', but the log has '%s'",
              host,
              index,
              text(payload),
              text(log.get((int) index))));
    }
  }

  private static String text(byte[] payload) {
    return new String(payload, 0, Math.min(payload.length, 200), StandardCharsets.ISO_8859_1);
  }

  /** Packets that every service host must have been handed when all is calm. */
  public int expected() {
    return log.size();
  }

  /** Client datagrams that were ordered whole, retries included. */
  public long ordered() {
    return log.size() + retries;
  }
}
