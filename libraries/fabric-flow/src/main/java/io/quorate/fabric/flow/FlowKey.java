package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv6;
import io.quorate.fabric.packet.NeighbourDiscovery;
import io.quorate.fabric.packet.Sctp;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one frame, in words that matches mask and compare ({@link Field} has the places):
 *
 * <pre>
 *   0  eth_dst 48, in_port 16          5  arp_sha, nd_sll 48   6  arp_tha, nd_tll 48
 *   1  eth_src 48, eth_type 16         7  metadata
 *   2  vlan_tci 16, nw_proto 8,        8..15   registers, two a word, the even one high
 *      nw_tos 8, nw_ttl 8, frag 8, –   16..21  ipv6_src, ipv6_dst, nd_target
 *   3  nw_src 32, nw_dst 32            22..26  connection tracking
 *   4  tp_src 16, tp_dst 16,           27  pkt_mark 32, conj_id 32
 *      tcp_flags 12, ipv6_label 20     28  tun_id   29..32  connection tracking
 *                                      33  tun_src 32, tun_dst 32
 * </pre>
 *
 * <p>The headers after Ethernet are parsed only when a table needs them. A frame that is too short
 * or inconsistent for a header leaves that header's fields zero, as in OVS; one 802.1Q tag is read,
 * and what follows it is the EtherType (OVS's {@code vlan-limit=1}).
 */
final class FlowKey implements Prerequisite.Header {
  static final int WORDS = 34;
  static final int FIRST_REGISTER_WORD = 8;

  private static final int FIRST_PAYLOAD_WORD = 3;
  private static final int PORTS_WORD = 4;
  private static final int PORTS_SHIFT = 32;
  private static final int LAST_PAYLOAD_WORD = 6;
  private static final int FIRST_IPV6_WORD = 16;
  private static final int LAST_IPV6_WORD = 21;
  private static final int FIRST_TRACKED_WORD = 22;
  private static final int LAST_TRACKED_WORD = 26;
  private static final long PAYLOAD_OF_WORD_2 = 0x0000_ffff_ffff_ffffL;

  /** The EtherType that stands for an IEEE 802.3 frame without one. */
  private static final int TYPE_NONE = 0x05ff;

  private static final int TYPE_MIN = 0x0600;
  private static final int LLC_SNAP_BYTES = 8;

  /** Copying a few words is faster than {@link Arrays#fill}. */
  private static final long[] ZEROS = new long[WORDS];

  final long[] words = new long[WORDS];

  /**
   * Ports of a first fragment, in their places of word 4. Actions read and write them, but tables
   * see zeros, as in OVS's normal fragment handling: all fragments of a packet go the same way.
   */
  private long fragmentPorts;

  private int tags;
  private int payloadAt;
  private int ipAt;
  private int ipv6At;
  private int arpAt;
  private int transportAt;
  private int transportEnd;
  private boolean payloadRead;

  // The frame's tracking state. Flows see it only from the table that {@code ct} names.
  private int trackedState;
  private int trackedZone;
  private @Nullable TrackedConnection connection;

  /** The original direction of that connection, or of the one that the frame would begin. */
  private @Nullable ConnectionKey original;

  /** Takes a new frame: header fields from the bytes, registers and metadata zero. */
  void begin(byte[] frame, int inPort) {
    System.arraycopy(ZEROS, 0, words, 0, WORDS);
    words[0] = inPort;
    setTracked(0, 0, null);
    readEthernet(frame);
  }

  /**
   * Reads the header fields anew after the frame was changed; in-port, registers, metadata stay.
   */
  void readAgain(byte[] frame) {
    words[0] &= 0xffff;
    Arrays.fill(words, 1, LAST_PAYLOAD_WORD + 1, 0);
    Arrays.fill(words, FIRST_IPV6_WORD, LAST_IPV6_WORD + 1, 0);
    readEthernet(frame);
  }

  void copyFrom(FlowKey other) {
    System.arraycopy(other.words, 0, words, 0, WORDS);
    fragmentPorts = other.fragmentPorts;
    tags = other.tags;
    payloadAt = other.payloadAt;
    ipAt = other.ipAt;
    ipv6At = other.ipv6At;
    arpAt = other.arpAt;
    transportAt = other.transportAt;
    transportEnd = other.transportEnd;
    payloadRead = other.payloadRead;
    trackedState = other.trackedState;
    trackedZone = other.trackedZone;
    connection = other.connection;
    original = other.original;
  }

  int trackedState() {
    return trackedState;
  }

  int trackedZone() {
    return trackedZone;
  }

  @Nullable TrackedConnection connection() {
    return connection;
  }

  void setTracked(int state, int zone, @Nullable TrackedConnection found) {
    trackedState = state;
    trackedZone = zone;
    connection = found;
    original = found == null ? null : found.forward;
  }

  /** For a new connection that is not committed. */
  void setOriginal(ConnectionKey seen) {
    original = seen;
  }

  /** Makes the tracking state visible to flows. */
  void showTracked() {
    put(Field.CT_STATE, trackedState);
    put(Field.CT_ZONE, trackedZone);
    if (connection != null) {
      put(Field.CT_MARK, connection.mark);
      put(Field.CT_LABEL, connection.label);
    }
    ConnectionKey first = original;
    if (first == null) {
      return;
    }
    boolean v6 = first.etherType() == Prerequisite.IPV6_TYPE;
    put(v6 ? Field.CT_IPV6_SRC : Field.CT_NW_SRC, first.source());
    put(v6 ? Field.CT_IPV6_DST : Field.CT_NW_DST, first.destination());
    put(Field.CT_NW_PROTO, first.protocol());
    put(Field.CT_TP_SRC, first.isIcmp() ? first.icmpType() : first.sourcePort());
    put(Field.CT_TP_DST, first.isIcmp() ? 0 : first.destinationPort());
  }

  /** Makes the frame appear untracked. */
  void hideTracked() {
    Arrays.fill(words, FIRST_TRACKED_WORD, LAST_TRACKED_WORD + 1, 0);
    put(Field.CT_IPV6_SRC, Bits128.ZERO);
    put(Field.CT_IPV6_DST, Bits128.ZERO);
  }

  /** True if a mask over these words looks behind the Ethernet header. */
  static boolean looksIntoPayload(long[] masks) {
    boolean looks = (masks[2] & PAYLOAD_OF_WORD_2) != 0;
    for (int i = FIRST_PAYLOAD_WORD; i <= LAST_PAYLOAD_WORD; i++) {
      looks |= masks[i] != 0;
    }
    for (int i = FIRST_IPV6_WORD; i <= LAST_IPV6_WORD; i++) {
      looks |= masks[i] != 0;
    }
    return looks;
  }

  @Override
  public long get(Field field) {
    long word = field.word == PORTS_WORD ? words[PORTS_WORD] | fragmentPorts : words[field.word];
    long value = (word >>> field.shift) & field.ones();
    boolean reserved = field == Field.IN_PORT_OXM && value > Ports.MAX;
    return reserved ? value | 0xffff_0000L : value;
  }

  /** Of a field of any width. */
  Bits128 wide(Field field) {
    return field.isWide()
        ? new Bits128(words[field.word], words[field.word + 1])
        : Bits128.of(get(field));
  }

  /** Some bits of a field, in the low bits. */
  Bits128 read(Subfield part) {
    return wide(part.field()).shiftRight(part.from()).and(Bits128.ones(part.bits()));
  }

  void put(Field field, long value) {
    long place = field.ones() << field.shift;
    long bits = (value << field.shift) & place;
    if (field.word == PORTS_WORD && field.shift >= PORTS_SHIFT && isFragment()) {
      fragmentPorts = (fragmentPorts & ~place) | bits;
    } else {
      words[field.word] = (words[field.word] & ~place) | bits;
    }
  }

  void put(Field field, Bits128 value) {
    if (field.isWide()) {
      words[field.word] = value.high();
      words[field.word + 1] = value.low();
    } else {
      put(field, value.low());
    }
  }

  /** DSCP and ECN together, which no field holds. */
  int trafficClass() {
    return (int) (words[2] >>> 32) & 0xff;
  }

  TunnelKey tunnel() {
    long id = words[Field.TUN_ID.word];
    long ends = words[Field.TUN_DST.word];
    return (id | ends) == 0 ? TunnelKey.NONE : new TunnelKey(id, (int) (ends >>> 32), (int) ends);
  }

  void setTunnel(TunnelKey tunnel) {
    put(Field.TUN_ID, tunnel.id());
    put(Field.TUN_SRC, tunnel.source());
    put(Field.TUN_DST, tunnel.destination());
  }

  int inPort() {
    return (int) words[0] & 0xffff;
  }

  void setInPort(int port) {
    words[0] = (words[0] & ~0xffffL) | port;
  }

  int etherType() {
    return (int) words[1] & 0xffff;
  }

  int vlanControl() {
    return (int) (words[2] >>> 48);
  }

  /** VLAN tags that the key knows of: the one it read and those pushed since. */
  int tags() {
    return tags;
  }

  /** Offset of a valid IPv4 header, or -1; after {@link #readPayload}. */
  int ipAt() {
    return ipAt;
  }

  /** Offset of a valid IPv6 header, or -1; after {@link #readPayload}. */
  int ipv6At() {
    return ipv6At;
  }

  /**
   * Offset of a whole header of TCP, UDP, SCTP or ICMP in a packet that has its beginning, or -1;
   * after {@link #readPayload}.
   */
  int transportAt() {
    return transportAt;
  }

  /** Offset behind the IP packet that {@link #transportAt} lies in. */
  int transportEnd() {
    return transportEnd;
  }

  /** Offset of a valid ARP message, or -1; after {@link #readPayload}. */
  int arpAt() {
    return arpAt;
  }

  /** True if the frame has the fields that depend on this. */
  boolean has(Prerequisite prerequisite, byte[] frame) {
    if (prerequisite == Prerequisite.NONE) {
      return true;
    }
    readPayload(frame);
    return prerequisite.holds(this);
  }

  /**
   * Records that a tag was put in front of the frame, whose control field the key shows from now
   * on.
   */
  void pushed(int control) {
    tags++;
    shiftPayload(Ethernet.TAG_BYTES);
    put(Field.VLAN_TCI, control);
  }

  /** Records that the outermost tag was removed. */
  void popped(byte[] frame) {
    tags--;
    shiftPayload(-Ethernet.TAG_BYTES);
    int control = tags > 0 ? BigEndian.u16(frame, 14) | Prerequisite.VLAN_PRESENT : 0;
    put(Field.VLAN_TCI, control);
  }

  /** Reads what stands behind the Ethernet header, once. */
  void readPayload(byte[] frame) {
    if (!payloadRead) {
      payloadRead = true;
      switch (etherType()) {
        case Prerequisite.IPV4_TYPE -> readIpv4(frame);
        case Prerequisite.IPV6_TYPE -> readIpv6(frame);
        case Prerequisite.ARP_TYPE, Prerequisite.RARP_TYPE -> readArp(frame);
        default -> {}
      }
    }
  }

  private boolean isFragment() {
    return (words[2] >>> 16 & 3) != 0;
  }

  private void shiftPayload(int bytes) {
    payloadAt += bytes;
    ipAt = moved(ipAt, bytes);
    ipv6At = moved(ipv6At, bytes);
    arpAt = moved(arpAt, bytes);
    transportAt = moved(transportAt, bytes);
    transportEnd += bytes;
  }

  private static int moved(int at, int bytes) {
    return at < 0 ? at : at + bytes;
  }

  private void readEthernet(byte[] frame) {
    tags = 0;
    fragmentPorts = 0;
    ipAt = -1;
    ipv6At = -1;
    arpAt = -1;
    transportAt = -1;
    payloadRead = true;
    payloadAt = frame.length;
    if (frame.length < Ethernet.HEADER_BYTES) {
      return;
    }
    words[0] |= BigEndian.i64(frame, 0) & ~0xffffL;
    int at = 12;
    int type = BigEndian.u16(frame, at);
    // A tag counts only if the type behind it is there too.
    if (Ethernet.isTagType(type) && frame.length >= at + Ethernet.TAG_BYTES + 2) {
      tags = 1;
      words[2] = (long) (BigEndian.u16(frame, at + 2) | Prerequisite.VLAN_PRESENT) << 48;
      at += Ethernet.TAG_BYTES;
      type = BigEndian.u16(frame, at);
    }
    at += 2;
    if (type < TYPE_MIN) {
      int snapType = snapType(frame, at);
      type = snapType < TYPE_MIN ? TYPE_NONE : snapType;
      at = snapType < TYPE_MIN ? at : at + LLC_SNAP_BYTES;
    }
    words[1] = BigEndian.u48(frame, 6) << 16 | type;
    payloadAt = at;
    payloadRead = false;
  }

  /** The EtherType in an LLC/SNAP header, or 0. */
  private static int snapType(byte[] frame, int at) {
    boolean snap =
        frame.length - at >= LLC_SNAP_BYTES
            && BigEndian.u32(frame, at) == 0xaaaa_0300L
            && BigEndian.u16(frame, at + 4) == 0;
    return snap ? BigEndian.u16(frame, at + 6) : 0;
  }

  private void readIpv4(byte[] frame) {
    int at = payloadAt;
    if (!Ipv4.isValid(frame, at)) {
      return;
    }
    ipAt = at;
    int protocol = Ipv4.protocol(frame, at);
    long fragment = 0;
    if (Ipv4.isFragment(frame, at)) {
      fragment = Ipv4.isLaterFragment(frame, at) ? 3 : 1;
    }
    words[2] |=
        (long) protocol << 40
            | (long) Ipv4.tos(frame, at) << 32
            | (long) Ipv4.ttl(frame, at) << 24
            | fragment << 16;
    words[3] = BigEndian.i64(frame, at + 12);
    if (fragment != 3) {
      readTransport(frame, protocol, Ipv4.payloadAt(frame, at), Ipv4.end(frame, at));
    }
  }

  private void readIpv6(byte[] frame) {
    int at = payloadAt;
    if (!Ipv6.isValid(frame, at)) {
      return;
    }
    ipv6At = at;
    put(Field.IPV6_SRC, Ipv6.source(frame, at));
    put(Field.IPV6_DST, Ipv6.destination(frame, at));
    Ipv6.Chain chain = Ipv6.chain(frame, at);
    if (chain.at() < 0) {
      return;
    }
    long fragment = chain.later() ? 3 : chain.fragmented() ? 1 : 0;
    words[2] |=
        (long) chain.protocol() << 40
            | (long) Ipv6.trafficClass(frame, at) << 32
            | (long) Ipv6.hopLimit(frame, at) << 24
            | fragment << 16;
    put(Field.IPV6_LABEL, Ipv6.flowLabel(frame, at));
    if (fragment != 3) {
      readTransport(frame, chain.protocol(), chain.at(), Ipv6.end(frame, at));
    }
  }

  private void readTransport(byte[] frame, int protocol, int at, int end) {
    int there = end - at;
    boolean whole =
        switch (protocol) {
          case Ipv4.PROTOCOL_UDP -> there >= Udp.BYTES;
          case Ipv4.PROTOCOL_TCP -> Tcp.isWhole(frame, at, end);
          case Prerequisite.SCTP_PROTOCOL -> there >= Sctp.HEADER_BYTES;
          case Ipv4.PROTOCOL_ICMP, Ipv6.PROTOCOL_ICMP -> there >= Icmp.BYTES;
          default -> false;
        };
    if (!whole) {
      return;
    }
    transportAt = at;
    transportEnd = end;
    if (protocol == Ipv4.PROTOCOL_ICMP || protocol == Ipv6.PROTOCOL_ICMP) {
      putPorts(Icmp.type(frame, at) << 16 | Icmp.code(frame, at));
      readNeighbour(frame, protocol, at, end);
    } else {
      putPorts(BigEndian.i32(frame, at));
    }
    if (protocol == Ipv4.PROTOCOL_TCP) {
      put(Field.TCP_FLAGS, Tcp.flags(frame, at));
    }
  }

  private void readNeighbour(byte[] frame, int protocol, int at, int end) {
    if (protocol == Ipv6.PROTOCOL_ICMP && NeighbourDiscovery.isWhole(frame, at, end)) {
      put(Field.ND_TARGET, NeighbourDiscovery.target(frame, at));
      put(Field.ND_SLL, NeighbourDiscovery.sourceMac(frame, at, end));
      put(Field.ND_TLL, NeighbourDiscovery.targetMac(frame, at, end));
    }
  }

  private void putPorts(int pair) {
    long word = (long) pair << PORTS_SHIFT;
    if (isFragment()) {
      fragmentPorts = word;
    } else {
      words[PORTS_WORD] |= word;
    }
  }

  private void readArp(byte[] frame) {
    int at = payloadAt;
    if (!Arp.isValid(frame, at)) {
      return;
    }
    arpAt = at;
    int operation = Arp.operation(frame, at);
    words[2] |= (long) (operation <= 0xff ? operation : 0) << 40;
    words[3] = (long) Arp.senderIp(frame, at) << 32 | (Arp.targetIp(frame, at) & 0xffff_ffffL);
    words[5] = Arp.senderMac(frame, at);
    words[6] = Arp.targetMac(frame, at);
  }
}
