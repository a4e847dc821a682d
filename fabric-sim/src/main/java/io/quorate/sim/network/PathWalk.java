package io.quorate.sim.network;

import io.quorate.fabric.Switch;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.Output;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Lookup;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.packet.Vxlan;
import io.quorate.sim.HostNode;
import io.quorate.sim.Lane;
import io.quorate.sim.SwitchNode;
import io.quorate.sim.TunnelPort;
import io.quorate.sim.network.PacketPath.Hop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Carries one packet and its copies from node to node while virtual time stands still. */
final class PathWalk {

  private static final int HOPS_MAX = 10_000;

  private final Network network;
  private final HostNode sender;
  private final byte[] original;
  private final @Nullable PathWalk request;
  private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
  private final Set<String> seen = new LinkedHashSet<>();
  private final List<Hop> hops = new ArrayList<>();
  private final Map<String, byte[]> received = new LinkedHashMap<>();

  /**
   * Prepares the walk of {@code original}.
   *
   * @param request the walk of the packet that this one answers, if it is an answer
   */
  PathWalk(Network network, HostNode sender, byte[] original, @Nullable PathWalk request) {
    this.network = network;
    this.sender = sender;
    this.original = original;
    this.request = request;
  }

  /** The packet does not leave the sender. */
  PathWalk stop(String why) {
    hops.add(new Hop(sender.name(), "", PacketText.of(original), List.of(), List.of(why)));
    return this;
  }

  PathWalk send(byte[] frame, String how) {
    stop(how);
    queue.add(() -> arrive(sender.lane(), frame));
    while (!queue.isEmpty()) {
      queue.remove().run();
    }
    return this;
  }

  /** Traces the request that the packet waits for in vain. */
  PathWalk sendInstead(byte[] request, String why) {
    send(request, why);
    received.clear();
    return this;
  }

  PacketPath path() {
    return new PacketPath(List.copyOf(hops), List.copyOf(received.keySet()));
  }

  /** By host, the frame that it accepted. */
  Map<String, byte[]> received() {
    return received;
  }

  /** A host's answer to a frame; an IPv4 packet is yet to be routed. */
  static byte @Nullable [] answer(HostNode host, byte[] frame) {
    int arp = Arp.at(frame);
    if (arp >= 0) {
      int target = Arp.targetIp(frame, arp);
      return Arp.operation(frame, arp) == Arp.REQUEST && host.has(target)
          ? Arp.reply(host.mac(), target, Arp.senderMac(frame, arp), Arp.senderIp(frame, arp))
          : null;
    }
    byte[] answer = new Responder(host).answer(frame, Ipv4.at(frame));
    if (answer != null) {
      Ethernet.setDestination(answer, 0);
    }
    return answer;
  }

  private void arrive(Lane lane, byte[] frame) {
    List<Lookup> lookups = new ArrayList<>();
    List<String> results = new ArrayList<>();
    if (!(lane.to() instanceof SwitchNode node)) {
      HostNode host = network.host(lane.to().name());
      results.add(
          host.uses(lane.toPort()) ? atHost(host, frame) : "ignored: this link is its standby");
    } else if (!seen.add(lane.name() + lane.toPort() + " " + HexFormat.of().formatHex(frame))) {
      results.add("not followed: the same frame came this way before, as in a forwarding loop");
    } else if (hops.size() >= HOPS_MAX) {
      results.add("not followed: more than " + HOPS_MAX + " hops");
    } else if (node.tunnel(lane.toPort()) != null) {
      results.add(atTunnel(node, lane.toPort(), frame));
    } else {
      process(node, frame, lane.toPort(), TunnelKey.NONE, 0, lookups, results);
    }
    hops.add(new Hop(lane.to().name(), lane.from().name(), PacketText.of(frame), lookups, results));
  }

  private String atTunnel(SwitchNode node, int port, byte[] outer) {
    TunnelPort tunnel = Objects.requireNonNull(node.tunnel(port));
    TunnelKey key = tunnel.settings().accept(outer);
    if (key == null) {
      return Arp.at(outer) >= 0 && Arp.at(original) < 0
          ? atHost(tunnel.station(), outer)
          : "ignored: it is not VXLAN for port " + port;
    }
    byte[] frame = Vxlan.inner(outer, Vxlan.at(outer));
    queue.add(() -> {
      List<Lookup> lookups = new ArrayList<>();
      List<String> results = new ArrayList<>();
      process(node, frame, port, key, 0, lookups, results);
      hops.add(new Hop(node.name(), "the tunnel", PacketText.of(frame), lookups, results));
    });
    return "decapsulated: tun_id=" + key.id();
  }

  private void resubmit(Command.Resubmit packet) {
    List<Lookup> lookups = new ArrayList<>();
    List<String> results = new ArrayList<>();
    if (seen.add(packet.switchName() + HexFormat.of().formatHex(packet.frame()))) {
      SwitchNode node = network.switchNode(packet.switchName());
      process(
          node, packet.frame(), packet.inPort(), packet.tunnel(), packet.table(), lookups, results);
    } else {
      results.add("not followed: the controller resubmitted the same frame before");
    }
    hops.add(
        new Hop(
            packet.switchName(),
            "the controller",
            PacketText.of(packet.frame()),
            lookups,
            results));
  }

  private void process(
      SwitchNode node,
      byte[] frame,
      int inPort,
      TunnelKey tunnel,
      int table,
      List<Lookup> lookups,
      List<String> results) {
    Outputs outputs = new Outputs(node, results);
    long nowNs = network.simulator().nowNs();
    Names names = network.controller().names(node.name());
    boolean whole =
        node.pipeline().trace(frame, inPort, tunnel, table, nowNs, outputs, names, lookups::add);
    outputs.packetIns.forEach(Runnable::run);
    if (results.isEmpty()) {
      results.add(
          "dropped: " + (whole ? dropReason(lookups.getLast()) : "too many resubmits or outputs"));
    }
  }

  private static String dropReason(Lookup last) {
    Flow entry = last.matched();
    if (entry == null) {
      return "no entry of table " + last.table() + " matches";
    }
    return entry.actions().isEmpty()
        ? "the entry of table " + last.table() + " drops it"
        : "no output to a port other than the one it came in by";
  }

  private String atHost(HostNode host, byte[] frame) {
    if (!host.accepts(frame)) {
      return Ethernet.isTagType(Ethernet.type(frame))
          ? "ignored: it has a VLAN tag"
          : "ignored: it is for " + MacAddress.format(Ethernet.destination(frame));
    }
    int arp = Arp.at(frame);
    int ip = Ipv4.at(frame);
    if (arp < 0 && ip < 0) {
      return "ignored: neither IPv4 nor ARP";
    }
    int destination = arp >= 0 ? Arp.targetIp(frame, arp) : Ipv4.destination(frame, ip);
    boolean announces =
        arp >= 0 && Arp.at(original) >= 0 && Arp.senderIp(frame, arp) == destination;
    if (!announces && !host.has(destination) && !host.config().isBroadcast(destination)) {
      return "ignored: " + host.name() + " has " + host.config();
    }
    byte[] answer = answer(host, frame);
    if (arp >= 0 && Arp.at(original) < 0 && answer != null) {
      // A router holds the packet until it has this reply.
      queue.add(() -> arrive(host.lane(), answer));
      return "answered";
    }
    received.putIfAbsent(host.name(), frame);
    boolean awaited = request != null && request.awaits(host, frame);
    return !awaited && answer != null && isRefusal(answer)
        ? "received, but the port is closed"
        : "received";
  }

  /**
   * The port that a datagram was sent from is open for the answer, though nothing listens on it.
   */
  private boolean awaits(HostNode host, byte[] frame) {
    int sent = Udp.at(original);
    int got = Udp.at(frame);
    return host.name().equals(sender.name())
        && sent >= 0
        && got >= 0
        && Udp.destinationPort(frame, got) == Udp.sourcePort(original, sent);
  }

  private static boolean isRefusal(byte[] answer) {
    int tcp = Tcp.at(answer);
    int icmp = Icmp.at(answer);
    return tcp >= 0
        ? (Tcp.flags(answer, tcp) & Tcp.RST) != 0
        : icmp >= 0 && Icmp.type(answer, icmp) == Icmp.DESTINATION_UNREACHABLE;
  }

  /** Queues the frame's arrival, and returns where it goes. */
  private String forward(SwitchNode node, int port, byte[] frame, TunnelKey key) {
    Lane lane = node.lane(port);
    if (lane == null) {
      return "port " + port + ", which does not exist";
    }
    if (!lane.carrier()) {
      return lane.to().name() + ", but the link is down";
    }
    TunnelPort tunnel = node.tunnel(port);
    byte[] sent = tunnel == null ? frame : tunnel.encapsulate(frame, key);
    if (sent == null) {
      return "the tunnel, but tun_dst is unset or cannot be reached";
    }
    queue.add(() -> arrive(lane, sent));
    return lane.to().name() + (tunnel == null ? "" : ", encapsulated");
  }

  /** Stands in for a switch's ports and its controller channel. */
  private final class Outputs implements Datapath {
    private final SwitchNode node;
    private final List<String> results;

    /** Handled after the frame, because the controller may change the tables. */
    private final List<Runnable> packetIns = new ArrayList<>();

    Outputs(SwitchNode node, List<String> results) {
      this.node = node;
      this.results = results;
    }

    @Override
    public void output(int port, byte[] frame) {
      output(port, frame, TunnelKey.NONE);
    }

    @Override
    public void output(int port, byte[] frame, TunnelKey tunnel) {
      results.add("output to " + forward(node, port, frame, tunnel));
    }

    @Override
    public void toController(byte[] frame, PacketIn about) {
      if (about.reason() == PacketIn.INVALID_TTL) {
        results.add("dropped: its time to live is used up");
      } else {
        packetIns.add(() -> packetIn(frame, about));
      }
    }

    private void packetIn(byte[] frame, PacketIn about) {
      Output output = network.channels().trace(node, frame, about);
      List<PacketOut> outs = output.packetOuts();
      List<Command> commands = network.controller().takeCommands();
      boolean silent =
          outs.isEmpty() && commands.stream().noneMatch(Command.Resubmit.class::isInstance);
      results.add(
          "packet-in from table "
              + about.table()
              + (silent ? "; the controller sends no packet" : ""));
      if (silent) {
        // Apps limit their warnings, so the reason may have been given for an earlier packet.
        network.channels().warnings().forEach(each -> results.add("warned so far: " + each));
      }
      results.addAll(output.problems());
      for (Command command : commands) {
        switch (command) {
          case Command.Resubmit packet -> {
            results.add("resubmit to table " + packet.table() + " of " + packet.switchName());
            queue.add(() -> resubmit(packet));
          }
          case Command.FlushZone(String name, int zone) ->
              network.switchNode(name).pipeline().flushConnections(zone);
        }
      }
      for (PacketOut out : outs) {
        results.add(
            "packet-out from "
                + out.switchName()
                + " to "
                + forward(
                    network.switchNode(out.switchName()), out.port(), out.frame(), TunnelKey.NONE));
      }
    }

    @Override
    public Verdict run(int program, Frame frame, int inPort) {
      results.add("not followed: path does not run program " + program);
      return Verdict.STOP;
    }

    @Override
    public boolean isLive(int port) {
      return node.isLive(port);
    }

    @Override
    public int[] ports() {
      return node.description().ports().stream().mapToInt(Switch.Port::number).toArray();
    }
  }
}
