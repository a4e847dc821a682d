package io.quorate.fabric.packet;

/**
 * As much of TCP over IPv4 (RFC 9293) as a switch needs: ports, flags and the checksum. Accessors
 * take the offset of a TCP header, found by {@link #at}.
 */
public final class Tcp {
  /** Bytes of a header without options. */
  public static final int HEADER_BYTES = 20;

  public static final int FIN = 0x01;
  public static final int SYN = 0x02;
  public static final int RST = 0x04;
  public static final int ACK = 0x10;

  private static final int DESTINATION = 2;
  private static final int SEQUENCE = 4;
  private static final int ACKNOWLEDGMENT = 8;
  private static final int OFFSET_AND_FLAGS = 12;
  private static final int WINDOW = 14;
  private static final int CHECKSUM = 16;

  private Tcp() {}

  /** Offset of the TCP header of an IPv4 packet's first or only fragment, or -1. */
  public static int at(byte[] frame) {
    int ip = Ipv4.at(frame);
    return ip >= 0 ? at(frame, ip) : -1;
  }

  /** Offset of the TCP header behind a valid IPv4 header at {@code ip}, or -1. */
  public static int at(byte[] frame, int ip) {
    if (Ipv4.protocol(frame, ip) != Ipv4.PROTOCOL_TCP || Ipv4.isLaterFragment(frame, ip)) {
      return -1;
    }
    int at = Ipv4.payloadAt(frame, ip);
    return isWhole(frame, at, Ipv4.end(frame, ip)) ? at : -1;
  }

  /** True if a whole header is at the offset, options included. */
  public static boolean isWhole(byte[] frame, int at, int end) {
    int there = end - at;
    if (there < HEADER_BYTES) {
      return false;
    }
    int header = (BigEndian.u8(frame, at + OFFSET_AND_FLAGS) >>> 4) * 4;
    return header >= HEADER_BYTES && header <= there;
  }

  public static int sourcePort(byte[] frame, int at) {
    return BigEndian.u16(frame, at);
  }

  public static int destinationPort(byte[] frame, int at) {
    return BigEndian.u16(frame, at + DESTINATION);
  }

  /** The twelve bits of reserved bits and flags. */
  public static int flags(byte[] frame, int at) {
    return BigEndian.u16(frame, at + OFFSET_AND_FLAGS) & 0xfff;
  }

  /** True if the checksum of an unfragmented segment is right. */
  public static boolean checksumVerifies(byte[] frame, int ip, int at) {
    return InternetChecksum.finish(sum(frame, ip, at)) == 0;
  }

  public static void setSourcePort(byte[] frame, int at, int port) {
    setPort(frame, at, at, port);
  }

  public static void setDestinationPort(byte[] frame, int at, int port) {
    setPort(frame, at, at + DESTINATION, port);
  }

  /** Recomputes the checksum of an unfragmented segment. */
  public static void fillChecksum(byte[] frame, int ip, int at) {
    BigEndian.put16(frame, at + CHECKSUM, 0);
    BigEndian.put16(frame, at + CHECKSUM, InternetChecksum.finish(sum(frame, ip, at)));
  }

  public static int acknowledgment(byte[] frame, int at) {
    return BigEndian.i32(frame, at + ACKNOWLEDGMENT);
  }

  /** The first segment of a connection, in a frame whose Ethernet destination is 0. */
  public static byte[] syn(
      long sourceMac,
      int sourceIp,
      int destinationIp,
      int sourcePort,
      int destinationPort,
      int sequence) {
    int ip = Ethernet.HEADER_BYTES;
    int at = ip + Ipv4.HEADER_BYTES;
    byte[] frame = new byte[at + HEADER_BYTES];
    Ethernet.putHeader(frame, 0, sourceMac, Ethernet.TYPE_IPV4);
    Ipv4.putHeader(frame, ip, Ipv4.PROTOCOL_TCP, sourceIp, destinationIp, HEADER_BYTES);
    BigEndian.put16(frame, at, sourcePort);
    BigEndian.put16(frame, at + DESTINATION, destinationPort);
    BigEndian.put32(frame, at + SEQUENCE, sequence);
    BigEndian.put16(frame, at + WINDOW, 0xffff);
    return withFlags(frame, SYN);
  }

  /**
   * The answer to a SYN: SYN-ACK from an open port, RST-ACK from a closed one (RFC 9293, 3.10.7).
   */
  public static byte[] answerToSyn(byte[] syn, int ip, int at, long sourceMac, boolean open) {
    byte[] frame =
        syn(
            sourceMac,
            /* sourceIp= */ Ipv4.destination(syn, ip),
            /* destinationIp= */ Ipv4.source(syn, ip),
            /* sourcePort= */ destinationPort(syn, at),
            /* destinationPort= */ sourcePort(syn, at),
            0);
    BigEndian.put32(
        frame, frame.length - HEADER_BYTES + ACKNOWLEDGMENT, BigEndian.i32(syn, at + SEQUENCE) + 1);
    return withFlags(frame, ACK | (open ? SYN : RST));
  }

  private static byte[] withFlags(byte[] frame, int flags) {
    int at = frame.length - HEADER_BYTES;
    BigEndian.put16(frame, at + OFFSET_AND_FLAGS, (HEADER_BYTES / 4) << 12 | flags);
    fillChecksum(frame, Ethernet.HEADER_BYTES, at);
    return frame;
  }

  static void addressChanged(byte[] frame, int ip, int before, int after) {
    int at = at(frame, ip);
    if (at >= 0) {
      int checksum = BigEndian.u16(frame, at + CHECKSUM);
      BigEndian.put16(frame, at + CHECKSUM, InternetChecksum.update32(checksum, before, after));
    }
  }

  private static void setPort(byte[] frame, int at, int portAt, int port) {
    int before = BigEndian.u16(frame, portAt);
    BigEndian.put16(frame, portAt, port);
    int checksum = BigEndian.u16(frame, at + CHECKSUM);
    BigEndian.put16(frame, at + CHECKSUM, InternetChecksum.update16(checksum, before, port));
  }

  private static long sum(byte[] frame, int ip, int at) {
    int end = Ipv4.end(frame, ip);
    return Ipv4.pseudoHeaderSum(frame, ip, end - at) + InternetChecksum.sum(frame, at, end);
  }
}
