package io.quorate.bench.pipeline;

import io.quorate.bench.Samples;
import io.quorate.bench.Shipped;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.switchapp.SwitchView;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Frames a second through the simulated tables of the campus switch "east". */
final class Forwarding implements Datapath {
  private static final String EAST = "east";

  /** Frames of a batch, each of its own connection. */
  private static final int CONNECTIONS = 32;

  private static final long MEASURE_NS = 500_000_000;
  private static final long BYPASS_MAC = 0x0200_0000_9999L;
  private static final int PAYLOAD_BYTES = 18;
  private final Fabric campus = Shipped.fabric("campus");
  private final Host sender = campus.host("h1");
  private final Switch east =
      campus.switches().stream().filter(each -> each.name().equals(EAST)).findFirst().orElseThrow();
  private final Pipeline simulated = new Pipeline(this);
  private final Samples rates = new Samples();
  private long sent;

  private Forwarding() {
    Controller apps = new Controller(campus, Store.inMemory(), 0);
    apps.sync(EAST, FlowBook.Entries.NONE).applyTo(simulated, 0);
    String bypass =
        "priority=65535,dl_dst=%s,actions=output:%s"
            .formatted(MacAddress.format(BYPASS_MAC), port("h2"));
    simulated.add(FlowSyntax.flow(bypass, Names.NONE), 0);
    teach("h2", 0, "h2");
    teach("web", 20, "core");
  }

  /** Lets the switch learn where a host is, so that frames for it are not flooded. */
  private void teach(String host, int vlan, String peer) {
    ByteBuffer frame =
        ByteBuffer.allocate(64)
            .put(Udp.frame(sender.mac(), campus.host(host).mac(), 0, 0, 0, 0, new byte[0]), 0, 12);
    if (vlan > 0) {
      frame.putShort((short) 0x8100).putShort((short) vlan);
    }
    frame.putShort((short) 0x88b5); // An EtherType for experiments.
    simulated.process(frame.array(), port(peer), 0);
  }

  void run(String rounds) {
    for (int warmUp = 0; warmUp < 3; warmUp++) {
      round(new Samples());
    }
    Samples.repeat(rounds, () -> round(rates));
    rates.print(0, "frames", "simulator, 1/s");
  }

  private void round(Samples into) {
    long router = SwitchView.MAC.bits();
    into.add(
        "one entry instead of the pipeline",
        measure(port -> datagram(BYPASS_MAC, "10.0.1.100", port)));
    into.add("switched", measure(port -> datagram(campus.host("h2").mac(), "10.0.1.100", port)));
    into.add("routed", measure(port -> datagram(router, "10.0.2.8", port)));
    into.add("DNAT and routed", measure(this::syn));
  }

  private byte[] syn(int port) {
    byte[] frame = Tcp.syn(sender.mac(), sender.ipv4(), Ipv4Address.parse("10.0.9.9"), port, 80, 0);
    Ethernet.setDestination(frame, SwitchView.MAC.bits());
    return frame;
  }

  private byte[] datagram(long mac, String to, int port) {
    return Udp.frame(
        mac, sender.mac(), sender.ipv4(), Ipv4Address.parse(to), port, 9, new byte[PAYLOAD_BYTES]);
  }

  private double measure(IntFunction<byte[]> fromPort) {
    List<byte[]> frames =
        IntStream.range(0, CONNECTIONS).mapToObj(i -> fromPort.apply(20_000 + i)).toList();
    int in = port(sender.name());
    long before = sent;
    long batches = 0;
    long startNs = System.nanoTime();
    for (; System.nanoTime() - startNs < MEASURE_NS; batches++) {
      frames.forEach(each -> simulated.process(each.clone(), in, 0));
    }
    long ns = System.nanoTime() - startNs;
    if (sent - before != batches * CONNECTIONS) {
      throw new IllegalStateException("frames are lost or flooded");
    }
    return (sent - before) * 1e9 / ns;
  }

  private int port(String peer) {
    return east.ports().stream()
        .filter(each -> each.peer().equals(peer))
        .findFirst()
        .orElseThrow()
        .number();
  }

  @Override
  public void output(int port, byte[] frame) {
    sent++;
  }

  @Override
  public Verdict run(int program, Frame frame, int inPort) {
    return Verdict.STOP;
  }

  @Override
  public boolean isLive(int port) {
    return true;
  }

  @Override
  public int[] ports() {
    return east.ports().stream().mapToInt(Switch.Port::number).toArray();
  }

  public static void main(String[] rounds) {
    new Forwarding().run(rounds[0]);
  }
}
