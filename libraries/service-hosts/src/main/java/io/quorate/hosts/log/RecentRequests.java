package io.quorate.hosts.log;

import io.quorate.fabric.packet.Ipv4;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.log.LogEntry.Clock;
import io.quorate.hosts.log.LogEntry.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a delivered value is: a request, a retry of one, a piece of one, a tick, a ruling or
 * a view. The decision depends only on the last {@link #reachBytes} of the log, so every member
 * makes the same one, also after a restart.
 */
final class RecentRequests {

  /** Too few requests fit for a 16-bit id to come round again. */
  private static final long REACH_BYTES_MAX = 4 << 20;

  /**
   * A later repetition is a new request. The edge puts its seconds into the IPv4 identification.
   */
  private static final int RETRY_SECONDS = 30;

  private static final byte[] NOTHING = {};

  private record Id(long socket, String bytes) {}

  private final PacketLog log;
  private final @Nullable RequestId requestId;
  final long reachBytes;

  /** The offset of the latest request with each id, oldest first. */
  private final LinkedHashMap<Id, Long> latest = new LinkedHashMap<>();

  /** The offsets of each packet's pieces, the packet with the oldest last piece first. */
  private final LinkedHashMap<RequestPiece.Whole, List<Long>> pieces = new LinkedHashMap<>();

  RecentRequests(PacketLog log, HostSetup setup) {
    this.log = log;
    this.requestId = setup.requestId();
    this.reachBytes = Math.min(REACH_BYTES_MAX, setup.logBytes() / 2);
    log.scan(
        horizon(),
        (offset, entry) -> {
          remember(offset, entry);
          return true;
        });
  }

  private long horizon() {
    return log.end() - reachBytes;
  }

  /** False while the log, which was begun anew from another member's, is too short to decide. */
  boolean canDecide() {
    return log.start() == 0 || log.start() <= horizon();
  }

  /**
   * The log's next entry, given the value as a {@link Kind#PIECE} or {@link Kind#NOTHING}.
   *
   * @param dropped is told why a value that is not empty becomes nothing
   */
  LogEntry decide(LogEntry value, Consumer<Count> dropped) {
    View before = log.view();
    boolean isView = View.isProposal(value.packet());
    View after = isView ? before.after(value.packet(), log.end()) : before;
    LogEntry entry =
        isView ? entry(value, Kind.NOTHING, 0, NOTHING, log.clock()) : classify(value, dropped);
    return before.isLikeFirst() && after.isLikeFirst() ? entry : entry.withView(after);
  }

  private LogEntry classify(LogEntry value, Consumer<Count> dropped) {
    if (value.kind() == Kind.RANGE) {
      return entry(value, Kind.RANGE, 0, value.packet(), log.clock());
    }
    if (log.clock() != null && Ruling.decode(value.packet()) != null) {
      return entry(value, Kind.RULING, 0, value.packet(), log.clock());
    }
    Clock clock = log.clock();
    RestartMark mark = RestartMark.decode(value.packet());
    if (clock != null && mark != null) {
      return entry(
          value,
          Kind.NOTHING,
          0,
          NOTHING,
          Restart.apply(clock, mark, log.end(), value.position().slot()));
    }
    RequestPiece piece = RequestPiece.read(value.packet());
    byte[] packet = piece == null ? value.packet() : completedBy(piece);
    if (packet == null) {
      return entry(value, Kind.PIECE, 0, value.packet(), log.clock());
    }
    Count fault = fault(packet, piece == null && Stamps.isTick(packet));
    if (fault != null) {
      if (value.packet().length > 0) {
        dropped.accept(fault);
      }
      return entry(value, Kind.NOTHING, 0, NOTHING, log.clock());
    }
    if (Stamps.isTick(packet)) {
      return isOutbid(packet) || log.restart() != null
          ? entry(value, Kind.NOTHING, 0, NOTHING, log.clock())
          : step(value, Kind.TICK, packet, NOTHING);
    }
    byte[] bare = log.clock() == null ? packet : Stamps.unstamped(packet);
    long original = originalOf(bare);
    if (original >= 0) {
      return entry(value, Kind.RETRY, original, bare, log.clock());
    }
    return log.clock() == null
        ? entry(value, Kind.REQUEST, 0, packet, null)
        : step(value, Kind.REQUEST, packet, bare);
  }

  /** Release 0.5.0 drops the offer of a later revision from its log, so every member must. */
  private boolean isOutbid(byte[] tick) {
    Clock offer = Stamps.offer(tick);
    Clock clock = log.clock();
    return offer != null && clock != null && offer.revision() > clock.revision();
  }

  /** Why the log cannot have it; null if it can. Either all steps of a log have a time, or none. */
  private @Nullable Count fault(byte[] packet, boolean isTick) {
    if (!isTick && (packet.length > 0xffff || !Request.isDatagram(packet))) {
      return Count.UNDELIVERABLE;
    }
    boolean hasTime = Stamps.timeNs(packet) != Stamps.NO_TIME;
    if (hasTime == (log.clock() != null)) {
      return isTick || log.restart() == null ? null : Count.REQUEST_IN_RESTART;
    }
    if (log.requests() > 0) {
      return Count.OPTION_DIFFERS;
    }
    return Stamps.offer(packet) == null ? Count.EARLY_REQUEST : null;
  }

  private LogEntry step(LogEntry value, Kind kind, byte[] stamped, byte[] packet) {
    long timeNs = Stamps.timeNs(stamped);
    Clock before =
        Objects.requireNonNullElseGet(
            log.clock(), () -> Objects.requireNonNull(Stamps.offer(stamped)));
    Clock after = before.at(Math.max(before.timeNs(), timeNs));
    return entry(value, kind, before.timeNs(), packet, after);
  }

  private LogEntry entry(
      LogEntry value, Kind kind, long original, byte[] packet, @Nullable Clock clock) {
    long number = log.requests() + (kind == Kind.REQUEST || kind == Kind.TICK ? 1 : 0);
    return new LogEntry(value.position(), value.isLast(), kind, number, original, packet, clock);
  }

  private byte @Nullable [] completedBy(RequestPiece piece) {
    List<Long> earlier =
        pieces.getOrDefault(piece.whole(), List.of()).stream().filter(e -> e >= horizon()).toList();
    if (earlier.size() + 1 != piece.whole().pieces()) {
      return null;
    }
    List<RequestPiece> all = new ArrayList<>(List.of(piece));
    for (long offset : earlier) {
      LogEntry entry = log.entryAt(offset);
      RequestPiece other = entry == null ? null : RequestPiece.read(entry.packet());
      if (other == null) {
        return null;
      }
      all.add(other);
    }
    return RequestPiece.join(all);
  }

  /** The offset of the request that this packet repeats, or -1. */
  private long originalOf(byte[] packet) {
    if (requestId == null) {
      return -1;
    }
    Request request = Request.of(0, 0, packet);
    Long offset = latest.get(idOf(request, requestId));
    LogEntry before = offset == null || offset < horizon() ? null : log.entryAt(offset);
    if (offset == null || before == null) {
      return -1;
    }
    short seconds =
        (short) (Ipv4.identification(packet, 0) - Ipv4.identification(before.packet(), 0));
    boolean isSame =
        Arrays.equals(request.payload(), Request.of(0, 0, before.packet()).payload())
            && Request.destinationPort(packet) == Request.destinationPort(before.packet());
    return isSame && Math.abs(seconds) <= RETRY_SECONDS ? offset : -1;
  }

  private static @Nullable Id idOf(Request request, RequestId place) {
    byte[] payload = request.payload();
    return place.fits(payload)
        ? new Id(
            request.socket(),
            new String(payload, place.offset(), place.length(), StandardCharsets.ISO_8859_1))
        : null;
  }

  /** Call for each entry that the log gets. */
  void remember(long offset, LogEntry entry) {
    RequestPiece piece = entry.kind() == Kind.PIECE ? RequestPiece.read(entry.packet()) : null;
    if (piece != null) {
      List<Long> offsets = pieces.getOrDefault(piece.whole(), new ArrayList<>());
      offsets.add(offset);
      pieces.putLast(piece.whole(), offsets);
    } else if (entry.kind() == Kind.REQUEST && requestId != null) {
      Id id = idOf(Request.of(offset, entry.number(), entry.packet()), requestId);
      if (id != null) {
        latest.putLast(id, offset);
      }
    }
    while (!latest.isEmpty() && latest.firstEntry().getValue() < horizon()) {
      latest.pollFirstEntry();
    }
    while (!pieces.isEmpty() && pieces.firstEntry().getValue().getLast() < horizon()) {
      pieces.pollFirstEntry();
    }
  }
}
