package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.client.ClientHost;
import io.quorate.fabric.client.ClientStream;
import io.quorate.fabric.client.DatagramHandler;
import io.quorate.fabric.client.ReplyHandler;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A host with one interface and a small, real network stack: ARP, IPv4, ICMP echo and UDP. Packets
 * for other subnets go to its gateway.
 *
 * <p>Packets go out with a fresh IP identification and may be fragmented (DF is 0), as RFC 6864
 * wants of an ordinary sender, so that two datagrams differ even where their contents do not.
 * Packets that are longer than the MTU leave in fragments, and fragments that come in are
 * reassembled.
 */
@SuppressWarnings("EnumOrdinal") // Only as an index of the counters, on the path of every frame.
public final class HostNode implements FabricNode, ClientHost {

  /** What fits the longest IPv4 packet. */
  private static final int DATAGRAM_BYTES_MAX = 65_507;

  private static final int EPHEMERAL_PORT_MIN = 10_000;
  private static final int EPHEMERAL_PORT_MAX = 65_535;

  /** The port that {@link #listenAnew} has last opened. */
  private int latestPort = EPHEMERAL_PORT_MAX;

  private final Map<Integer, DatagramHandler> ephemeralPorts = new TreeMap<>();
  private final Map<Integer, String> firstRequests = new TreeMap<>();

  private final Simulator simulator;
  private final Host host;
  private final int mtuBytes;
  private final Reassembly reassembly = new Reassembly();
  private final ArpTable arp;
  private final Long2ObjectHashMap<DatagramHandler> ports = new Long2ObjectHashMap<>();
  private final Long2ObjectHashMap<ReplyHandler> sessions = new Long2ObjectHashMap<>();
  private final Long2ObjectHashMap<Function<ClientStream.Handler, ClientStream>> routes =
      new Long2ObjectHashMap<>();
  private final long[] counts = new long[HostCount.values().length];
  private final List<PacketHandler> handlers = new ArrayList<>();
  private IpConfig config;
  private int identification;
  private int chargeBytes;
  private @Nullable ServedPort server;
  private final HostLinks links;

  /** What a server that is started here takes for its requests. */
  ServerWork work;

  /**
   * Sees IPv4 packets before the stack checks their destination address, as a packet socket does.
   */
  @FunctionalInterface
  public interface PacketHandler {

    /**
     * Returns true if it consumes the packet.
     *
     * @param ip offset of the IPv4 header, whose checksum is right
     */
    boolean handle(byte[] frame, int ip);
  }

  /**
   * A host that is not attached to its link yet.
   *
   * @param random the run's generator; the host splits its own from it
   * @param mtuBytes longest IPv4 packet that its link takes
   */
  public HostNode(Simulator simulator, SeededRandom random, Host host, int mtuBytes) {
    this.simulator = simulator;
    this.host = host;
    this.work = ServerWork.free(simulator);
    this.links = new HostLinks(host.attachedTo());
    this.config = new IpConfig(host.ipv4(), host.prefixLength(), host.gateway());
    this.mtuBytes = mtuBytes;
    this.arp = new ArpTable(simulator, this);
    SeededRandom own = random.split("host/" + host.name());
    this.identification = own.nextInt(1 << 16);
  }

  /** Gives the host the direction of a link in which it sends, before anything is sent. */
  public void attach(Lane lane) {
    links.add(lane);
  }

  /** As {@link #attach}, and starts BFD if the link has it. */
  void plug(Simulator simulator, Cable cable) {
    attach(cable.from(this));
    links.bfd.monitor(simulator, cable.link(), cable.from(this), () -> true);
  }

  @Override
  public String name() {
    return host.name();
  }

  public Host host() {
    return host;
  }

  public int ipv4() {
    return config.address();
  }

  /** True for its address and its aliases. */
  public boolean has(int address) {
    return address == ipv4() || host.aliases().contains(address);
  }

  /** The longest UDP payload that needs no fragments. */
  public int payloadBytesMax() {
    return mtuBytes - Ipv4.HEADER_BYTES - Udp.BYTES;
  }

  public IpConfig config() {
    return config;
  }

  public void configure(IpConfig changed) {
    config = changed;
  }

  public void addHandler(PacketHandler handler) {
    handlers.add(handler);
  }

  /** A neighbour's MAC address if the ARP cache has it; otherwise the host asks for it. */
  public OptionalLong resolve(int neighbour) {
    return arp.resolve(neighbour);
  }

  /** Keeps a whole burst of packets until their address is resolved, and not only the last few. */
  public void widenArpQueue() {
    arp.widen();
  }

  boolean awaitsArp() {
    return arp.isWaiting();
  }

  @Override
  public long mac() {
    return host.mac();
  }

  /**
   * Opens a UDP port.
   *
   * @throws IllegalStateException when it is open already
   */
  @Override
  public void listen(int port, DatagramHandler handler) {
    if (ports.get(port) != null) {
      throw new IllegalStateException("UDP port " + port + " of " + name() + " is in use");
    }
    ports.put(port, handler);
  }

  @Override
  public int listenAnew(int former, String request, DatagramHandler handler) {
    ephemeralPorts.remove(former);
    do {
      latestPort = latestPort == EPHEMERAL_PORT_MAX ? EPHEMERAL_PORT_MIN : latestPort + 1;
    } while (isOpen(latestPort));
    ephemeralPorts.put(latestPort, handler);
    firstRequests.put(latestPort, request);
    return latestPort;
  }

  /** The request for which {@link #listenAnew} has last opened a port; empty for none. */
  public String requestAt(int port) {
    return firstRequests.getOrDefault(port, "");
  }

  @Override
  public ClientStream connect(
      int destinationIp, int destinationPort, ClientStream.Handler handler) {
    return Objects.requireNonNull(routes.get(endpoint(destinationIp, destinationPort)))
        .apply(handler);
  }

  /** Says who makes the connections to a service. They use no frames. */
  public void route(int ipv4, int port, Function<ClientStream.Handler, ClientStream> dialler) {
    routes.put(endpoint(ipv4, port), dialler);
  }

  private @Nullable DatagramHandler handler(int port) {
    DatagramHandler fixed = ports.get(port);
    return fixed == null ? ephemeralPorts.get(port) : fixed;
  }

  private static long endpoint(int ipv4, int port) {
    return Integer.toUnsignedLong(ipv4) << Short.SIZE | port;
  }

  Simulator simulator() {
    return simulator;
  }

  /** True if {@link #listen} has opened the UDP port. */
  public boolean isOpen(int port) {
    return handler(port) != null;
  }

  /** Opens a session of our own protocol: its REPLYs go to the handler. */
  @Override
  public void open(long session, ReplyHandler handler) {
    sessions.put(session, handler);
  }

  /** Runs a service on a UDP port; its answers go back to where the request came from. */
  public ServedPort serve(int port, UdpService service) {
    return serve(port, () -> new PlainServer(service));
  }

  /** As above, with a new server at each start. */
  public ServedPort serve(int port, Supplier<SimulatedServer> servers) {
    ServedPort served = new ServedPort(simulator, this, port, work, servers);
    listen(port, served);
    server = served;
    return served;
  }

  /** The server that {@link #serve} has started last; null if there is none. */
  public @Nullable ServedPort server() {
    return server;
  }

  /**
   * Sends a datagram.
   *
   * @return false when it is too long for IPv4 and was not sent
   */
  @Override
  public boolean send(int sourcePort, int destinationIp, int destinationPort, byte[] payload) {
    if (payload.length > DATAGRAM_BYTES_MAX) {
      count(HostCount.TOO_LONG, 1);
      return false;
    }
    byte[] frame = Udp.frame(0, mac(), ipv4(), destinationIp, sourcePort, destinationPort, payload);
    count(HostCount.DATAGRAMS_OUT, 1);
    sendIp(frame, destinationIp);
    return true;
  }

  /** Routes and sends an IPv4 frame that is complete but for its Ethernet destination. */
  public void sendIp(byte[] frame, int destinationIp) {
    int nextHop = config.nextHop(destinationIp);
    if (nextHop == 0) {
      count(HostCount.NO_ROUTE, 1);
      return;
    }
    identification = identification % 0xffff + 1; // 0 would say that it does not count.
    Ipv4.setIdentification(frame, Ethernet.HEADER_BYTES, identification, false);
    arp.send(nextHop, frame);
  }

  /** Sends an addressed IPv4 frame, in fragments if its link needs them. */
  void transmitIp(byte[] frame) {
    if (frame.length - Ethernet.HEADER_BYTES <= mtuBytes) {
      transmit(frame);
    } else {
      Ipv4.fragments(frame, Ethernet.HEADER_BYTES, mtuBytes).forEach(this::transmit);
    }
  }

  @Override
  public void transmit(byte[] frame) {
    count(HostCount.FRAMES_OUT, 1);
    links.choose(frame).send(frame);
  }

  /** The direction of its active link in which it sends. */
  public Lane lane() {
    return links.active();
  }

  /** False for the port of a standby link. */
  public boolean uses(int port) {
    return links.uses(port);
  }

  @Override
  public void carrierChanged(int port, boolean up) {
    if (!lane().carrier()) {
      arp.clear();
    }
  }

  /** True if the frame is addressed to this host. In a plain network it must be untagged, too. */
  public boolean accepts(byte[] frame) {
    boolean isPlain = host.usesDhcp() || host.prefixLength() > 0;
    long destination = Ethernet.destination(frame);
    return (destination == mac() || destination == MacAddress.BROADCAST)
        && !(isPlain && Ethernet.isTagType(Ethernet.type(frame)));
  }

  /** What the datagram that is being received costs its socket. */
  int chargeBytes() {
    return chargeBytes;
  }

  @Override
  public void receive(int port, byte[] frame) {
    receive(port, frame, SocketBuffer.allocatedBytes(frame.length));
  }

  @Override
  public void receive(int port, byte[] frame, int bufferBytes) {
    chargeBytes = SocketBuffer.chargeBytes(bufferBytes);
    if (links.bfd.takes(port, frame)) {
      return;
    }
    count(HostCount.FRAMES_IN, 1);
    if (!uses(port) || !accepts(frame)) {
      count(HostCount.NOT_FOR_US, 1);
      return;
    }
    int arpAt = Arp.at(frame);
    if (arpAt >= 0) {
      arp.receive(frame, arpAt);
      return;
    }
    int ip = Ipv4.at(frame);
    if (ip < 0) {
      receiveOther(frame);
    } else if (!Ipv4.checksumVerifies(frame, ip)) {
      count(HostCount.BAD_IP_CHECKSUM, 1);
    } else if (!isConsumed(frame, ip)) {
      acceptIp(frame, ip);
    }
  }

  private boolean isConsumed(byte[] frame, int ip) {
    for (int i = 0; i < handlers.size(); i++) {
      if (handlers.get(i).handle(frame, ip)) {
        return true;
      }
    }
    return false;
  }

  private void acceptIp(byte[] frame, int ip) {
    if (Ipv4.destination(frame, ip) != ipv4()) {
      count(HostCount.WRONG_ADDRESS, 1);
    } else if (Ipv4.isFragment(frame, ip)) {
      count(HostCount.FRAGMENTS, 1);
      byte[] whole = reassembly.add(frame, ip, simulator.nowNs());
      counts[HostCount.NOT_REASSEMBLED.ordinal()] = reassembly.dropped();
      if (whole != null) {
        int fragments = Math.ceilDiv(whole.length - ip, mtuBytes);
        int eachBytes = SocketBuffer.allocatedBytes(Ethernet.HEADER_BYTES + mtuBytes);
        chargeBytes = fragments * SocketBuffer.chargeBytes(eachBytes);
        receiveIp(whole, ip);
      }
    } else {
      receiveIp(frame, ip);
    }
  }

  /** A REPLY or REFUSAL of our own protocol, if anything. */
  private void receiveOther(byte[] frame) {
    boolean taken =
        !sessions.isEmpty()
            && PaxosFrame.read(frame) instanceof Decoded.Frame read
            && take(read.envelope().message());
    if (!taken) {
      count(HostCount.UNKNOWN_PROTOCOL, 1);
    }
  }

  private boolean take(Message message) {
    if (message instanceof Message.Reply(Value result)) {
      ReplyHandler handler = sessions.get(result.session());
      if (handler != null) {
        handler.replied(result);
        return true;
      }
    } else if (message instanceof Message.Refusal refusal) {
      ReplyHandler handler = sessions.get(refusal.session());
      if (handler != null) {
        handler.refused(refusal);
        return true;
      }
    }
    return false;
  }

  private void receiveIp(byte[] frame, int ip) {
    arp.confirm(Ipv4.source(frame, ip), Ethernet.source(frame));
    int udp = Udp.at(frame, ip);
    if (udp >= 0) {
      receiveUdp(frame, ip, udp);
      return;
    }
    int icmp = Icmp.at(frame, ip);
    if (icmp < 0) {
      count(HostCount.UNKNOWN_PROTOCOL, 1);
    } else if (!Icmp.checksumVerifies(frame, ip, icmp)) {
      count(HostCount.BAD_ICMP_CHECKSUM, 1);
    } else {
      receiveIcmp(frame, ip, icmp);
    }
  }

  private void receiveUdp(byte[] frame, int ip, int udp) {
    if (!Udp.isIntact(frame, ip, udp)) {
      count(HostCount.BAD_DATAGRAM, 1);
      return;
    }
    DatagramHandler handler = handler(Udp.destinationPort(frame, udp));
    if (handler != null) {
      count(HostCount.DATAGRAMS_IN, 1);
      handler.received(Ipv4.source(frame, ip), Udp.sourcePort(frame, udp), Udp.payload(frame, udp));
    } else {
      count(HostCount.PORT_UNREACHABLE, 1);
      refuse(frame, ip);
    }
  }

  /** Tells the sender that the port is closed; never about a broadcast (RFC 1122, 3.2.2). */
  private void refuse(byte[] frame, int ip) {
    if (!MacAddress.isGroup(Ethernet.destination(frame))) {
      sendIp(Icmp.portUnreachable(frame, ip), Ipv4.source(frame, ip));
    }
  }

  private void receiveIcmp(byte[] frame, int ip, int icmp) {
    switch (Icmp.type(frame, icmp)) {
      case Icmp.ECHO_REQUEST -> {
        count(HostCount.ECHOES_ANSWERED, 1);
        sendIp(Icmp.echoReply(frame, ip, icmp), Ipv4.source(frame, ip));
      }
      case Icmp.ECHO_REPLY -> count(HostCount.ECHO_REPLIES_IN, 1);
      case Icmp.DESTINATION_UNREACHABLE -> count(HostCount.UNREACHABLE_IN, 1);
      default -> count(HostCount.UNKNOWN_PROTOCOL, 1);
    }
  }

  void count(HostCount what, long more) {
    counts[what.ordinal()] += more;
  }

  /** What the stack has counted so far. */
  public long count(HostCount what) {
    return counts[what.ordinal()];
  }
}
