package io.quorate.bench.live;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.ProgramRevision;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.ovs.launch.ProcessCommands;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.switchprocess.InstanceMachine;
import io.quorate.ovs.switchprocess.InstanceOutput;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Shell;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The key-value service on end hosts of a live fabric, one host on each member's switch. A replica
 * is the class that runs behind a switch, in a loop of the same shape and in a JVM with the same
 * flags and priority. The fabric forwards its frames like any host's.
 */
public enum EndHosts {
  UDP_SOCKETS("on end hosts, UDP sockets", 7_001),
  RAW_PORTS("on end hosts, raw ports", 0),
  UNREPLICATED("unreplicated, UDP socket", 7_002);

  private static final long WAIT_MAX_NS = 100_000_000;

  /** A longer wait was a pause. It must start no election, since clients know only one member. */
  private static final long PAUSED_NS = 5 * WAIT_MAX_NS;

  /** The other members have opened their sockets by then. */
  private static final long START_NS = 250_000_000;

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
    boolean crowded = Runtime.getRuntime().availableProcessors() < switches;
    command.addAll(ProcessCommands.switchJvm(EndHosts.class, switches, crowded));
    command.addAll(List.of(name(), live.runDirectory().toString(), group.toString()));
    var _ = live.startBesideSwitches(name(), command);
    ClientCodec.PaxosFrames inner = new ClientCodec.PaxosFrames(live.fabric().group().id());
    Host first = members(live.fabric()).getFirst();
    return this == RAW_PORTS
        ? new ClientCodec.InRawFrames(inner, first)
        : new ClientCodec.InDatagrams(inner, first, port);
  }

  /** Arguments: the name of a constant, the run directory, and the group's fabric file. */
  public static void main(String[] args) {
    EndHosts kind = valueOf(args[0]);
    LiveFabric live = LiveFabric.open(Path.of(args[1]));
    Fabric group = FabricFile.read(Path.of(args[2]));
    List<Host> members = members(live.fabric());
    for (Host host : kind == UNREPLICATED ? members.subList(0, 1) : members) {
      Thread.ofPlatform().name(host.name()).start(() -> kind.serve(live, host, group));
    }
  }

  private void serve(LiveFabric live, Host host, Fabric group) {
    Fabric fabric = live.fabric();
    HostSocket socket =
        NetworkNamespace.callIn(
            live.hostNamespace(host.name()),
            () ->
                this == RAW_PORTS
                    ? new HostSocket.Raw(fabric)
                    : new HostSocket.Datagrams(fabric, port));
    if (this == UNREPLICATED) {
      serveAlone(socket);
    } else {
      replicate(new InstanceMachine.Position(group, 0, host.attachedTo()), socket);
    }
  }

  private static void serveAlone(HostSocket socket) {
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
      socket.receive(WAIT_MAX_NS, server);
      socket.flush();
    }
  }

  private static void replicate(InstanceMachine.Position position, HostSocket socket) {
    Registers registers =
        Registers.inMemory(Registers.Places.count(new Directory(position.fabric())));
    InstanceMachine machine =
        new InstanceMachine(
            position,
            ProgramRevision.LOGGED,
            0,
            1,
            1,
            null,
            null,
            registers,
            output(socket),
            InstanceMachine.Recorder.NONE);
    SwitchInstance member = machine.instance();
    Replica replica = Objects.requireNonNull(member.replica());
    Consumer<byte[]> step = frame -> machine.arrived(program(frame), new Frame(frame));
    socket.receive(START_NS, _ -> {});
    member.clock().start(System.nanoTime());
    member.boot();
    while (true) {
      socket.flush();
      member.clock().expectQuiet(replica.quietTicks());
      long beganNs = System.nanoTime();
      socket.receive(Math.min(WAIT_MAX_NS, member.clock().dueInNs(beganNs)), step);
      if (System.nanoTime() - beganNs > PAUSED_NS) {
        member.clock().discard(System.nanoTime());
      }
      member.tick(System.nanoTime());
    }
  }

  /** The program that a switch's flows would run. */
  private static int program(byte[] frame) {
    int type = Ethernet.type(frame);
    if (type == EtherType.CLIENT.code()) {
      return Programs.ON_CLIENT;
    }
    if (type == EtherType.ACCEPT.code()) {
      return Programs.ON_ACCEPT;
    }
    return type == EtherType.LEARN.code() ? Programs.ON_LEARN : Programs.ON_CONTROL;
  }

  private static InstanceOutput output(HostSocket socket) {
    return new InstanceOutput() {
      @Override
      public void emit(byte[] frame) {
        socket.send(frame);
      }

      @Override
      public boolean handOver(Host to, byte[] frame) {
        throw new AssertionError("a state machine has no service hosts");
      }
    };
  }
}
