package io.quorate.ovs.xdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fastpath.Bytecode;
import io.quorate.fabric.fastpath.JournalEntry;
import io.quorate.fabric.fastpath.JournalEntry.Fate;
import io.quorate.fabric.fastpath.LoadedProgram;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fixture.Patience;
import io.quorate.ovs.BpfSupport;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.Bpf;
import io.quorate.ovs.port.Interfaces;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.switchprocess.FastPathStatus;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.Shell;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The kernel and the interpreter get the memory and the frames of a running fabric's switches. */
@Live(openVSwitch = true)
final class KernelProgramTest {

  private static final int ENTRIES = 150;
  private static final int DAMAGED_ONE_IN = 8;

  /** A switch's memory at two times, between which its journal has not wrapped. */
  private record Sample(ByteBuffer before, ByteBuffer after) {}

  private record Arrival(int tag, ByteBuffer frame) {}

  private final Set<Fate> seen = EnumSet.noneOf(Fate.class);
  private final Random random = new Random(1);
  private int fed;

  @Test
  void bothSendTheSameFramesAndLeaveTheSameMemory() throws IOException {
    try (TestFabric fabric = new TestFabric("wan-three-fast.yaml", LinkMode.DIRECT)) {
      String obstacle = FastPathStatus.of(fabric.processes.answering().values()).obstacle();
      BpfSupport.assumeFastPath();
      assertThat(obstacle).isEmpty();
      String namespace = "qt" + ProcessHandle.current().pid();
      Shell shell = new Shell(fabric.live.runDirectory());
      shell.run("ip", "netns", "add", namespace);
      try {
        shell.run("ip", "netns", "exec", namespace, "sh", "-ec", pairs());
        Patience.until(
            "the program has not taken every kind of step",
            () -> {
              samples(fabric).forEach(each -> compare(namespace, each));
              return seen.size() == Fate.values().length && fed > 0;
            });
      } finally {
        shell.run("ip", "netns", "delete", namespace);
      }
    }
  }

  private static String pairs() {
    return """
    sysctl -qw net.ipv6.conf.default.disable_ipv6=1
    ip link add name process type veth peer name switch
    ip link add name port type veth peer name host
    for each in process switch port host; do ip link set dev $each up; done
    until [ "$(ip link | grep -c 'state UP')" = 4 ]; do sleep 0.05; done
    """;
  }

  private List<Sample> samples(TestFabric fabric) {
    String workload = "kv:askers=2,clients=2,think=5ms,bytes=" + random.nextInt(500);
    CompletableFuture<?> load =
        CompletableFuture.runAsync(() -> {
          try {
            var _ = fabric.run(Duration.ofSeconds(2), FaultSchedule.NONE, workload);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    long slot = fabric.nextSlot("S1");
    Patience.until("no load", () -> load.isDone() || fabric.nextSlot("S1") > slot + 100);
    List<Sample> samples =
        List.of("WAN0", "S1", "S2").stream().map(each -> sample(fabric, each, load)).toList();
    load.join();
    return samples;
  }

  private static Sample sample(TestFabric fabric, String switchName, CompletableFuture<?> load) {
    return NetworkNamespace.callIn(
        fabric.live.switchNamespace(),
        () -> {
          try (Bpf bpf = new Bpf();
              Interfaces present = new Interfaces()) {
            int port = present.index(fabric.live.processInterface(switchName));
            int variable = bpf.variableKeptAt(port, Bytecode.MEMORY_BYTES);
            ByteBuffer live =
                bpf.share(variable, Bytecode.MEMORY_BYTES)
                    .asByteBuffer()
                    .order(ByteOrder.LITTLE_ENDIAN);
            ByteBuffer before = copyInsideGate(live);
            long end = before.getLong(TwinProgram.NEXT) + ENTRIES;
            Patience.until(
                "no frames", () -> load.isDone() || live.getLong(TwinProgram.NEXT) > end);
            return new Sample(before, copy(live));
          }
        });
  }

  /** Poses as a run, since sessions that go on during the copy would refuse the sample's frames. */
  private static ByteBuffer copyInsideGate(ByteBuffer live) {
    VarHandle word = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    Patience.until(
        "the gate stays shut",
        () -> word.compareAndSet(live, LoadedProgram.GATE, LoadedProgram.OPEN, LoadedProgram.BUSY));
    ByteBuffer copy = copy(live).putLong(LoadedProgram.GATE, LoadedProgram.OPEN);
    word.setVolatile(live, LoadedProgram.GATE, LoadedProgram.OPEN);
    return copy;
  }

  private static ByteBuffer copy(ByteBuffer of) {
    return ByteBuffer.allocate(of.capacity())
        .order(ByteOrder.LITTLE_ENDIAN)
        .put(0, of, 0, of.capacity());
  }

  private void compare(String namespace, Sample sample) {
    fed +=
        NetworkNamespace.callIn(
            NetworkNamespace.named(namespace),
            () -> {
              try (TwinProgram twin = new TwinProgram()) {
                twin.load(sample.after());
                List<Arrival> arrivals =
                    arrivals(twin.journal(), sample.before().getLong(TwinProgram.NEXT));
                twin.load(sample.before());
                arrivals.forEach(each -> seen.add(twin.run(each.tag(), each.frame().array())));
                for (Arrival each : arrivals) {
                  if (random.nextInt(DAMAGED_ONE_IN) == 0) {
                    twin.load(sample.before());
                    var _ = twin.run(each.tag(), damaged(each.frame().array()));
                  }
                }
                return twin.fed;
              }
            });
  }

  private static List<Arrival> arrivals(JournalEntry entry, long from) {
    List<Arrival> arrivals = new ArrayList<>();
    for (long index = from; index < from + ENTRIES && entry.turnTo(index); index++) {
      if (entry.tag() < 1 << 12) {
        byte[] frame = entry.fate() == Fate.STAMPED ? unwrapped(entry.frame()) : entry.frame();
        arrivals.add(new Arrival(entry.tag(), ByteBuffer.wrap(frame)));
      }
    }
    return arrivals;
  }

  /** The client's packet, from the CLIENT that has replaced it in the journal. */
  private static byte[] unwrapped(byte[] stamped) {
    Message message = ((Decoded.Frame) PaxosFrame.read(stamped)).envelope().message();
    byte[] packet = ((Message.Client) message).value().bytes();
    byte[] frame = new byte[Ethernet.HEADER_BYTES + packet.length];
    Ethernet.setType(frame, Ethernet.TYPE_IPV4);
    System.arraycopy(packet, 0, frame, Ethernet.HEADER_BYTES, packet.length);
    int identification = ByteBuffer.wrap(stamped).getChar(stamped.length - Short.BYTES);
    Ipv4.setIdentification(frame, Ethernet.HEADER_BYTES, identification, false);
    return frame;
  }

  /** Cut, padded, or with a flipped bit behind the EtherType. */
  private byte[] damaged(byte[] frame) {
    if (random.nextBoolean()) {
      return Arrays.copyOf(frame, random.nextInt(Ethernet.HEADER_BYTES + 6, 1_501));
    }
    byte[] copy = frame.clone();
    copy[random.nextInt(Ethernet.HEADER_BYTES, copy.length)] ^= (byte) (1 << random.nextInt(8));
    return copy;
  }
}
