package io.quorate.bench.live;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.ovs.launch.ProcessCommands;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortLoop;
import io.quorate.ovs.switchprocess.InstanceMachine;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Shell;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The key-value service on end hosts of a live fabric, one host on each member's switch. A replica
 * is the class that runs behind a switch, in a JVM with the same flags and priority. The fabric
 * forwards its frames like any host's.
 */
public enum EndHosts {
  UDP_SOCKETS("on end hosts, UDP sockets", 7_001),
  RAW_PORTS("on end hosts, raw ports", 0),
  UNREPLICATED("unreplicated, UDP socket", 7_002);

  final String title;
  private final int port;

  EndHosts(String title, int port) {
    this.title = title;
    this.port = port;
  }

  /**
   * Turns the text of {@code wan-three} into that of a fabric that only forwards: its hosts may
   * talk to each other, and its own replicas are all but silent.
   */
  static String forwarding(String fabric) {
    StringBuilder text =
        new StringBuilder(fabric.replace("heartbeat: 10 ticks", "heartbeat: 500 ticks"));
    text.append("\nflows:\n");
    for (int i = 1; i <= 3; i++) {
      for (int type : List.of(Ethernet.TYPE_IPV4, ClientCodec.InRawFrames.TYPE)) {
        String flow = "  - add-flow %s priority=350,in_port=%s,dl_type=%d,actions=goto_table:2\n";
        text.append(flow.formatted("S" + i, "h" + (3 * i - 2), type));
        text.append(flow.formatted("WAN0", "c" + i, type));
      }
    }
    return text.toString();
  }

  /** The hosts of the members, in the order of their node ids. */
  static List<Host> members(Fabric fabric) {
    return fabric.group().members().stream()
        .flatMap(
            member ->
                fabric.hosts().stream().filter(host -> host.attachedTo().equals(member)).limit(1))
        .toList();
  }

  /**
   * Starts the process, which ends with the fabric, and returns how to reach its first host.
   *
   * @param group the fabric file with the settings of the group
   */
  ClientCodec start(LiveFabric live, Path group) {
    List<String> command = new ArrayList<>(Shell.URGENT);
    int switches = live.fabric().switches().size();
    command.addAll(ProcessCommands.switchJvm(EndHosts.class, switches, isCrowded(live)));
    command.addAll(List.of(name(), live.runDirectory().toString(), group.toString()));
    var _ = live.startBesideSwitches(name(), command);
    ClientCodec.PaxosFrames inner = new ClientCodec.PaxosFrames(live.fabric().group().id());
    Host first = members(live.fabric()).getFirst();
    return this == RAW_PORTS
        ? new ClientCodec.InRawFrames(inner, first)
        : new ClientCodec.InDatagrams(inner, first, port);
  }

  /** True if the switches would share a process. */
  private static boolean isCrowded(LiveFabric live) {
    return Runtime.getRuntime().availableProcessors() < live.fabric().switches().size();
  }

  /** Arguments: the name of a constant, the run directory, and the group's fabric file. */
  public static void main(String[] args) {
    EndHosts kind = valueOf(args[0]);
    LiveFabric live = LiveFabric.open(Path.of(args[1]));
    Fabric group = FabricFile.read(Path.of(args[2]));
    List<Host> members = members(live.fabric());
    List<HostSocket> sockets = members.stream().map(host -> kind.open(live, host)).toList();
    if (kind == UNREPLICATED) {
      serveAlone((HostSocket.Datagrams) sockets.getFirst());
    }
    List<PortLoop> loops =
        isCrowded(live)
            ? PortLoop.startFor(members.size(), "hosts", () -> {})
            : members.stream().map(host -> PortLoop.start(host.name(), () -> {})).toList();
    for (int i = 0; i < members.size(); i++) {
      var position = new InstanceMachine.Position(group, 0, members.get(i).attachedTo());
      HostMember member = new HostMember(position, sockets.get(i));
      Runnable serve =
          switch (sockets.get(i)) {
            case HostSocket.Raw raw -> raw.serve(loops.get(i % loops.size()), member)::join;
            case HostSocket.Datagrams socket -> () -> replicate(member, socket);
          };
      Thread.ofPlatform().name(members.get(i).name()).start(serve);
    }
  }

  private HostSocket open(LiveFabric live, Host host) {
    return NetworkNamespace.callIn(
        live.hostNamespace(host.name()),
        () ->
            this == RAW_PORTS
                ? new HostSocket.Raw(live.fabric())
                : new HostSocket.Datagrams(live.fabric(), port));
  }

  private static void replicate(HostMember member, HostSocket.Datagrams socket) {
    while (true) {
      socket.receive(member.turn() - System.nanoTime(), member::step);
    }
  }

  private static void serveAlone(HostSocket.Datagrams socket) {
    KeyValueMachine machine = new KeyValueMachine();
    Consumer<byte[]> server =
        frame -> {
          if (PaxosFrame.read(frame) instanceof Decoded.Frame read
              && read.envelope().message() instanceof Message.Client(Value command)) {
            byte[] result = machine.apply(command.bytes());
            Message reply =
                new Message.Reply(Value.of(command.session(), command.sequence(), result));
            Envelope envelope = new Envelope(read.envelope().group(), 1, 1, reply);
            socket.send(PaxosFrame.of(Ethernet.source(frame), 0, envelope));
          }
        };
    while (true) {
      socket.receive(HostMember.WAIT_MAX_NS, server);
      socket.flush();
    }
  }
}
