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
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The key-value service on end hosts of a live fabric, one host on each member's switch. It has the
 * classes, the {@link HostPort}, the JVM's flags and the priority of a switch's process. It lacks
 * the fast path, and cannot write to the switch's egress ports, so each frame crosses one more veth
 * pair.
 */
public enum EndHosts {
  REPLICATED("state machine on end hosts"),

  /** The state machine alone, on the leader's host. */
  UNREPLICATED("state machine, unreplicated");

  final String title;

  EndHosts(String title) {
    this.title = title;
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
    int switches = live.fabric().switches().size();
    List<String> command =
        ProcessCommands.switchJvm(EndHosts.class, live, switches, isCrowded(live));
    command.add(1, "-ea:io.quorate..."); // A switch's process inherits it from the launcher.
    command.addAll(0, Shell.URGENT);
    command.addAll(List.of(name(), live.runDirectory().toString(), group.toString()));
    var _ = live.startBesideSwitches(name(), command);
    ClientCodec.PaxosFrames inner = new ClientCodec.PaxosFrames(live.fabric().group().id());
    return new ClientCodec.InRawFrames(inner, members(live.fabric()).getFirst());
  }

  /** True if the switches would share a process. */
  private static boolean isCrowded(LiveFabric live) {
    return Runtime.getRuntime().availableProcessors() < live.fabric().switches().size();
  }

  /** Arguments: the name of a constant, the run directory, and the group's fabric file. */
  public static void main(String[] args) {
    LiveFabric live = LiveFabric.open(Path.of(args[1]));
    List<Host> members = members(live.fabric());
    CompletableFuture<?> failure =
        switch (valueOf(args[0])) {
          case REPLICATED -> replicate(live, members, FabricFile.read(Path.of(args[2])));
          case UNREPLICATED -> serveAlone(open(live, members.getFirst()));
        };
    failure.join();
  }

  private static HostPort open(LiveFabric live, Host host) {
    return NetworkNamespace.callIn(
        live.hostNamespace(host.name()), () -> new HostPort(live.fabric()));
  }

  private static CompletableFuture<?> replicate(LiveFabric live, List<Host> members, Fabric group) {
    List<HostPort> ports = members.stream().map(host -> open(live, host)).toList();
    List<PortLoop> loops =
        isCrowded(live)
            ? PortLoop.startFor(members.size(), "hosts", () -> {})
            : members.stream().map(host -> PortLoop.start(host.name(), () -> {})).toList();
    CompletableFuture<?>[] failures = new CompletableFuture<?>[members.size()];
    for (int i = 0; i < members.size(); i++) {
      var position = new InstanceMachine.Position(group, 0, members.get(i).attachedTo());
      HostMember member = new HostMember(position, ports.get(i));
      failures[i] = ports.get(i).serve(loops.get(i % loops.size()), member::step, member::turn);
    }
    return CompletableFuture.anyOf(failures);
  }

  private static CompletableFuture<?> serveAlone(HostPort port) {
    KeyValueMachine machine = new KeyValueMachine();
    return port.serve(
        PortLoop.start("hosts", () -> {}),
        frame -> {
          if (PaxosFrame.read(frame) instanceof Decoded.Frame read
              && read.envelope().message() instanceof Message.Client(Value command)) {
            byte[] result = machine.apply(command.bytes());
            Message reply =
                new Message.Reply(Value.of(command.session(), command.sequence(), result));
            Envelope envelope = new Envelope(read.envelope().group(), 1, 1, reply);
            port.send(PaxosFrame.of(Ethernet.source(frame), 0, envelope));
          }
        },
        () -> System.nanoTime() + HostMember.WAIT_MAX_NS);
  }
}
