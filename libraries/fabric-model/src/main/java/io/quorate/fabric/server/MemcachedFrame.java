package io.quorate.fabric.server;

import io.quorate.fabric.packet.BigEndian;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A single-datagram message of memcached's UDP protocol: an eight-byte header, then text. The
 * header has four big-endian 16-bit fields: request id, datagram index, datagram count and a
 * reserved field.
 *
 * @param id the client's number for the request, 0 to 65535; the answer repeats it
 * @param text ISO 8859-1
 * @see <a href="https://github.com/memcached/memcached/blob/master/doc/protocol.txt">protocol.txt,
 *     UDP protocol</a>
 */
public record MemcachedFrame(int id, String text) {

  private static final int HEADER_BYTES = 8;
  private static final int INDEX_AT = 2;
  private static final int COUNT_AT = 4;

  /** Memcached cuts a reply into datagrams of 1,400 bytes. */
  private static final int PART_BYTES_MAX = 1_400 - HEADER_BYTES;

  /** Collects the datagrams of one reply, in any order. */
  public static final class Parts {
    private final SortedMap<Integer, String> texts = new TreeMap<>();

    /** Returns the whole text, or null while datagrams are missing. */
    public @Nullable String add(byte[] datagram) {
      int count = datagram.length < HEADER_BYTES ? 0 : BigEndian.u16(datagram, COUNT_AT);
      if (count == 0 || BigEndian.u16(datagram, INDEX_AT) >= count) {
        return null;
      }
      texts.put(BigEndian.u16(datagram, INDEX_AT), body(datagram));
      return texts.size() == count ? String.join("", texts.values()) : null;
    }
  }

  /** Parses a datagram; returns null if it is too short or part of a longer message. */
  public static @Nullable MemcachedFrame read(byte[] bytes) {
    return isFirst(bytes) && BigEndian.u16(bytes, COUNT_AT) == 1
        ? new MemcachedFrame(BigEndian.u16(bytes, 0), body(bytes))
        : null;
  }

  /** True for the first or only datagram of a message. */
  public static boolean isFirst(byte[] bytes) {
    return bytes.length >= HEADER_BYTES && BigEndian.u16(bytes, INDEX_AT) == 0;
  }

  private static String body(byte[] bytes) {
    int length = bytes.length - HEADER_BYTES;
    return new String(bytes, HEADER_BYTES, length, StandardCharsets.ISO_8859_1);
  }

  /** The datagrams in which memcached sends this reply. */
  List<byte[]> datagrams() {
    List<byte[]> datagrams = new ArrayList<>();
    for (int from = 0; from < text.length(); from += PART_BYTES_MAX) {
      String part = text.substring(from, Math.min(text.length(), from + PART_BYTES_MAX));
      byte[] datagram = new MemcachedFrame(id, part).bytes();
      BigEndian.put16(datagram, INDEX_AT, datagrams.size());
      BigEndian.put16(datagram, COUNT_AT, Math.ceilDiv(text.length(), PART_BYTES_MAX));
      datagrams.add(datagram);
    }
    return datagrams;
  }

  public byte[] bytes() {
    byte[] body = text.getBytes(StandardCharsets.ISO_8859_1);
    byte[] bytes = new byte[HEADER_BYTES + body.length];
    BigEndian.put16(bytes, 0, id);
    BigEndian.put16(bytes, COUNT_AT, 1);
    System.arraycopy(body, 0, bytes, HEADER_BYTES, body.length);
    return bytes;
  }
}
