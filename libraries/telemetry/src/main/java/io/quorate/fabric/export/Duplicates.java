package io.quorate.fabric.export;

import io.quorate.fabric.packet.BigEndian;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Recognises a datagram that came before, by a fingerprint of 64 bits. Two hash tables of fixed
 * size take turns, so at least the last {@link #GENERATION} datagrams are remembered.
 */
final class Duplicates {
  static final int GENERATION = 16_384;

  private static final int SLOT_BITS = 15;
  private static final long GENERATION_NS = 1_000_000_000;
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  /** Every format has its sequence number and time within these. */
  private static final int HEADER_BYTES = 40;

  private final CRC32C checksum = new CRC32C();
  private long[] recent = new long[1 << SLOT_BITS];
  private long[] older = new long[1 << SLOT_BITS];
  private int count;
  private long turnedNs;

  /** Also remembers the datagram. */
  boolean contains(int sender, byte[] datagram, int length) {
    long fingerprint = fingerprint(sender, datagram, length);
    int slot = slot(recent, fingerprint);
    if (recent[slot] != 0 || older[slot(older, fingerprint)] != 0) {
      return true;
    }
    recent[slot] = fingerprint;
    if (++count == GENERATION) {
      turn();
    }
    return false;
  }

  void tick(long nowNs) {
    if (nowNs - turnedNs >= GENERATION_NS) {
      turnedNs = nowNs;
      turn();
    }
  }

  private void turn() {
    long[] emptied = older;
    Arrays.fill(emptied, 0);
    older = recent;
    recent = emptied;
    count = 0;
  }

  /** Never zero, which marks an empty slot. */
  private long fingerprint(int sender, byte[] datagram, int length) {
    checksum.reset();
    checksum.update(datagram, 0, length);
    long hash = (checksum.getValue() << 32 | length) * MULTIPLIER + sender;
    for (int at = 0; at + Long.BYTES <= Math.min(length, HEADER_BYTES); at += Long.BYTES) {
      hash = (Long.rotateLeft(hash, 29) ^ BigEndian.i64(datagram, at)) * MULTIPLIER;
    }
    return hash * MULTIPLIER | 1;
  }

  /** The slot that has the fingerprint, or else the empty one where it belongs. */
  private static int slot(long[] table, long fingerprint) {
    int slot = (int) (fingerprint >>> (Long.SIZE - SLOT_BITS));
    while (table[slot] != 0 && table[slot] != fingerprint) {
      slot = (slot + 1) & (table.length - 1);
    }
    return slot;
  }
}
