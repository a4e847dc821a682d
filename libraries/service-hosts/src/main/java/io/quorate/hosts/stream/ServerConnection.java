package io.quorate.hosts.stream;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A client's connection, as a Java server has it. Use it only during a step. Once it is closed, by
 * either side, all methods do nothing.
 */
public final class ServerConnection {

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Parcel(long number, int flags, byte[] bytes) {}

  final int edge;
  final long number;
  final int place;
  private final int address;
  private final int port;
  private final long token;

  /** How much of the input the server has got. */
  private long taken;

  private boolean isPaused;
  private boolean hasInputEnded;

  /** What the server has sent, and no parcel has yet. */
  private final ArrayDeque<ByteBuffer> unsent = new ArrayDeque<>();

  private long unsentBytes;

  /** The flags that end a stream: as they hold, and as parcels have said. */
  private int ending;

  private int toldEnding;

  /** The parcels that the client is not known to have. */
  private final ArrayDeque<Parcel> window = new ArrayDeque<>();

  private int windowBytes;
  private long parcels;

  /** The parcels after this one are sent when the step ends. */
  private long sent;

  /** Whether the step ends with a segment even without a parcel, and the stamp that it answers. */
  private boolean owesAnswer;

  private long stamp;
  private boolean mayDiffer;

  ServerConnection(Segment open, int address, int port, long token, int place) {
    this.place = place;
    this.edge = open.edge();
    this.number = open.connection();
    this.address = address;
    this.port = port;
    this.token = token;
  }

  /** The client's IPv4 address. */
  public int address() {
    return address;
  }

  /** The client's port. */
  public int port() {
    return port;
  }

  /** The number of the step that has opened it, which no other connection has. */
  public long token() {
    return token;
  }

  /** The bytes wait for as long as the client does not read; see {@link #unsentBytes}. */
  public void send(byte[] bytes) {
    if (ending == 0 && bytes.length > 0) {
      unsent.add(ByteBuffer.wrap(bytes.clone()));
      unsentBytes += bytes.length;
    }
  }

  public long unsentBytes() {
    return unsentBytes;
  }

  /** While it is paused, the server gets none of its input. */
  public void pause(boolean on) {
    isPaused = on;
  }

  /** The client gets what was sent, and then the end. It may still send. */
  public void shutdownOutput() {
    ending |= Segment.END | (hasInputEnded ? Segment.CLOSED : 0);
  }

  /** The client gets what was sent, and then the end. Further input is discarded. */
  public void close() {
    ending |= Segment.END | Segment.CLOSED;
  }

  /** As {@link #close}, but the client gets a reset in place of an end that was not sent yet. */
  public void reset() {
    ending |= Segment.END | Segment.CLOSED | (ending == 0 ? Segment.RESET : 0);
  }

  // ---------------------------------------------------------------- its segments

  void answer(Segment asked) {
    owesAnswer = true;
    stamp = asked.stamp();
    mayDiffer = asked.has(Segment.MAY_DIFFER);
  }

  /** True if the present step has brought a segment that awaits its answer. */
  boolean isAsked() {
    return stamp != 0;
  }

  /** The edge cannot know of a lost parcel that no other follows. */
  void announceParcels() {
    owesAnswer = !window.isEmpty();
  }

  void take(Segment data, ServerStreams.Program program) {
    while (!window.isEmpty() && window.element().number() <= data.parcel()) {
      windowBytes -= window.remove().bytes().length;
    }
    if (data.has(Segment.AGAIN)) {
      sent = parcels - window.size();
    }
    boolean isRead = (ending & Segment.CLOSED) == 0;
    long known = taken - data.offset();
    if (known < 0 || hasInputEnded || (isPaused && isRead)) {
      return;
    }
    if (known < data.bytes().length) {
      taken = data.offset() + data.bytes().length;
      if (isRead) {
        program.received(this, Arrays.copyOfRange(data.bytes(), (int) known, data.bytes().length));
      }
    } else if (known == 0 && data.has(Segment.END)) {
      taken++;
      hasInputEnded = true;
      ending |= ending == 0 ? 0 : Segment.CLOSED;
      if (isRead) {
        program.ended(this);
      }
    }
  }

  /**
   * Its segments of the step that ends. Only the last answers, so the edge waits for all.
   *
   * @param hasRoom false to only announce new parcels
   */
  List<Segment> finishStep(boolean hasRoom) {
    if (window.size() < Segment.WINDOW_PARCELS) {
      makeParcels();
    }
    List<Segment> segments = new ArrayList<>();
    for (Parcel each : window) {
      if (each.number() > sent && hasRoom) {
        segments.add(segment(each));
      }
    }
    if ((owesAnswer || sent < parcels) && segments.isEmpty()) {
      segments.add(segment(new Parcel(parcels, 0, Segment.NOTHING)));
    }
    sent = parcels;
    owesAnswer = false;
    stamp = 0;
    mayDiffer = false;
    return segments;
  }

  private void makeParcels() {
    boolean isUncut =
        mayDiffer
            && unsentBytes <= Segment.UNCUT_BYTES_MAX
            && windowBytes + unsentBytes < Segment.WINDOW_BYTES;
    int most = isUncut ? Segment.UNCUT_BYTES_MAX : Segment.PARCEL_BYTES_MAX;
    // The library finds the end by a read, which needs room in the window.
    while (windowBytes < Segment.WINDOW_BYTES && (unsentBytes > 0 || ending != toldEnding)) {
      int room = Math.min(most, Segment.WINDOW_BYTES - windowBytes);
      byte[] bytes = new byte[(int) Math.min(room, unsentBytes)];
      for (int at = 0; at < bytes.length; ) {
        int count = Math.min(unsent.element().remaining(), bytes.length - at);
        if (!unsent.element().get(bytes, at, count).hasRemaining()) {
          unsent.remove();
        }
        at += count;
      }
      unsentBytes -= bytes.length;
      windowBytes += bytes.length;
      toldEnding = unsentBytes == 0 && windowBytes < Segment.WINDOW_BYTES ? ending : 0;
      int flags = toldEnding | (isUncut ? Segment.MAY_DIFFER : 0);
      window.add(new Parcel(++parcels, flags, bytes));
    }
  }

  private Segment segment(Parcel of) {
    long answered = of.number() == parcels ? stamp : 0;
    return new Segment(
        Segment.Kind.DATA,
        of.flags(),
        edge,
        answered,
        number,
        token,
        taken,
        of.number(),
        of.bytes());
  }
}
