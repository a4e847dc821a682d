package io.quorate.node.link;

import io.quorate.node.spi.EventLoop;
import io.quorate.node.spi.Parcel;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The bulk data for one connection. It leaves as fast as receipts open the {@link SendWindow}, and
 * long frames leave in pieces. Lanes take turns, but only one frame at a time is in pieces.
 */
final class BulkSender {

  /** The parts of an election timeout that bulk data may delay a heartbeat by. */
  private static final int DELAY_SHARE = 10;

  /** The parts of an election timeout after which the last bytes are followed by a probe. */
  private static final int PROBE_SHARE = 25;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Waiting(Parcel parcel, byte[] frame) {}

  private record Sent(Parcel parcel, long end) {}

  private record Probe(long position, long sentNs) {}

  private final EventLoop loop;
  private final ObjIntConsumer<byte[]> connection;
  private final long timeoutNs;
  private final long queueBytesMax;
  private final SendWindow window;

  /** The lanes in which frames wait, in the order of their turns. */
  private final SequencedMap<Long, Deque<Waiting>> lanes = new LinkedHashMap<>();

  private final Deque<Sent> unconfirmed = new ArrayDeque<>();
  private final Set<Parcel> underWay = new HashSet<>();
  private final Deque<Probe> probes = new ArrayDeque<>();

  /** The frame that is leaving in pieces, and how much of it has left. */
  private @Nullable Waiting cut;

  private int cutBytes;
  private byte[] piece = {};

  // Positions count the bytes of bulk data since the connection began.
  private long sent;
  private long probed;
  private long confirmed;

  private volatile long queuedBytes;

  /** When the last receipt came, or data began to flow. */
  private long movedNs;

  private boolean isTimerSet;
  private boolean closed;

  BulkSender(
      EventLoop loop, ObjIntConsumer<byte[]> connection, long timeoutNs, long queueBytesMax) {
    this.loop = loop;
    this.connection = connection;
    this.timeoutNs = timeoutNs;
    this.queueBytesMax = queueBytesMax;
    this.window = new SendWindow(timeoutNs / DELAY_SHARE, queueBytesMax / 2);
    this.movedNs = loop.nanoTime();
  }

  /** Drops the frame if the queue is full, or if one of this name is still on its way. */
  void send(Parcel parcel, byte[] frame, int length) {
    if ((queuedBytes > 0 && queuedBytes + length > queueBytesMax) || !underWay.add(parcel)) {
      return;
    }
    if (sent == confirmed) {
      if (!isMoving()) {
        window.restart();
      }
      movedNs = loop.nanoTime();
    }
    if (lanes.isEmpty() && hasRoom() && length <= window.pieceBytes()) {
      unconfirmed.add(new Sent(parcel, sent + length));
      transmit(frame, length, length);
    } else {
      lanes
          .computeIfAbsent(parcel.lane(), _ -> new ArrayDeque<>())
          .add(new Waiting(parcel, Arrays.copyOf(frame, length)));
      setQueuedBytes(queuedBytes + length);
      drain();
    }
  }

  /** Only the event loop writes it. */
  private void setQueuedBytes(long bytes) {
    queuedBytes = bytes;
  }

  private boolean hasRoom() {
    return sent - confirmed < window.bytes();
  }

  private void drain() {
    while (!lanes.isEmpty() && hasRoom()) {
      Map.Entry<Long, Deque<Waiting>> lane = lanes.pollFirstEntry();
      lanes.putLast(lane.getKey(), lane.getValue());
      takeTurn(lane.getValue());
    }
  }

  @SuppressWarnings("ReferenceEquality") // It is this very frame that is in pieces.
  private void takeTurn(Deque<Waiting> lane) {
    Waiting next = lane.element();
    byte[] frame = next.frame();
    if (next != cut && frame.length <= window.pieceBytes()) {
      finish(lane, frame.length);
      transmit(frame, frame.length, frame.length);
    } else if (cut == null || next == cut) {
      int offset = cutBytes;
      int count = Math.min(window.pieceBytes(), frame.length - offset);
      boolean isLast = offset + count == frame.length;
      cut = isLast ? null : next;
      cutBytes = isLast ? 0 : offset + count;
      if (isLast) {
        finish(lane, count);
      }
      int length = LinkFrames.PIECE_HEADER_BYTES + count;
      piece = piece.length < length ? new byte[length] : piece;
      LinkFrames.piece(frame, offset, count, piece);
      transmit(piece, length, count);
    }
  }

  /** Takes a frame out of its lane, just before its last bytes leave. */
  private void finish(Deque<Waiting> lane, int lastBytes) {
    Waiting leaving = lane.remove();
    unconfirmed.add(new Sent(leaving.parcel(), sent + lastBytes));
    setQueuedBytes(queuedBytes - leaving.frame().length);
    if (lane.isEmpty()) {
      lanes.remove(leaving.parcel().lane());
    }
  }

  private void transmit(byte[] bytes, int length, int counted) {
    connection.accept(bytes, length);
    sent += counted;
    if (sent - probed >= window.pieceBytes() || !hasRoom()) {
      probe();
    }
    setTimer();
  }

  private void probe() {
    if (sent > probed) {
      probed = sent;
      probes.add(new Probe(sent, loop.nanoTime()));
    }
    byte[] probe = LinkFrames.probe(sent, lanes.keySet());
    connection.accept(probe, probe.length);
  }

  private void setTimer() {
    if (!isTimerSet) {
      isTimerSet = true;
      loop.schedule(this::onTimer, timeoutNs / PROBE_SHARE);
    }
  }

  /** A full queue of the connection may have dropped a probe or its receipt. */
  private void onTimer() {
    isTimerSet = false;
    if (!closed && sent > confirmed) {
      if (sent > probed || !isMoving()) {
        probe();
      }
      setTimer();
    }
  }

  void onReceipt(long position) {
    Probe answered = null;
    while (position <= probed && !probes.isEmpty() && probes.element().position() <= position) {
      answered = probes.remove();
    }
    if (answered != null) {
      movedNs = loop.nanoTime();
      window.confirmed(
          answered.position() - confirmed, movedNs - answered.sentNs(), !lanes.isEmpty());
      confirmed = answered.position();
      while (!unconfirmed.isEmpty() && unconfirmed.element().end() <= confirmed) {
        underWay.remove(unconfirmed.remove().parcel());
      }
      drain();
    }
  }

  boolean isUnderWay(Parcel parcel) {
    return underWay.contains(parcel);
  }

  boolean isSending(long lane) {
    return lanes.containsKey(lane) && isMoving();
  }

  private boolean isMoving() {
    return loop.nanoTime() - movedNs < timeoutNs;
  }

  /** Any thread may ask. */
  long queuedBytes() {
    return queuedBytes;
  }

  void close() {
    closed = true;
  }
}
