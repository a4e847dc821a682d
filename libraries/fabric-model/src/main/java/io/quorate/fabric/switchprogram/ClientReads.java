package io.quorate.fabric.switchprogram;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The reads of key-value clients that take no slot, at one incarnation of a member. The member
 * answers them from its own copy of the store, as a switch of NetChain does, because a server must
 * get nothing but the log.
 */
public final class ClientReads {

  /** A longer wait than for so many other reads is a lost request. */
  private static final int WAITING_MAX = 1 << 16;

  /** Holds a frame with the longest value. */
  private static final int REPLY_BYTES_MAX = 700;

  private static final int NODE_SHIFT = 47;
  private static final int START_SHIFT = 35;

  /** A member's own copy of the service, which takes and gives the payloads of datagrams. */
  public interface Store {
    byte @Nullable [] answer(byte[] request);

    boolean isRead(byte[] request);

    /** Answers a read, and remembers nothing of it. */
    byte[] read(byte[] request);
  }

  private final Directory directory;
  private final Service service;
  private final Store store;
  private final SequencedMap<Long, byte[]> waiting = new LinkedHashMap<>();
  private long nextNumber;

  /** False once the copy may lack a write, which came in pieces or in deterministic mode. */
  private boolean isUsable;

  ClientReads(Store store, Directory directory, int node, int incarnation, int frameBytesMax) {
    this.store = store;
    this.directory = directory;
    this.service = directory.fabric().service();
    this.isUsable = frameBytesMax >= REPLY_BYTES_MAX;
    long start = incarnation % (1L << (NODE_SHIFT - START_SHIFT));
    this.nextNumber = (long) node << NODE_SHIFT | start << START_SHIFT;
  }

  /** The member at which a client's read has arrived; 0 for a read that a campaign has made up. */
  public static int originOf(long read) {
    return (int) (read >>> NODE_SHIFT);
  }

  /** Takes a packet that the servers execute. */
  void executed(byte[] packet) {
    byte[] payload = isUsable ? payloadOf(packet) : null;
    isUsable = payload != null;
    if (payload != null) {
      var _ = store.answer(payload);
    }
  }

  /** Keeps a client's packet and returns its number; -1 if the packet needs a slot. */
  long add(byte[] packet) {
    byte[] payload = isUsable ? payloadOf(packet) : null;
    if (payload == null || !store.isRead(payload)) {
      return -1;
    }
    waiting.put(nextNumber, packet);
    if (waiting.size() > WAITING_MAX) {
      waiting.pollFirstEntry();
    }
    return nextNumber++;
  }

  /** The frame that answers a read now; null if the read does not wait here. */
  byte @Nullable [] reply(long read) {
    byte[] packet = waiting.remove(read);
    Host client = packet == null ? null : directory.client(Ipv4.source(packet, 0));
    if (packet == null || client == null || !isUsable) {
      return null;
    }
    int udp = Udp.at(packet, 0);
    return Udp.frame(
        client.mac(),
        service.mac(),
        service.ipv4(),
        client.ipv4(),
        service.udpPort(),
        Udp.sourcePort(packet, udp),
        store.read(Udp.payload(packet, udp)));
  }

  /** Null unless the value is a whole datagram for the service, and nothing else. */
  private byte @Nullable [] payloadOf(byte[] packet) {
    boolean isWhole =
        packet.length >= Ipv4.HEADER_BYTES
            && packet[0] >> 4 == 4
            && Ipv4.totalBytes(packet, 0) == packet.length;
    int udp = isWhole ? Udp.at(packet, 0) : -1;
    return udp >= 0 && Udp.destinationPort(packet, udp) == service.udpPort()
        ? Udp.payload(packet, udp)
        : null;
  }
}
