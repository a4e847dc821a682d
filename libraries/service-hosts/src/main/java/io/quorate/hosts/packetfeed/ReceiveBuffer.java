package io.quorate.hosts.packetfeed;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;

/**
 * Bounds on what Linux charges a UDP socket. A datagram costs the memory of its frames, which is
 * far more than its bytes.
 */
final class ReceiveBuffer {

  /** The room before a frame for XDP, and the {@code struct skb_shared_info} behind it. */
  private static final int PADDING_BYTES = 256 + 320;

  /** A {@code struct sk_buff}. */
  private static final int HEAD_BYTES = 256;

  private ReceiveBuffer() {}

  /** Up to a quarter stays charged for datagrams that have been read. */
  static int usableBytes(int bufferBytes) {
    return bufferBytes - bufferBytes / 4;
  }

  /** Memory comes in powers of two. */
  static int ofFrame(int frameBytes) {
    return HEAD_BYTES + (Integer.highestOneBit(frameBytes + PADDING_BYTES - 1) << 1);
  }

  static int ofDatagram(int payloadBytes, int mtuBytes) {
    int packetBytes = Ipv4.HEADER_BYTES + Udp.BYTES + payloadBytes;
    int frames = packetBytes <= mtuBytes ? 1 : 1 + packetBytes / (mtuBytes - Ipv4.HEADER_BYTES - 8);
    return frames * ofFrame(Ethernet.HEADER_BYTES + Math.min(packetBytes, mtuBytes));
  }
}
