package io.quorate.fabric.packet;

import java.math.BigInteger;
import java.util.Locale;

/**
 * 128 bits, such as an IPv6 address; {@code high} holds the first eight bytes.
 *
 * @param high the upper half
 * @param low the lower half
 */
public record Bits128(long high, long low) {
  public static final Bits128 ZERO = new Bits128(0, 0);
  public static final Bits128 ALL = new Bits128(-1, -1);

  /** A number that fits in the lower half. */
  public static Bits128 of(long low) {
    return low == 0 ? ZERO : new Bits128(0, low);
  }

  /** The sixteen bytes at a place. */
  public static Bits128 read(byte[] bytes, int at) {
    return new Bits128(BigEndian.i64(bytes, at), BigEndian.i64(bytes, at + 8));
  }

  /** The lowest 128 bits of a number. */
  public static Bits128 of(BigInteger number) {
    return new Bits128(number.shiftRight(64).longValue(), number.longValue());
  }

  /** A number whose low {@code bits} bits, 0..128, are ones. */
  public static Bits128 ones(int bits) {
    return bits <= 64
        ? new Bits128(0, bits == 64 ? -1 : (1L << bits) - 1)
        : new Bits128(bits == 128 ? -1 : (1L << (bits - 64)) - 1, -1);
  }

  public boolean isZero() {
    return (high | low) == 0;
  }

  public Bits128 and(Bits128 other) {
    return new Bits128(high & other.high, low & other.low);
  }

  public Bits128 or(Bits128 other) {
    return new Bits128(high | other.high, low | other.low);
  }

  public Bits128 xor(Bits128 other) {
    return new Bits128(high ^ other.high, low ^ other.low);
  }

  public Bits128 not() {
    return new Bits128(~high, ~low);
  }

  /** Shifted left by 0..127 bits. */
  public Bits128 shiftLeft(int bits) {
    if (bits == 0) {
      return this;
    }
    return bits >= 64
        ? new Bits128(low << (bits - 64), 0)
        : new Bits128(high << bits | low >>> (64 - bits), low << bits);
  }

  /** Shifted right by 0..127 bits. */
  public Bits128 shiftRight(int bits) {
    if (bits == 0) {
      return this;
    }
    return bits >= 64
        ? new Bits128(0, high >>> (bits - 64))
        : new Bits128(high >>> bits, low >>> bits | high << (64 - bits));
  }

  /** The number of leading ones, if there are no other ones; otherwise -1. */
  public int prefixLength() {
    int bits = Long.bitCount(high) + Long.bitCount(low);
    return ones(128 - bits).not().equals(this) ? bits : -1;
  }

  /** As an unsigned number. */
  public BigInteger number() {
    BigInteger upper = new BigInteger(Long.toUnsignedString(high)).shiftLeft(64);
    return upper.add(new BigInteger(Long.toUnsignedString(low)));
  }

  /** In hexadecimal, with 0x in front. */
  public String hex() {
    return high == 0
        ? "0x" + Long.toHexString(low)
        : String.format(Locale.ROOT, "0x%x%016x", high, low);
  }
}
