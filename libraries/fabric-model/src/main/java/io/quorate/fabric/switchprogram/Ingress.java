package io.quorate.fabric.switchprogram;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.hosts.log.RequestPiece;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.site.Payloads;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.stream.Segment;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs at the client's edge switch. It assigns a session and sequence number to each UDP packet for
 * the service address and wraps the packet in a CLIENT message for the leader.
 *
 * <p>Other packets get an ICMP error: "protocol unreachable" for TCP and other protocols, "port
 * unreachable" for other ports. Pings to the service address are answered. Fragments are put
 * together first, and a packet that is too long for a message is ordered in {@link RequestPiece}s.
 *
 * <p>For servers under the log's clock, each packet gets the time, and may go to any UDP port.
 * Where clients may use TCP too, the driver takes that first, and it comes here as {@link
 * Segment}s.
 */
public final class Ingress {

  private static final int SESSIONS_MAX = 1 << 16;

  /** More packets than the fast path can stamp without its process. */
  private static final int AHEAD_MAX = 1 << 16;

  private static final long SECOND_NS = 1_000_000_000;

  private final Directory directory;
  private final String switchName;
  private final ProgramHost host;
  private final ProgramCounters counters;
  private final int valueBytesMax;

  /** The last sequence number of each session, least recently used first. */
  private final LinkedHashMap<Long, Long> sequences = new LinkedHashMap<>();

  private final LinkedHashMap<Integer, RecentPackets> recent = new LinkedHashMap<>();

  private final Registers registers;

  private final Reassembly fragments = new Reassembly();

  private final int packetBytesMax;

  /** Null unless the servers run under the log's clock. */
  private @Nullable LongSupplier wallNs;

  private long unfinished;
  private long stamped;

  /**
   * @param packetBytesMax longer packets are refused
   * @param registers hold an upper bound on all sequence numbers issued and horizons received
   */
  Ingress(
      SwitchPrograms.Setup setup,
      int packetBytesMax,
      ProgramHost host,
      ProgramCounters counters,
      Registers registers) {
    this.directory = setup.directory();
    this.switchName = setup.at().name();
    this.packetBytesMax = packetBytesMax;
    this.registers = registers;
    this.host = host;
    this.counters = counters;
    this.valueBytesMax = setup.valueBytesMax();
    if (Registers.isProgramAhead(registers)) {
      registers.set(Registers.Places.STAMPED, registers.get(Registers.Places.STAMPED) + AHEAD_MAX);
    }
  }

  void useWallClock(@Nullable LongSupplier clock) {
    wallNs = clock;
  }

  /** Packets stamped and wrapped so far. */
  public long stamped() {
    return stamped;
  }

  /**
   * False if each packet must fit one message. It then has no fragments, and is ordered as it is.
   */
  private boolean takesLongPackets() {
    return packetBytesMax > valueBytesMax;
  }

  /** With a {@code gatherer}, a datagram goes there instead of to the leader. */
  Verdict run(Frame frame, @Nullable HostSide gatherer) {
    byte[] bytes = frame.bytes();
    if (Ethernet.isWhole(bytes) && Ethernet.type(bytes) == EtherType.REFUSAL.code()) {
      return expired(bytes);
    }
    int typeAt = Ethernet.payloadTypeAt(bytes);
    if (typeAt >= 0 && BigEndian.u16(bytes, typeAt) != Ethernet.TYPE_IPV4) {
      return drop(Reason.NOT_IPV4);
    }
    int ip = Ipv4.at(bytes);
    if (ip < 0 || !Ipv4.checksumVerifies(bytes, ip)) {
      return drop(Reason.BAD_PACKET);
    }
    Host client = directory.client(Ipv4.source(bytes, ip));
    // Only one edge may number a session. A source address from another edge is spoofed.
    if (client == null || !client.attachedTo().equals(switchName)) {
      return drop(Reason.UNKNOWN_CLIENT);
    }
    if (Ipv4.isFragment(bytes, ip) && !takesLongPackets()) {
      return drop(Reason.FRAGMENT);
    }
    byte[] whole = Ipv4.isFragment(bytes, ip) ? reassembled(bytes, ip) : bytes;
    if (whole == null) {
      return Verdict.STOP;
    }
    return switch (Ipv4.protocol(whole, ip)) {
      case Ipv4.PROTOCOL_UDP -> datagram(frame, whole, gatherer);
      case Ipv4.PROTOCOL_ICMP -> ping(whole, ip);
      default -> refuse(whole, ip, Icmp.CODE_PROTOCOL, Reason.NOT_UDP);
    };
  }

  private byte @Nullable [] reassembled(byte[] fragment, int ip) {
    byte[] whole = fragments.add(fragment, ip, host.nowNs());
    for (; unfinished < fragments.dropped(); unfinished++) {
      counters.count(Reason.UNFINISHED_PACKET);
    }
    return whole;
  }

  private Verdict datagram(Frame frame, byte[] bytes, @Nullable HostSide gatherer) {
    int ip = Ipv4.at(bytes);
    int udp = Udp.at(bytes, ip);
    if (udp < 0 || !Udp.isIntact(bytes, ip, udp)) {
      return drop(Reason.BAD_PACKET);
    }
    int port = Udp.destinationPort(bytes, udp);
    if (wallNs == null ? port != directory.fabric().service().udpPort() : port == Segment.PORT) {
      return refuse(bytes, ip, Icmp.CODE_PORT, Reason.NOT_UDP);
    }
    if (Ipv4.totalBytes(bytes, ip) > packetBytesMax) {
      return refuse(bytes, ip, Icmp.CODE_FRAGMENTATION_NEEDED, Reason.PACKET_TOO_LONG);
    }
    if (wallNs != null && Udp.length(bytes, udp) - Udp.BYTES > Step.PAYLOAD_BYTES_MAX) {
      return drop(Reason.PACKET_TOO_LONG);
    }
    if (isCopy(bytes, ip, udp, Ipv4.identification(bytes, ip))) {
      return drop(Reason.DUPLICATE_PACKET);
    }
    if (gatherer != null) {
      gatherer.gather(bytes.clone());
      return Verdict.STOP;
    }
    return order(frame, bytes, ip, Udp.sourcePort(bytes, udp));
  }

  /**
   * Orders a datagram that this switch has made of clients' connections or datagrams. All of one
   * client share a session, or short connections would push idle ones and other clients out of the
   * group's table.
   */
  Verdict segment(Frame frame) {
    byte[] bytes = frame.bytes();
    if (Udp.at(bytes) < 0) {
      return drop(Reason.BAD_PACKET);
    }
    if (order(frame, bytes, Ipv4.at(bytes), Segment.PORT) == Verdict.GO_ON) {
      // The port seals a frame in place, and this one is yet to enter the digest.
      host.emit(frame.bytes().clone());
    }
    return Verdict.STOP;
  }

  private Verdict order(Frame frame, byte[] bytes, int ip, int sessionPort) {
    long session = SessionId.ofPacket(Ipv4.source(bytes, ip), sessionPort);
    byte[] packet = Arrays.copyOfRange(bytes, ip, Ipv4.end(bytes, ip));
    if (takesLongPackets()) {
      // The identification has done its job; members tell a retry's age by this time.
      int seconds = (int) (host.nowNs() / SECOND_NS) & 0xffff;
      Ipv4.setIdentification(packet, 0, seconds, !Ipv4.allowsFragments(packet, 0));
    }
    if (wallNs != null) {
      packet = Stamps.stamped(packet, wallNs.getAsLong());
    }
    stamped += sessionPort == Segment.PORT ? Payloads.partsOf(packet).size() : 1;
    long sequence = stamp(session);
    if (packet.length <= valueBytesMax) {
      frame.replace(submit(Value.of(session, sequence, packet)));
      return Verdict.GO_ON;
    }
    List<byte[]> pieces = RequestPiece.cut(packet, session, sequence, valueBytesMax);
    for (int index = 0; index < pieces.size(); index++) {
      host.emit(
          submit(Value.of(session, index == 0 ? sequence : stamp(session), pieces.get(index))));
    }
    return Verdict.STOP;
  }

  /** Null before the client's first packet that may be fragmented. */
  @Nullable RecentPackets recentOf(int client) {
    return recent.get(client);
  }

  private boolean isCopy(byte[] bytes, int ip, int udp, int identification) {
    if (!Ipv4.allowsFragments(bytes, ip) || identification == 0) {
      return false; // Senders that do not number their packets write 0.
    }
    RecentPackets window =
        recent.computeIfAbsent(Ipv4.source(bytes, ip), address -> new RecentPackets());
    int ports = Udp.sourcePort(bytes, udp) << 16 | Udp.destinationPort(bytes, udp);
    return !window.add(identification, ports, checksum(bytes, ip, udp));
  }

  /** Computes an absent checksum: one flipped bit can zero it in an otherwise intact duplicate. */
  private static int checksum(byte[] bytes, int ip, int udp) {
    if (Udp.checksum(bytes, udp) != 0) {
      return Udp.checksum(bytes, udp);
    }
    byte[] copy = bytes.clone();
    Udp.fillChecksum(copy, ip, udp);
    return Udp.checksum(copy, udp);
  }

  /**
   * Returns a session's next sequence number. A new or evicted session starts above all numbers
   * issued so far, so it never reuses one.
   */
  private long stamp(long session) {
    Long last = sequences.get(session);
    long sequence = last == null ? registers.get(Registers.Places.STAMPED) + 1 : last + 1;
    use(session, sequence);
    return sequence;
  }

  private void use(long session, long sequence) {
    registers.set(Registers.Places.STAMPED, registers.get(Registers.Places.STAMPED) + 1);
    sequences.putLast(session, sequence);
    if (sequences.size() > SESSIONS_MAX) {
      sequences.pollFirstEntry();
    }
  }

  /** Takes a CLIENT that the fast path has sent, followed by the packet's own identification. */
  Verdict stampedAhead(Frame frame) {
    if (!(PaxosFrame.read(frame.bytes()) instanceof Decoded.Frame read)
        || !(read.envelope().message() instanceof Message.Client(Value value))) {
      return drop(Reason.MALFORMED_FRAME);
    }
    byte[] packet = value.bytes();
    int identification = ByteBuffer.wrap(frame.bytes()).getChar(frame.bytes().length - Short.BYTES);
    var _ = isCopy(packet, 0, Ipv4.HEADER_BYTES, identification);
    stamped++;
    use(value.session(), value.sequence());
    host.submitted(value);
    return Verdict.STOP;
  }

  /**
   * Handles an EXPIRED refusal. The refused packet is lost, and the session starts anew with its
   * next packet. The horizon in the refusal would be out of date by then, because other clients
   * keep raising it.
   */
  private Verdict expired(byte[] frame) {
    if (!(PaxosFrame.read(frame) instanceof Decoded.Frame read)) {
      return drop(Reason.MALFORMED_FRAME);
    }
    if (!(read.envelope().message() instanceof Message.Refusal refusal)
        || refusal.reason() != Message.Refusal.Reason.EXPIRED) {
      return drop(Reason.WRONG_PROGRAM);
    }
    long horizon = refusal.horizon();
    if (horizon - registers.get(Registers.Places.STAMPED) > 0) {
      registers.set(Registers.Places.STAMPED, horizon);
    }
    Long last = sequences.get(refusal.session());
    if (last != null && (last == refusal.sequence() || !isAdmitted(last + 1, horizon))) {
      if (isAdmitted(registers.get(Registers.Places.STAMPED) + 1, horizon)) {
        sequences.remove(refusal.session());
      } else {
        sequences.put(refusal.session(), horizon); // This edge's numbers are too far ahead.
      }
      counters.count(Reason.SESSION_EXPIRED);
    }
    return Verdict.STOP;
  }

  private static boolean isAdmitted(long sequence, long horizon) {
    return SessionId.goOn(sequence, horizon) == sequence;
  }

  /** Returns the value's CLIENT frame. */
  private byte[] submit(Value value) {
    host.submitted(value);
    return toLeader(directory.fabric(), value);
  }

  static byte[] toLeader(Fabric fabric, Value value) {
    int group = fabric.group().id();
    Envelope envelope = new Envelope(group, 0, 0, new Message.Client(value));
    return PaxosFrame.of(Addressing.ofLeader(group), fabric.service().mac(), envelope);
  }

  private Verdict ping(byte[] bytes, int ip) {
    int icmp = Icmp.at(bytes, ip);
    if (icmp < 0 || !Icmp.checksumVerifies(bytes, ip, icmp)) {
      return drop(Reason.BAD_PACKET);
    }
    int type = Icmp.type(bytes, icmp);
    if (type != Icmp.ECHO_REQUEST) {
      // A client's kernel answers with an error if a reply comes after its socket was closed.
      return drop(Icmp.isError(type) ? Reason.CLIENT_GONE : Reason.NOT_UDP);
    }
    byte[] answer = Icmp.echoReply(bytes, ip, icmp);
    Ethernet.setSource(answer, directory.fabric().service().mac());
    int mtuBytes = directory.fabric().mtuBytes();
    if (Ipv4.totalBytes(bytes, ip) <= mtuBytes || !takesLongPackets()) {
      host.emit(answer);
    } else {
      int at = Ipv4.at(answer);
      Ipv4.setIdentification(answer, at, Ipv4.identification(bytes, ip), false);
      Ipv4.fragments(answer, at, mtuBytes).forEach(host::emit);
    }
    return Verdict.STOP;
  }

  private Verdict refuse(byte[] bytes, int ip, int code, Reason reason) {
    int mtuBytes = code == Icmp.CODE_FRAGMENTATION_NEEDED ? packetBytesMax : 0;
    byte[] answer = Icmp.unreachable(bytes, ip, code, mtuBytes);
    Ethernet.setSource(answer, directory.fabric().service().mac());
    host.emit(answer);
    return drop(reason);
  }

  private Verdict drop(Reason reason) {
    counters.count(reason);
    return Verdict.STOP;
  }
}
