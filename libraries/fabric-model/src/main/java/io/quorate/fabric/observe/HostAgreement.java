package io.quorate.fabric.observe;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.RequestPiece;
import io.quorate.hosts.log.Restart;
import io.quorate.hosts.log.RestartMark;
import io.quorate.hosts.log.Ruling;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.Payloads;
import io.quorate.hosts.step.Step;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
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

    default void tick() {}

    default void ruled(Ruling ruling) {}

    /**
     * Called when a restart of all servers from saved files begins, and when that restart succeeds.
     * {@code seed} is the random seed of the new servers.
     */
    default void restart(Step.Seed seed, boolean hasEnded) {}

    /** The servers of a restart are to begin with another seed and time. */
    default void amended(RestartMark.Amendment terms) {}

    /** True if requests count only from the first tick on, which gives the log its seed. */
    default boolean needsSeed() {
      return false;
    }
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
  private long datagrams;
  private long proposedViews;
  private boolean hasSeed;

  /**
   * Tracks, from the ordered log entries, whether the servers are restarting from saved files. Only
   * that state is used, so this clock can be given Paxos slot numbers in place of log offsets.
   */
  private LogEntry.Clock clock = new LogEntry.Clock(0, new Step.Seed(0, 0), 0);

  /** {@code requestId} is null if a retry is a request like any other. */
  public HostAgreement(@Nullable RequestId requestId, Listener listener, ViolationSink report) {
    this.requestId = requestId;
    this.listener = listener;
    this.report = report;
  }

  /** If no replica delivers the same later, the other hosts get something else. */
  @Override
  public void deliveredAhead(int node, Effect.Deliver delivery) {
    delivered(node, delivery);
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    if (!cursor.advance(delivery) || delivery.outcome() != Execution.Outcome.EXECUTED) {
      return;
    }
    if (Stamps.isTick(delivery.value().bytes())) {
      hasSeed = true;
      if (!isRestarting()) {
        listener.tick();
      }
      return;
    }
    RestartMark mark = RestartMark.decode(delivery.value().bytes());
    if (mark != null) {
      follow(mark, delivery.slot());
      return;
    }
    if (View.isProposal(delivery.value().bytes())) {
      proposedViews++;
      return;
    }
    Ruling ruling = Ruling.decode(delivery.value().bytes());
    if (ruling != null) {
      listener.ruled(ruling);
      return;
    }
    byte[] packet = whole(delivery.value().bytes());
    if (packet == null || isRestarting() || (listener.needsSeed() && !hasSeed)) {
      return;
    }
    long session = SessionId.ofSender(delivery.value().session(), packet);
    byte[] payload = Payloads.of(packet);
    datagrams += Payloads.partsOf(packet).size();
    int original = originalOf(session, payload);
    if (original < 0) {
      log.add(payload);
      listener.request(session, payload);
    } else {
      listener.retry(session, original);
    }
  }

  private void follow(RestartMark mark, long slot) {
    long baseBefore = clock.base();
    clock = hasSeed ? Restart.apply(clock, mark, slot + 1, slot) : clock;
    if (mark instanceof RestartMark.Plan plan) {
      listener.restart(plan.seed(), false);
    } else if (mark instanceof RestartMark.Amendment terms) {
      listener.amended(terms);
    } else if (clock.base() != baseBefore) {
      listener.restart(clock.seed(), true);
    }
  }

  /**
   * True while the servers restart from their saved files. The log accepts no requests meanwhile.
   */
  public boolean isRestarting() {
    return clock.restart() != null;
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
    if (!isInPlace(index, payload)) {
      boolean isBeyond = index >= log.size();
      Invariant rule =
          isBeyond ? Invariant.HOSTS_FOLLOW_THE_LOG : Invariant.SAME_PACKETS_IN_THE_SAME_ORDER;
      report.violation(
          rule.broken(misplaced(host, index, payload))
              .at(host)
              .aboutRequest(DuplicateRequestCache.request(payload))
              .aboutRequest(isBeyond ? "" : DuplicateRequestCache.request(log.get((int) index))));
    }
  }

  /** The first of a host's packets that is not the log's, in words; empty if there is none. */
  public String firstMisplaced(String host, List<byte[]> payloads) {
    return IntStream.range(0, payloads.size())
        .filter(index -> !isInPlace(index, payloads.get(index)))
        .mapToObj(index -> misplaced(host, index, payloads.get(index)))
        .findFirst()
        .orElse("");
  }

  private boolean isInPlace(long index, byte[] payload) {
    return index < log.size() && Arrays.equals(log.get((int) index), payload);
  }

  private String misplaced(String host, long index, byte[] payload) {
    String received = "%s received as packet %s '%s'".formatted(host, index, text(payload));
    int place =
        IntStream.range(0, log.size())
            .filter(each -> Arrays.equals(log.get(each), payload))
            .findFirst()
            .orElse(-1);
    String known =
        place < 0
            ? ", which no slot holds"
            : place < index
                ? ", which it has had already as packet " + place
                : ", which is only due as packet " + place;
    if (index >= log.size()) {
      return received + known;
    }
    byte[] right = log.get((int) index);
    String bytes =
        place >= 0
            ? ""
            : " (%s bytes for %s, the first other one is byte %s)"
                .formatted(payload.length, right.length, Arrays.mismatch(right, payload));
    return received + known + "; the log has '" + text(right) + "'" + bytes;
  }

  /** The beginning of a payload, for a message. */
  public static String text(byte[] payload) {
    return new String(payload, 0, Math.min(payload.length, 200), StandardCharsets.ISO_8859_1);
  }

  /** Packets that every service host must have been handed when all is calm. */
  public int expected() {
    return log.size();
  }

  /** Client datagrams that were ordered whole, retries included. */
  public long ordered() {
    return datagrams;
  }

  /** Proposed views that were ordered, whether or not they changed the view. */
  public long proposedViews() {
    return proposedViews;
  }
}
