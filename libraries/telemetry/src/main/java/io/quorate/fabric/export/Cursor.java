package io.quorate.fabric.export;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Bits128;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads big-endian values from part of an array; throws {@link MalformedDatagram} at its end. */
final class Cursor {
  private byte[] bytes;
  private int end;
  private int at;

  Cursor(byte[] bytes, int from, int end) {
    this.bytes = bytes;
    this.at = from;
    this.end = end;
  }

  static Cursor empty() {
    return new Cursor(new byte[0], 0, 0);
  }

  /** Moves to the first bytes of an array. */
  void point(byte[] array, int length) {
    bytes = array;
    at = 0;
    end = length;
  }

  /** Moves to the array of another cursor, and is empty there. */
  void point(Cursor other) {
    point(other.bytes, 0);
  }

  /** Not a method of the exception, because HotSpot does not inline those. */
  static void require(boolean condition) {
    if (!condition) {
      throw new MalformedDatagram();
    }
  }

  int remaining() {
    return end - at;
  }

  /** Advances, and returns the previous position. */
  int skip(int count) {
    int from = at;
    require(count >= 0 && count <= end - from);
    at = from + count;
    return from;
  }

  int u8() {
    return BigEndian.u8(bytes, skip(1));
  }

  int u16() {
    return BigEndian.u16(bytes, skip(2));
  }

  int i32() {
    return BigEndian.i32(bytes, skip(4));
  }

  long u32() {
    return Integer.toUnsignedLong(i32());
  }

  /** Reads among the bytes that {@link #skip} has passed, which saves a check for each value. */
  int i32At(int position) {
    return BigEndian.i32(bytes, position);
  }

  long i64At(int position) {
    return BigEndian.i64(bytes, position);
  }

  /** An unsigned integer of at most eight bytes. */
  long number(int count) {
    require(count <= Long.BYTES);
    long value = 0;
    for (int i = skip(count); i < at; i++) {
      value = value << 8 | (bytes[i] & 0xff);
    }
    return value;
  }

  /** An IPv6 address, or an IPv4 address in the low bits. */
  Bits128 address(boolean ipv6) {
    return ipv6 ? Bits128.read(bytes, skip(16)) : Bits128.of(u32());
  }

  Cursor slice(int count) {
    int from = skip(count);
    return new Cursor(bytes, from, at);
  }

  /** Variable-length opaque data of XDR (RFC 4506, section 4.10). */
  Cursor opaque() {
    int count = i32();
    Cursor content = slice(count);
    skip(Math.min(remaining(), -count & 3));
    return content;
  }

  /**
   * Returns an integer, and moves another cursor of the same array to the {@link #opaque} data that
   * follows it.
   */
  int tagged(Cursor content) {
    long header = i64At(skip(Long.BYTES));
    int count = (int) header;
    int from = skip(count);
    content.at = from;
    content.end = from + count;
    at = Math.min(end, from + count + (-count & 3));
    return (int) (header >>> 32);
  }

  /** A cursor on the bytes that {@link #skip} passed from this position on. */
  Cursor passed(int from, int count) {
    return new Cursor(bytes, from, from + count);
  }

  /** A second cursor on the rest. */
  Cursor rest() {
    return new Cursor(bytes, at, end);
  }

  /** The byte this far ahead, or -1 past the end. */
  int peek(int ahead) {
    return ahead < remaining() ? BigEndian.u8(bytes, at + ahead) : -1;
  }

  /** How many zero bytes the rest ends with. */
  int trailingZeros() {
    int last = end;
    while (last > at && bytes[last - 1] == 0) {
      last--;
    }
    return end - last;
  }

  /** Whether the rest is empty or only zeros. */
  boolean isZero() {
    return trailingZeros() == remaining();
  }

  /** The rest, in an array of its own. */
  Cursor copy() {
    return new Cursor(toArray(), 0, remaining());
  }

  byte[] toArray() {
    return Arrays.copyOfRange(bytes, at, end);
  }

  boolean restEquals(byte[] other) {
    return Arrays.equals(bytes, at, end, other, 0, other.length);
  }

  /** The rest as a name, cut to 64 bytes. */
  String name() {
    return new String(bytes, at, Math.min(remaining(), 64), StandardCharsets.UTF_8).trim();
  }
}
