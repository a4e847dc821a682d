package io.quorate.fabric.hosts;

import io.quorate.fabric.hosts.LogEntry.Kind;
import io.quorate.fabric.packet.Ipv4;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a delivered value is: a request, a retry of one, or a piece of one. The decision
 * depends only on the last {@link #reachBytes} of the log, so every member makes the same one, also
 * after a restart.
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

  /** The log's next entry, given the value as a {@link Kind#PIECE} or {@link Kind#NOTHING}. */
  LogEntry decide(LogEntry value) {
    RequestPiece piece = RequestPiece.read(value.packet());
    byte[] packet = piece == null ? value.packet() : completedBy(piece);
    if (packet == null) {
      return entry(value, Kind.PIECE, 0, value.packet());
    }
    if (packet.length > 0xffff || !Request.isDatagram(packet)) {
      return entry(value, Kind.NOTHING, 0, NOTHING);
    }
    long original = originalOf(packet);
    return original < 0
        ? entry(value, Kind.REQUEST, 0, packet)
        : entry(value, Kind.RETRY, original, packet);
  }

  private LogEntry entry(LogEntry value, Kind kind, long original, byte[] packet) {
    long number = log.requests() + (kind == Kind.REQUEST ? 1 : 0);
    return new LogEntry(value.position(), value.isLast(), kind, number, original, packet);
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
    boolean isSame = Arrays.equals(request.payload(), Request.of(0, 0, before.packet()).payload());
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
