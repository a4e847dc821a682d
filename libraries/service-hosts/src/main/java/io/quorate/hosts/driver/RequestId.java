package io.quorate.hosts.driver;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The place in a request's payload that holds its id. A reply has the id in the same place. */
public record RequestId(int offset, int length) {

  /** Both memcached's frame header and DNS begin with an id of two bytes. */
  public static final RequestId FIRST_TWO_BYTES = new RequestId(0, 2);

  private static final int OFFSET_MAX = 1_000;
  private static final int LENGTH_MAX = 64;
  private static final Pattern PLACE = Pattern.compile("(\\d{1,9}) *[:,] *(\\d{1,9})");

  public RequestId {
    if (offset < 0 || offset > OFFSET_MAX || length < 1 || length > LENGTH_MAX) {
      throw new IllegalArgumentException(
          "a request id has an offset from 0 to %s and a length from 1 to %s bytes"
              .formatted(OFFSET_MAX, LENGTH_MAX));
    }
  }

  /**
   * Reads {@code memcached}, {@code dns} or {@code OFFSET:LENGTH}.
   *
   * @throws IllegalArgumentException with a line for the user
   */
  public static RequestId parse(String text) {
    String word = text.strip().toLowerCase(Locale.ROOT);
    if (word.equals("memcached") || word.equals("dns")) {
      return FIRST_TWO_BYTES;
    }
    Matcher place = PLACE.matcher(word);
    if (!place.matches()) {
      throw new IllegalArgumentException(
          "write memcached, dns, or OFFSET:LENGTH in bytes, like 0:4");
    }
    return new RequestId(Integer.parseInt(place.group(1)), Integer.parseInt(place.group(2)));
  }

  public boolean fits(byte[] payload) {
    return payload.length >= offset + length;
  }

  /** A hash of the id, which is exact up to seven bytes; -1 if the payload is too short for one. */
  public long hash(byte[] payload) {
    if (!fits(payload)) {
      return -1;
    }
    long hash = 0;
    for (int at = offset; at < offset + length; at++) {
      hash = hash * 257 + Byte.toUnsignedInt(payload[at]);
    }
    return hash;
  }

  /** As {@link #parse} reads it. */
  @Override
  public String toString() {
    return offset + ":" + length;
  }
}
