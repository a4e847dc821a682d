package io.quorate.bench.live;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.bench.Command;
import io.quorate.bench.Samples;
import io.quorate.fabric.export.DatagramDecoder;
import io.quorate.fabric.export.Statistic;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.ovs.openflow.OpenFlowSwitch;
import io.quorate.ovs.openflow.SwitchTables;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.sampling.CollectorSocket;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.PortType;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Open vSwitch's frame rate with and without the samplers of wan-three-sampled. Each burst is
 * queued while the switch is stopped, so that it then works at saturation.
 *
 * <p>It forwards UDP frames of 142 bytes between two veths by one entry, in the userspace datapath,
 * with and without a sampler that takes 1 in 64 of one flow. It queues 3,000 frames while the
 * switch is stopped, and times the forwarding thread until all have left. A round is the median of
 * ten such pairs.
 */
public final class SamplingCost {
  private static final int BURST_FRAMES = 3_000;
  private static final int PAIRS = 10;
  private static final String SWITCH = "WAN0";
  private static final String TARGET = "10.0.0.250";
  private static final int SAMPLED_PORT = 7_000;

  /** The share of frames that belong to the sampled flow. */
  private static final List<Integer> TENTHS = List.of(0, 1, 10);

  private final LiveFabric live;
  private final OpenFlowSwitch real;
  private final DatagramChannel sender;
  private final long pid;
  private final List<Flow> plain =
      List.of(FlowSyntax.flow("in_port=2,actions=output:3", Names.NONE));
  private final List<Flow> sampled;

  private SamplingCost(LiveFabric live, OpenFlowSwitch real, DatagramChannel sender) {
    this.live = live;
    this.real = real;
    this.sender = sender;
    this.pid =
        live.processes().stream()
            .filter(each -> each.name().equals(ProcessCpuTime.SWITCH))
            .findFirst()
            .orElseThrow()
            .pid();
    this.sampled =
        new FlowBook(live.fabric()).samplers(live.fabric().switches().getFirst()).addTo(plain);
    Command.run(
        "ip -n "
            + live.names().hostNamespace("c1")
            + " neigh add "
            + TARGET
            + " lladdr 02:00:00:00:00:fa dev eth0");
    real.awaitConnected();
  }

  /** The argument is the number of rounds. */
  public static void main(String[] args) throws IOException {
    Path file =
        Path.of(System.getProperty("quorate.root", "."), "fabrics", "wan-three-sampled.yaml");
    Samples rates = new Samples();
    DatagramDecoder decoder = new DatagramDecoder(_ -> {});
    try (Testbed testbed = Testbed.make(file, Path.of("/tmp"), false, PortType.SYSTEM);
        OpenFlowSwitch real = testbed.live.dial(SWITCH, Duration.ofSeconds(30));
        CollectorSocket collector =
            NetworkNamespace.callIn(
                testbed.live.switchNamespace(),
                () -> CollectorSocket.bind(LiveFabric.IPFIX_TARGET));
        DatagramChannel sender =
            NetworkNamespace.callIn(testbed.live.hostNamespace("c1"), SamplingCost::open)) {
      SamplingCost benchmark = new SamplingCost(testbed.live, real, sender);
      for (int round = 0; round < Integer.parseInt(args[0]); round++) {
        benchmark.round(rates, () -> collector.poll(decoder, 1));
      }
    }
    rates.print(1, "frames in the sampled flow", "kframes/s without", "with samplers", "cost, %");
    System.out.println("samples received: " + decoder.statistics().get(Statistic.FLOW_SAMPLES));
  }

  private static DatagramChannel open() {
    return UncheckedIo.get(() -> DatagramChannel.open(StandardProtocolFamily.INET));
  }

  private void round(Samples rates, Runnable collect) throws IOException {
    List<double[]> without = new ArrayList<>();
    List<double[]> with = new ArrayList<>();
    for (int pair = 0; pair < PAIRS; pair++) {
      without.add(measure(plain));
      with.add(measure(sampled));
      collect.run();
    }
    for (int i = 0; i < TENTHS.size(); i++) {
      Samples.Series before = column(without, i);
      Samples.Series after = column(with, i);
      rates.add(
          10 * TENTHS.get(i) + " %",
          before.median(),
          after.median(),
          100 * (1 - after.over(before).median()));
    }
  }

  private static Samples.Series column(List<double[]> rows, int column) {
    return new Samples.Series(rows.stream().map(each -> each[column]).toList());
  }

  private double[] measure(List<Flow> flows) throws IOException {
    real.synchronise(SwitchTables.of(new FlowBook.Entries(List.of(), flows)));
    // A narrow cached flow stays valid when the samplers go, and would slow the plain tables.
    Command.run(
        "ovs-appctl revalidator/purge",
        Map.of("OVS_RUNDIR", RunFile.OVS.in(live.runDirectory()).toString()));
    burst(5); // Fills the cache.
    double[] rates = new double[TENTHS.size()];
    for (int i = 0; i < rates.length; i++) {
      rates[i] = burst(TENTHS.get(i));
    }
    return rates;
  }

  /** Thousands of frames a second of the forwarding thread's processor time. */
  private double burst(int tenths) throws IOException {
    long expected = forwarded() + BURST_FRAMES;
    long beforeNs;
    Command.run("kill -STOP " + pid);
    try {
      for (int i = 0; i < BURST_FRAMES; i++) {
        sender.send(
            ByteBuffer.allocate(100),
            new InetSocketAddress(
                InetAddress.ofLiteral(TARGET), SAMPLED_PORT + (i % 10 < tenths ? 0 : 1)));
      }
      beforeNs = processorNs();
    } finally {
      Command.run("kill -CONT " + pid);
    }
    Wait.until("frames were lost", () -> forwarded() >= expected);
    return BURST_FRAMES * 1e6 / (processorNs() - beforeNs);
  }

  private long processorNs() {
    return Long.parseLong(proc("schedstat").split(" ", -1)[0]);
  }

  private long forwarded() {
    String port = live.names().ports(SWITCH).get(3) + ":";
    return proc("net/dev")
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith(port))
        .mapToLong(line -> Long.parseLong(line.split("[: ]+", -1)[10]))
        .sum();
  }

  private String proc(String file) {
    return UncheckedIo.get(() -> Files.readString(Path.of("/proc/" + pid, file)));
  }
}
