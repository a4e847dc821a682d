package io.quorate.sim;

import java.util.ArrayDeque;

/**
 * The receive buffer of a UDP socket, as Linux charges it (net/ipv4/udp.c). A datagram costs the
 * whole memory in which it came, and what has been read is credited in batches.
 */
public final class SocketBuffer {

  /** A {@code struct sk_buff}. */
  private static final int HEAD_BYTES = 256;

  /** The {@code struct skb_shared_info} behind a frame. */
  private static final int TRAILER_BYTES = 320;

  /** The kernel has a cache for the memory of short frames. */
  private static final int SMALL_BYTES = 576;

  final int bytes;
  private final ArrayDeque<Integer> charges = new ArrayDeque<>();
  private int charged;
  private int uncredited;

  SocketBuffer(int bytes) {
    this.bytes = bytes;
  }

  /** The memory that the kernel allocates for a frame with its headroom. */
  public static int allocatedBytes(int frameBytes) {
    int needed = frameBytes + TRAILER_BYTES;
    return needed <= SMALL_BYTES ? SMALL_BYTES : Integer.highestOneBit(needed - 1) << 1;
  }

  /** What a frame in so much memory costs. */
  static int chargeBytes(int allocatedBytes) {
    return HEAD_BYTES + allocatedBytes;
  }

  /** False if the datagram is dropped. An empty socket takes any. */
  boolean add(int chargeBytes) {
    boolean fits = charges.isEmpty() || charged + chargeBytes <= bytes;
    if (fits) {
      charges.add(chargeBytes);
      charged += chargeBytes;
    }
    return fits;
  }

  void remove(boolean isLatest) {
    uncredited += isLatest ? charges.removeLast() : charges.remove();
    if (charges.isEmpty() || uncredited >= bytes / 4) {
      charged -= uncredited;
      uncredited = 0;
    }
  }

  void clear() {
    charges.clear();
    charged = 0;
    uncredited = 0;
  }
}
