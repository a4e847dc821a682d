package io.quorate.fabric.packet;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Puts IPv4 fragments together again (RFC 791). Its limits are Linux's defaults: a packet has 30
 * seconds to arrive, and beyond 4 MiB the oldest unfinished packets are dropped. So is a packet
 * whose fragments overlap. Not thread-safe.
 */
public final class Reassembly {

  private static final long TIMEOUT_NS = 30_000_000_000L;
  private static final int BYTES_MAX = 4 << 20;
  private static final int PACKET_BYTES_MAX = 0xffff;

  /** Counted for each fragment beside its content, so that tiny ones cannot fill the heap. */
  private static final int OVERHEAD_BYTES = 256;

  private record Key(int source, int destination, int protocol, int identification) {}

  private static final class Unfinished {
    final long begunNs;

    /** Payloads by their offset. */
    final TreeMap<Integer, byte[]> parts = new TreeMap<>();

    /** The first fragment up to its payload, and where its IPv4 header is. */
    byte[] headers = {};

    int ip;
    int payloadBytes;

    /** The length of the whole payload; unknown until the last fragment has come. */
    int end = -1;

    Unfinished(long begunNs) {
      this.begunNs = begunNs;
    }

    int bytes() {
      return payloadBytes + (parts.size() + 1) * OVERHEAD_BYTES;
    }
  }

  /** Oldest first. */
  private final LinkedHashMap<Key, Unfinished> packets = new LinkedHashMap<>();

  private int bytes;
  private long dropped;

  /**
   * Takes a fragment.
   *
   * @param ip offset of its valid IPv4 header
   * @return a new frame with the whole packet at the same offset; null while parts are missing
   */
  public byte @Nullable [] add(byte[] frame, int ip, long nowNs) {
    expire(nowNs);
    Key key =
        new Key(
            Ipv4.source(frame, ip),
            Ipv4.destination(frame, ip),
            Ipv4.protocol(frame, ip),
            Ipv4.identification(frame, ip));
    Unfinished packet = packets.get(key);
    if (packet == null) {
      packet = new Unfinished(nowNs);
      packets.put(key, packet);
    } else {
      bytes -= packet.bytes();
    }
    boolean fits = insert(packet, frame, ip);
    if (fits && packet.payloadBytes != packet.end) {
      bytes += packet.bytes();
      return null;
    }
    packets.remove(key);
    if (!fits || packet.headers.length - packet.ip + packet.end > PACKET_BYTES_MAX) {
      dropped++;
      return null;
    }
    return whole(packet, frame, ip, key.identification());
  }

  /** Drops the packets that have waited too long. */
  public void expire(long nowNs) {
    while (!packets.isEmpty()
        && (bytes > BYTES_MAX || nowNs - packets.firstEntry().getValue().begunNs > TIMEOUT_NS)) {
      bytes -= packets.pollFirstEntry().getValue().bytes();
      dropped++;
    }
  }

  /** The number of packets that were given up. */
  public long dropped() {
    return dropped;
  }

  /** False if the fragment contradicts the others. A copy of one changes nothing. */
  private static boolean insert(Unfinished packet, byte[] frame, int ip) {
    int offset = Ipv4.fragmentOffset(frame, ip);
    byte[] part = Arrays.copyOfRange(frame, Ipv4.payloadAt(frame, ip), Ipv4.end(frame, ip));
    int end = offset + part.length;
    byte[] same = packet.parts.get(offset);
    if (same != null && same.length == part.length) {
      return true;
    }
    Map.Entry<Integer, byte[]> before = packet.parts.lowerEntry(end);
    if (part.length == 0 || (before != null && endOf(before) > offset)) {
      return false;
    }
    if (!Ipv4.hasMoreFragments(frame, ip)) {
      if (packet.end >= 0) {
        return false;
      }
      packet.end = end;
    }
    if (offset == 0) {
      packet.headers = Arrays.copyOf(frame, Ipv4.payloadAt(frame, ip));
      packet.ip = ip;
    }
    packet.parts.put(offset, part);
    packet.payloadBytes += part.length;
    return packet.end < 0 || endOf(packet.parts.lastEntry()) <= packet.end;
  }

  private static int endOf(Map.Entry<Integer, byte[]> part) {
    return part.getKey() + part.getValue().length;
  }

  private static byte[] whole(Unfinished packet, byte[] last, int ip, int identification) {
    int headerBytes = packet.headers.length - packet.ip;
    byte[] frame = Arrays.copyOf(last, ip + headerBytes + packet.end);
    System.arraycopy(packet.headers, packet.ip, frame, ip, headerBytes);
    packet.parts.forEach(
        (offset, part) -> System.arraycopy(part, 0, frame, ip + headerBytes + offset, part.length));
    Ipv4.setTotalBytes(frame, ip, headerBytes + packet.end);
    Ipv4.setIdentification(frame, ip, identification, false);
    return frame;
  }
}
