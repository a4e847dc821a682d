package io.quorate.hosts.stream;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Writes and reads a datagram with several data {@link Segment}s of one edge. Their requests then
 * share an entry of the log, a step and a vote. A header holds only the differences from the header
 * before it, which take about ten bytes. docs/internals/wire-format.md has the layout, and joined.c
 * does the same for real servers.
 */
public final class Joined {

  /** The type byte that begins a datagram in which several TCP segments are batched. */
  private static final byte MARK = 0x15;

  private static final int START_BYTES = 3;
  private static final int FIELDS = 6;
  private static final int HEADER_BYTES_MAX = 1 + 10 * FIELDS;

  /** A byte holds so many bits of a number, and its top bit says that more bytes follow. */
  private static final int BITS = 7;

  private static final int MORE = 1 << BITS;

  private final ByteBuffer out;
  private final int bytesMax;
  private long[] previous = new long[FIELDS];

  public Joined(int edge, int bytesMax) {
    this.bytesMax = bytesMax;
    this.out = ByteBuffer.allocate(START_BYTES + bytesMax + HEADER_BYTES_MAX);
    out.put(MARK).putShort((short) edge);
  }

  /** Adds the segment; false if the datagram would become too long. */
  public boolean add(Segment data) {
    return add(data, bytesMax);
  }

  /** Appends a segment; false if the datagram would then exceed {@code limitBytes}. */
  boolean add(Segment data, int limitBytes) {
    assert data.kind() == Segment.Kind.DATA && data.edge() == out.getShort(1);
    long[] fields = {
      data.stamp(),
      data.connection(),
      data.token(),
      data.offset(),
      data.parcel(),
      data.bytes().length
    };
    out.mark().put((byte) data.flags());
    for (int i = 0; i < FIELDS; i++) {
      putDifference(fields[i] - previous[i]);
    }
    if (out.position() + data.bytes().length > limitBytes) {
      out.reset();
      return false;
    }
    out.put(data.bytes());
    previous = fields;
    return true;
  }

  /** The sign goes into the lowest bit, so that small negative numbers are short too. */
  private void putDifference(long difference) {
    long rest = (difference << 1) ^ (difference >> (Long.SIZE - 1));
    for (; rest >>> BITS != 0; rest >>>= BITS) {
      out.put((byte) (rest | MORE));
    }
    out.put((byte) rest);
  }

  public boolean isEmpty() {
    return out.position() == START_BYTES;
  }

  /** Returns the datagram, and begins the next one. */
  public byte[] finish() {
    byte[] datagram = Arrays.copyOf(out.array(), out.position());
    out.position(START_BYTES);
    Arrays.fill(previous, 0);
    return datagram;
  }

  /** The segments of a datagram, whether it has one or is joined; none if it is malformed. */
  public static List<Segment> segmentsOf(byte[] datagram) {
    Segment single = Segment.decode(datagram);
    return single == null ? decode(datagram) : List.of(single);
  }

  /** The bytes of the segments, one after the other. */
  public static byte[] content(List<Segment> segments) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    segments.forEach(each -> bytes.writeBytes(each.bytes()));
    return bytes.toByteArray();
  }

  /** True if a datagram of {@link Segment#PORT} begins as a joined one does. */
  public static boolean isMarked(byte[] datagram) {
    return datagram.length > START_BYTES && datagram[0] == MARK;
  }

  /** Empty unless the whole datagram is a well-formed joined one. */
  public static List<Segment> decode(byte[] datagram) {
    if (!isMarked(datagram)) {
      return List.of();
    }
    ByteBuffer in = ByteBuffer.wrap(datagram).position(1);
    try {
      return segments(in, Short.toUnsignedInt(in.getShort()));
    } catch (BufferUnderflowException _) {
      return List.of();
    }
  }

  private static List<Segment> segments(ByteBuffer in, int edge) {
    List<Segment> segments = new ArrayList<>();
    Segment last = Segment.of(Segment.Kind.DATA, 0, edge, 0, 0, 0);
    while (in.hasRemaining()) {
      int flags = Byte.toUnsignedInt(in.get());
      long stamp = last.stamp() + difference(in);
      long connection = last.connection() + difference(in);
      long token = last.token() + difference(in);
      long offset = last.offset() + difference(in);
      long parcel = last.parcel() + difference(in);
      long length = last.bytes().length + difference(in);
      if (edge >= Segment.EDGES_MAX
          || (connection | offset | parcel | length) < 0
          || length > in.remaining()) {
        return List.of();
      }
      byte[] bytes = new byte[(int) length];
      in.get(bytes);
      last =
          new Segment(
              Segment.Kind.DATA, flags, edge, stamp, connection, token, offset, parcel, bytes);
      segments.add(last);
    }
    return segments;
  }

  /** A number ends with its tenth byte at the latest. */
  private static long difference(ByteBuffer in) {
    long bits = 0;
    long next = MORE;
    for (int shift = 0; shift < Long.SIZE && (next & MORE) != 0; shift += BITS) {
      next = in.get();
      bits |= (next & (MORE - 1)) << shift;
    }
    return (bits >>> 1) ^ -(bits & 1);
  }
}
