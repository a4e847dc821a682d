package io.quorate.ovs.replay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.file.TextFile;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.ProgramCounters;
import io.quorate.fabric.switchprogram.ProgramHost;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.switchprogram.SwitchPrograms;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The former host side of one switch of {@code wan-three}, and what it has handed to its hosts. */
final class FormerSwitch implements ProgramHost {

  static final int VALUE_BYTES_MAX = 1402;

  private static final String FILE =
      TextFile.read(Path.of(System.getProperty("quorate.root", ".."), "fabrics", "wan-three.yaml"))
          .text();

  private static final Fabric FIRST_REPLY_WINS = agreeing(1);

  /** What a program made of a frame. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Ran(boolean goesOn, byte[] frame) {}

  final FormerHostSide hosts;

  /** Payloads of the frames handed to each service host, in order. */
  final Map<String, List<String>> handed = new LinkedHashMap<>();

  final List<byte[]> handedFrames = new ArrayList<>();

  /** Hosts to which nothing can be handed now. */
  final Set<String> unreachable = new LinkedHashSet<>();

  private final Fabric fabric;
  private final ProgramCounters counters = new ProgramCounters();

  FormerSwitch(String name) {
    this(FIRST_REPLY_WINS, name);
  }

  FormerSwitch(Fabric fabric, String name) {
    this(fabric, name, asked(1 << 20, fabric));
  }

  FormerSwitch(Fabric fabric, String name, Registers registers) {
    this.fabric = fabric;
    Switch at =
        fabric.switches().stream().filter(each -> each.name().equals(name)).findAny().orElseThrow();
    SwitchPrograms.Setup setup =
        new SwitchPrograms.Setup(new Directory(fabric), at, Revisions.LEAN, VALUE_BYTES_MAX, null);
    this.hosts = new FormerHostSide(setup, this, counters, registers);
  }

  static Fabric agreeing(int hosts) {
    String text = FILE.replace("agree: majority", "agree: " + hosts);
    return FabricFile.parse(TextFile.of("test.yaml", text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Registers in which each host was handed so many packets from each edge, and answered none. */
  static Registers asked(long packets, Fabric fabric) {
    int pairs = fabric.switches().size() * new Directory(fabric).serviceHosts().size();
    Registers registers = Registers.inMemory(FormerRegisters.ANSWERS + 2 * pairs);
    for (int pair = 0; pair < pairs; pair++) {
      registers.set(FormerRegisters.ANSWERS + pairs + pair, packets);
    }
    return registers;
  }

  Ran onReply(byte[] bytes) {
    Frame frame = new Frame(bytes);
    return new Ran(hosts.onReply(frame) == Verdict.GO_ON, frame.bytes());
  }

  Ran consolidate(byte[] bytes) {
    Frame frame = new Frame(bytes);
    return new Ran(hosts.consolidate(frame) == Verdict.GO_ON, frame.bytes());
  }

  long count(ProgramCounters.Reason reason) {
    return counters.get(reason);
  }

  Host host(String name) {
    return fabric.host(name);
  }

  Service service() {
    return fabric.service();
  }

  byte[] request(String client, int identification, String text) {
    Host from = host(client);
    Service to = service();
    byte[] payload = text.getBytes(ISO_8859_1);
    byte[] frame =
        Udp.frame(to.mac(), from.mac(), from.ipv4(), to.ipv4(), 40_000, to.udpPort(), payload);
    Ipv4.setIdentification(frame, Ethernet.HEADER_BYTES, identification, false);
    return frame;
  }

  byte[] answer(String serviceHost, String client, String text) {
    Host from = host(serviceHost);
    Host to = host(client);
    byte[] payload = text.getBytes(ISO_8859_1);
    return Udp.frame(
        to.mac(), from.mac(), from.ipv4(), to.ipv4(), service().udpPort(), 40_000, payload);
  }

  static Message message(byte[] frame) {
    return ((Decoded.Frame) PaxosFrame.read(frame)).envelope().message();
  }

  static String payload(byte[] frame) {
    return new String(Udp.payload(frame, Udp.at(frame)), ISO_8859_1);
  }

  @Override
  public boolean handOver(Host to, byte[] frame) {
    if (unreachable.contains(to.name())) {
      return false;
    }
    handed.computeIfAbsent(to.name(), _ -> new ArrayList<>()).add(payload(frame));
    handedFrames.add(frame);
    return true;
  }

  @Override
  public long nowNs() {
    return 0;
  }

  @Override
  public void emit(byte[] frame) {}

  @Override
  public void leaderChanged(int leader, Ballot ballot) {}

  @Override
  public void delivered(Effect.Deliver delivery) {}

  @Override
  public void installed(Effect.Installed installed) {}

  @Override
  public void memoryLost(List<Integer> members) {}

  @Override
  public void reconfigured(Effect.Reconfigured reconfigured) {}

  @Override
  public void operatorAnswered(Message message) {}
}
