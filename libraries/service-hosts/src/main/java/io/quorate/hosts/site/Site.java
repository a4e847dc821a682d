package io.quorate.hosts.site;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostOutput;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.View;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.stream.Segment;
import io.quorate.paxos.Configuration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The context shared by the code that manages one switch's service hosts: the topology, the
 * options, the timeouts, and methods that send messages to other switches.
 */
public final class Site {

  public static final long MS = 1_000_000;

  /** The minimum reply timeout. Two regular inspections of a host fit into this time. */
  private static final long PATIENCE_MIN_NS = 100 * MS;

  public static final int LATE_PATIENCES = 30;
  private static final int JOINED_BYTES_MAX = 1 << 13;

  public final Fabric fabric;

  public final String switchName;
  public final HostSetup setup;
  public final HostOutput output;
  public final int noteBytesMax;

  /** The service's hosts; notes name them by their index here. */
  public final List<Host> hosts;

  /** True if any one host's reply is good, so that no host is compared with the others. */
  public final boolean isUnchecked;

  /** True if the servers run in deterministic mode. */
  public final boolean isStepped;

  /** True if clients may use TCP too. */
  public final boolean hasStreams;

  /** 0 if the switch is no member. */
  public final int node;

  public final int members;

  /** How long a packet or a vote may be under way before it counts as lost. */
  public final long patienceNs;

  /** How long a request without a reply may still get one; ARP tries for 3 s. */
  public final long lateNs;

  private final int[] hostsByNode;
  private final int[] nodes;
  private final long firstMembers;
  private final Long2ObjectHashMap<Host> clients = new Long2ObjectHashMap<>();

  /** A client of each edge switch, whose address leads a note there. */
  private final Map<String, Host> edges = new LinkedHashMap<>();

  public Site(
      Fabric fabric, String switchName, HostSetup setup, int noteBytesMax, HostOutput output) {
    this.fabric = fabric;
    this.switchName = switchName;
    this.setup = setup;
    this.output = output;
    this.noteBytesMax = noteBytesMax;
    this.hosts = fabric.hosts().stream().filter(fabric::serves).toList();
    this.isUnchecked = hosts.size() == 1 || fabric.service().agree() == 1;
    HostSetup.Deterministic sources = setup.deterministic();
    this.isStepped = sources != null;
    this.hasStreams = sources != null && sources.hasStreams();

    this.node = fabric.group().node(switchName);
    this.members = fabric.group().members().size();
    this.hostsByNode = new int[members + 1];
    this.nodes = hosts.stream().mapToInt(each -> fabric.group().node(each.attachedTo())).toArray();
    Arrays.stream(nodes).forEach(each -> hostsByNode[each]++);
    this.firstMembers = withHosts(fabric.group().initial());
    this.patienceNs = patienceNs(fabric.group());

    this.lateNs = LATE_PATIENCES * patienceNs;
    for (Host host : fabric.hosts()) {
      if (host.role() == Host.Role.CLIENT) {
        clients.put(host.ipv4(), host);
        edges.putIfAbsent(host.attachedTo(), host);
      }
    }
    for (Host outside : OutsideClients.of(fabric)) {
      if (clients.get(outside.ipv4()) == null) {
        clients.put(outside.ipv4(), outside);
      }
      if (setup.areMembersEdges()) {
        edges.putIfAbsent(outside.attachedTo(), outside);
      }
    }
  }

  /** The reply timeout: how long a packet may be under way before the switches take it for lost. */
  public static long patienceNs(PaxosGroup group) {
    return Math.max(PATIENCE_MIN_NS, group.electionTicksMin() * group.tickNs());
  }

  /** False if the fabric file names the number of hosts that must agree. It then has no views. */
  public boolean isByMajority() {
    return fabric.service().agree() == Service.MAJORITY;
  }

  private long withHosts(Configuration group) {
    return Arrays.stream(nodes)
        .filter(group::isLearner)
        .mapToLong(each -> 1L << each)
        .reduce(0, (one, other) -> one | other);
  }

  /** The {@link View#members} whose hosts get requests under this configuration. */
  public long votersOf(Configuration group) {
    return withHosts(group) == firstMembers ? 0 : withHosts(group);
  }

  public boolean isIn(View view, int host) {
    long among = view.members() == 0 ? firstMembers : view.members();
    return view.isAll() ? (among & (1L << nodes[host])) != 0 : view.host() == host;
  }

  public int sizeOf(View view) {
    int size = 0;
    for (int host = 0; host < nodes.length; host++) {
      size += isIn(view, host) ? 1 : 0;
    }
    return size;
  }

  /** How many hosts of a view of this size must have sent a reply. */
  public int quorumOf(int size) {
    return Math.min(size / 2 + 1, isByMajority() ? size : fabric.service().agree());
  }

  public long nowNs() {
    return output.nowNs();
  }

  public @Nullable Host client(int ipv4) {
    return clients.get(ipv4);
  }

  public List<Host> clientOfEachEdge() {
    return List.copyOf(edges.values());
  }

  public void toAllEdges(Note note) {
    for (Host client : edges.values()) {
      output.toEdge(client, Request.socket(client.ipv4(), 0), 0, note.encode());
    }
  }

  /** Sends a note to the switch of the service host with this index. */
  public void toMemberOf(int host, Note note) {
    output.toMember(nodeOf(host), note.encode());
  }

  public int nodeOf(int host) {
    return nodes[host];
  }

  public void toAllMembers(Note note) {
    byte[] bytes = note.encode();
    for (int member = 1; member <= members; member++) {
      output.toMember(member, bytes);
    }
  }

  public void toOtherMembers(Note note) {
    byte[] bytes = note.encode();
    for (int member = 1; member <= members; member++) {
      if (member != node) {
        output.toMember(member, bytes);
      }
    }
  }

  /** How many of the service's hosts the member with this node id has. */
  public int hostsAt(int member) {
    return hostsByNode[member];
  }

  /** True if the user has named the request as one whose replies may differ. */
  public boolean mayDiffer(Request request) {
    Segment segment = request.segment();
    return segment != null
        ? segment.has(Segment.MAY_DIFFER)
        : !request.isTick()
            && !request.isJoined()
            && Payloads.matches(setup.mayDiffer(), request.payload());
  }

  /** Tells the user what to do about servers whose replies keep differing. */
  public String adviceOnDiffering() {
    if (!isStepped) {
      return "the server is probably not deterministic; try --deterministic or `quorate qualify`";
    }
    return "something outside the log changes the server's replies; try `quorate qualify "
        + (hasStreams ? "--tcp`" : "--deterministic`");
  }

  public void note(HostEvent.Kind kind, String host, String text) {
    output.noted(new HostEvent(kind, host, text));
  }

  /** The longest payload of a joined request, which fits one value, and whose step one frame. */
  public int joinedBytesMax() {
    int room = Math.min(noteBytesMax - Long.BYTES, fabric.mtuBytes() - Step.HEADER_BYTES);
    return Math.clamp(room - Ipv4.HEADER_BYTES - Udp.BYTES, 0, JOINED_BYTES_MAX);
  }

  /** A frame that this switch orders in the name of a client's socket. */
  public byte[] frameToService(int address, int port, int toPort, byte[] payload) {
    Service service = fabric.service();
    return Udp.frame(service.mac(), service.mac(), address, service.ipv4(), port, toPort, payload);
  }

  /** A client's packet as a frame to one of the hosts. */
  public byte[] frameTo(Host host, byte[] packet) {
    Host client = client(Ipv4.source(packet, 0));
    byte[] frame = new byte[Ethernet.HEADER_BYTES + packet.length];
    long source = client == null ? fabric.service().mac() : client.mac();
    Ethernet.putHeader(frame, host.mac(), source, Ethernet.TYPE_IPV4);
    System.arraycopy(packet, 0, frame, Ethernet.HEADER_BYTES, packet.length);
    Ipv4.setDestination(frame, Ethernet.HEADER_BYTES, host.ipv4());
    return frame;
  }

  /** The frame itself if it fits the links, or else its fragments under this identification. */
  public List<byte[]> fitted(byte[] frame, long identification) {
    if (frame.length - Ethernet.HEADER_BYTES <= fabric.mtuBytes()) {
      return List.of(frame);
    }
    Ipv4.setIdentification(frame, Ethernet.HEADER_BYTES, (int) identification & 0xffff, false);
    return Ipv4.fragments(frame, Ethernet.HEADER_BYTES, fabric.mtuBytes());
  }
}
