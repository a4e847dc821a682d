package io.quorate.hosts.stream;

import io.quorate.hosts.stream.Segment.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One client's TCP connection, at the client's switch. The switch reads from the client only while
 * the servers accept input. It acknowledges a chunk of the servers' output only once the client's
 * socket has taken the chunk. So a slow side slows the other side down.
 *
 * <p>If data is still unacknowledged or missing after the servers have answered the latest segment,
 * the data is lost or the server is not reading. The switch then sends or requests the data again:
 * at once if the connection has made progress, and otherwise after a timeout.
 *
 * <p>Input is kept in pieces that fit one Ethernet frame. New input may travel as one long segment
 * of several pieces, but each piece is retransmitted alone.
 */
final class EdgeConnection {

  private static final int PIECES_MAX = 32;

  /** So many parcels make an answer long; full ones are a quarter of a window. */
  private static final int LONG_PARCELS = Segment.WINDOW_BYTES / 4 / Segment.PARCEL_BYTES_MAX;

  /** Input that the servers are not known to have; without bytes, its end. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Piece(long offset, byte[] bytes) {

    long end() {
      return offset + Math.max(1, bytes.length);
    }

    List<Piece> cut(int bytesMax) {
      if (bytes.length <= bytesMax) {
        return List.of(this);
      }
      List<Piece> pieces = new ArrayList<>();
      for (int at = 0; at < bytes.length; at += bytesMax) {
        int end = Math.min(bytes.length, at + bytesMax);
        pieces.add(new Piece(offset + at, Arrays.copyOfRange(bytes, at, end)));
      }
      return pieces;
    }
  }

  final ClientSocket socket;
  long number;

  /** When to call {@link #timedOut}. */
  long dueNs = Long.MAX_VALUE;

  private final StreamEdge.Setup setup;
  private final Pace pace;

  /** What it sends: it opens, carries data, and closes, in this order. */
  private Kind phase = Kind.OPEN;

  private long token;

  private final List<Piece> input = new ArrayList<>();
  private long inputBytes;
  private boolean hasInputEnded;

  /** How many of the pieces have been sent since the last repair, and how many may be. */
  private int sent;

  private int allowed = PIECES_MAX;

  /** The parcels that have come, and that the client has not got in full; by their numbers. */
  private final TreeMap<Long, Segment> parcels = new TreeMap<>();

  /** The highest parcel that the servers have named, and how many the client has got. */
  private long announced;

  private long delivered;

  /** The highest parcel when the client last sent input, and when a segment was last answered. */
  private long announcedAtInput;

  private long announcedAtAnswer;

  /** The bytes of the next parcel that the client has got. */
  private int written;

  /** What the client has got since the latest segment said so. */
  private int unacknowledgedParcels;

  private int unacknowledgedBytes;

  /** That of the latest segment. */
  private long stamp;

  private int underWay;
  private int timeouts;

  /** True if the latest timeout was that of a segment, and not of a server that does not read. */
  private boolean wasLost;

  private boolean hasProgress;
  private boolean mustSend = true;
  private boolean wantsParcelsAgain;
  private boolean mayDiffer;

  private boolean doServersJoin;
  private boolean doServersTakeLong;

  /**
   * How many Ethernet frames this connection's segments in flight take beyond one frame each. Flow
   * control counts these extra frames against the switch's send window.
   */
  private int furtherPieces;

  /** True from a repair until the next segment. */
  private boolean isRepairing;

  /** True if the latest segment has repeated anything. */
  private boolean wasRepetition;

  EdgeConnection(ClientSocket socket, long number, StreamEdge.Setup setup, Pace pace) {
    this.socket = socket;
    this.number = number;
    this.setup = setup;
    this.pace = pace;
  }

  boolean isOpening() {
    return phase == Kind.OPEN;
  }

  /** True if it carries data, and a step before this one has opened it. */
  boolean isOpenSinceBefore(long step) {
    return phase == Kind.DATA && token < step;
  }

  /** True once its socket is gone, and only the servers have yet to forget it. */
  boolean isClosing() {
    return phase == Kind.CLOSE;
  }

  /**
   * True if the latest segment may share an entry with other connections' segments. A repetition
   * goes alone: a shared entry may have failed by another connection's fault, such as a fatal
   * request or an answer on which the hosts differ.
   */
  boolean mayJoin() {
    return doServersJoin && phase == Kind.DATA && !wasRepetition && !mayDiffer;
  }

  /** True if the client's new input may go into a log entry longer than one Ethernet frame. */
  boolean mayBeLong(long nowNs) {
    return doServersTakeLong && pace.allowsLongEntries(nowNs);
  }

  int underWay() {
    return underWay;
  }

  Turns.Demand demand() {
    if (phase != Kind.DATA) {
      return Turns.Demand.NOTHING;
    } else if (announced - announcedAtInput >= LONG_PARCELS) {
      return mustSend ? Turns.Demand.MUCH : Turns.Demand.UNKNOWN;
    }
    return announced == 0 ? Turns.Demand.UNKNOWN : Turns.Demand.LITTLE;
  }

  // ---------------------------------------------------------------- to the servers

  /** The next segment of this TCP connection to send to the servers; null if none is due now. */
  @Nullable Segment next(long nowNs, ReadBuffers buffers) {
    Piece piece = null;
    long readBefore = inputBytes;
    if (phase == Kind.DATA && sent == input.size() && sent < allowed && !hasInputEnded) {
      piece = read(buffers.upTo(mayBeLong(nowNs) ? Math.min(allowed - sent, pace.room()) : 1));
    } else if (phase == Kind.DATA && (input.isEmpty() || timeouts > 0) && socket.isBroken()) {
      reset(); // No read would find that out: the input has ended, or the server does not take it.
    }
    if (piece == null && sent < Math.min(allowed, input.size())) {
      piece = sendNextPiece();
    }
    if (piece == null && !mustSend) {
      return null;
    }
    wasRepetition = isRepairing || (piece != null && piece.offset() < readBefore);
    isRepairing = false;
    byte[] bytes = piece == null ? Segment.NOTHING : piece.bytes();

    int flags =
        (piece != null && bytes.length == 0 ? Segment.END : 0)
            | (wantsParcelsAgain ? Segment.AGAIN : 0)
            | (mayDiffer ? Segment.MAY_DIFFER : 0);
    mustSend = false;
    wantsParcelsAgain = false;
    unacknowledgedParcels = 0;
    unacknowledgedBytes = 0;
    // A segment holds its place in the pace until its timeout, so only an outage may prolong that.
    timeouts = wasLost && pace.hasAnswerSince(stamp) ? 0 : timeouts;
    wasLost = false;
    dueNs = underWay == 0 ? Math.min(dueNs, nowNs + pace.timeoutNs(timeouts)) : dueNs;
    setUnderWay(underWay + 1);
    stamp = Math.max(stamp + 1, nowNs);
    long offset = piece == null ? 0 : piece.offset();
    return new Segment(phase, flags, setup.edge(), stamp, number, token, offset, delivered, bytes);
  }

  private Piece sendNextPiece() {
    Piece piece = input.get(sent++);
    mayDiffer |= piece.bytes().length > 0 && setup.mayDiffer().test(piece.bytes());
    return piece;
  }

  /** Reads the client's new input, and records that input as sent; null if there is none. */
  private @Nullable Piece read(byte[] buffer) {
    int count = socket.read(buffer);
    if (count == ClientSocket.BROKEN) {
      reset();
    }
    if (count == ClientSocket.BROKEN || count == 0) {
      return null;
    }
    hasInputEnded = count == ClientSocket.END;
    announcedAtInput = announced;
    Piece whole = new Piece(inputBytes, Arrays.copyOf(buffer, Math.max(0, count)));
    inputBytes = whole.end();
    input.addAll(whole.cut(setup.pieceBytesMax()));
    setFurtherPieces(furtherPieces + input.size() - sent - 1);
    while (sent < input.size()) {
      var _ = sendNextPiece();
    }
    return whole;
  }

  private void setFurtherPieces(int count) {
    pace.addFurtherPieces(count - furtherPieces);
    furtherPieces = count;
  }

  private void setUnderWay(int segments) {
    setFurtherPieces(segments == 0 ? 0 : Math.min(furtherPieces, sent));
    pace.add(segments - underWay);
    underWay = segments;
  }

  void timedOut(long nowNs) {
    wasLost = underWay > 0;
    if (wasLost) {
      pace.halve();
      pace.lost(nowNs);
    }
    timeouts++;
    repair();
  }

  /** Sends one piece first, because the server may not read. */
  private void repair() {
    setUnderWay(0);
    dueNs = Long.MAX_VALUE;
    sent = 0;
    allowed = 1;
    isRepairing = true;
    mustSend = true;
    wantsParcelsAgain = lacksParcels();
    hasProgress = false;
  }

  private boolean lacksParcels() {
    return delivered + parcels.size() < announced;
  }

  /** The servers have had a higher number of this edge first, so it opens under another. */
  void renumber(long next) {
    number = next;
    timeouts = 0;
    repair();
  }

  // ---------------------------------------------------------------- from the servers

  /** Takes one of the kind {@link Kind#DATA}. */
  void take(Segment answer, long nowNs) {
    if (phase == Kind.OPEN) {
      phase = Kind.DATA;
      token = answer.token();
      doServersJoin = answer.has(Segment.JOINS);
      doServersTakeLong = answer.has(Segment.TAKES_LONG);
      allowed = PIECES_MAX;
    } else if (phase == Kind.CLOSE || answer.token() != token) {
      return;
    }
    while (!input.isEmpty() && input.getFirst().end() <= answer.offset()) {
      input.removeFirst();
      sent = Math.max(0, sent - 1);
      allowed = PIECES_MAX;
      progress();
    }
    if (answer.parcel() > announced) {
      announced = answer.parcel();
      progress();
    }
    if (!answer.hasContent()) {
      // A heartbeat has found parcels that the servers would otherwise keep.
      mustSend |= answer.stamp() == 0 && unacknowledgedParcels > 0;
    } else if (answer.parcel() > delivered
        && parcels.putIfAbsent(answer.parcel(), answer) == null) {
      progress();
    }
    if (answer.stamp() != 0) {
      answered(answer.stamp(), nowNs);
    }
    if (underWay == 0) {
      settle(nowNs);
    }
  }

  private void progress() {
    hasProgress = true;
    timeouts = 0;
  }

  private void answered(long answeredStamp, long nowNs) {
    pace.answered(answeredStamp, nowNs, announced - announcedAtAnswer >= LONG_PARCELS);
    announcedAtAnswer = announced;
    if (underWay > 0) {
      setUnderWay(answeredStamp == stamp ? 0 : Math.max(1, underWay - 1));
      dueNs = nowNs + pace.timeoutNs(timeouts);
    }
  }

  /** No segment is under way. */
  private void settle(long nowNs) {
    if (sent == 0 && !lacksParcels()) {
      dueNs = Long.MAX_VALUE;
      timeouts = 0;
      mayDiffer &= mustSend || !input.isEmpty();
    } else if (hasProgress) {
      repair();
    } else {
      dueNs = Math.min(dueNs, nowNs + pace.timeoutNs(timeouts));
    }
  }

  // ---------------------------------------------------------------- to the client

  /** Gives the client the parcels that are next, as far as its socket takes them. */
  void write() {
    for (Segment next = parcels.get(delivered + 1);
        next != null && writes(next.bytes());
        next = parcels.get(delivered + 1)) {
      parcels.remove(++delivered);
      unacknowledgedParcels++;
      unacknowledgedBytes += next.bytes().length;
      if (next.has(Segment.RESET)) {
        reset();
      } else if (next.has(Segment.CLOSED)) {
        socket.close();
        beginToClose();
      } else if (next.has(Segment.END)) {
        socket.shutdownOutput();
      }
    }
    mustSend |=
        unacknowledgedParcels >= Segment.WINDOW_PARCELS / 2
            || unacknowledgedBytes >= Segment.WINDOW_BYTES / 2;
  }

  /** True if the socket has taken the rest of these bytes. */
  private boolean writes(byte[] bytes) {
    int count = written < bytes.length ? socket.write(bytes, written) : 0;
    if (count == ClientSocket.BROKEN) {
      reset();
      return false;
    }
    boolean isWhole = written + count == bytes.length;
    written = isWhole ? 0 : written + count;
    return isWhole;
  }

  /** Resets the client, unless its socket is gone, and has the servers forget the connection. */
  void reset() {
    if (phase != Kind.CLOSE) {
      socket.reset();
      beginToClose();
    }
  }

  private void beginToClose() {
    phase = Kind.CLOSE;
    input.clear();
    parcels.clear();
    announced = delivered;
    unacknowledgedParcels = 0;
    unacknowledgedBytes = 0;
    timeouts = 0;
    repair();
  }

  /** The servers do not have the connection. */
  void forget() {
    reset();
    repair();
    mustSend = false;
  }
}
