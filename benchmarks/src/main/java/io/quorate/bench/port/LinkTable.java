package io.quorate.bench.port;

import io.quorate.bench.Command;
import io.quorate.bench.Samples;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.ovs.link.LinkRelay;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.Poller;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;

/** How much later than its latency an emulated link delivers frames, and how many it loses. */
public final class LinkTable {

  private static final long SECOND_NS = 1_000_000_000;
  private static final int FRAME_BYTES = 128;
  private static final short ETHER_TYPE = 0x7a01;
  private static final int ETHER_TYPE_OFFSET = 12;
  private static final int TIME_OFFSET = 14;

  private LinkTable() {}

  /** Takes the number of rounds. Needs root. */
  public static void main(String[] args) {
    String namespace = "qb" + ProcessHandle.current().pid() + "l";
    Command.run("ip netns add " + namespace);
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> Command.run("ip netns del " + namespace)));
    connect(namespace, "a", LinkRelay.endA(0));
    connect(namespace, "b", LinkRelay.endB(0));
    Samples samples = new Samples();
    NetworkNamespace.callIn(
        NetworkNamespace.named(namespace),
        () -> {
          measure(20_000, 20_000); // Warms up.
          Samples.repeat(
              args[0],
              () -> {
                samples.add("1 ms, 500 frames a second", measure(1_000_000, 500));
                samples.add("20 µs, 20,000 frames a second", measure(20_000, 20_000));
              });
          return samples;
        });
    samples.print(0, "link", "late by, median µs", "mean", "99th percentile", "frames lost");
  }

  private static void connect(String namespace, String outer, String inner) {
    Command.run("ip -n %s link add %s type veth peer name %s".formatted(namespace, inner, outer));
    for (String device : List.of(outer, inner)) {
      Command.run("ip -n %s link set dev %s up addrgenmode none".formatted(namespace, device));
    }
  }

  private static double[] measure(long latencyNs, int perSecond) {
    Link link = new Link("A-B", "A", "B", new Latency.Constant(latencyNs), 0, 256, 0, false);
    PortOptions options = PortOptions.defaults().withBufferBytes(16 << 20);
    int frames = 2 * perSecond;
    try (LinkRelay relay = new LinkRelay(List.of(link), 1500, new SeededRandom(1), null);
        RawPort from = RawPorts.open(PortKind.FFM, "a", options);
        RawPort to = RawPorts.open(PortKind.FFM, "b", options)) {
      Thread thread = Thread.ofPlatform().daemon().start(relay);
      long[] times = exchange(from, to, frames, SECOND_NS / perSecond);
      relay.stop();
      thread.join();
      return new double[] {
        (times[times.length / 2] - latencyNs) / 1e3,
        (LongStream.of(times).average().orElseThrow() - latencyNs) / 1e3,
        (times[times.length * 99 / 100] - latencyNs) / 1e3,
        frames - times.length
      };
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The sorted times that frames took, of those that came within a second of the last one sent. */
  private static long[] exchange(RawPort from, RawPort to, int frames, long gapNs) {
    LongStream.Builder times = LongStream.builder();
    FrameHandler handler =
        (memory, offset, length, _) -> {
          long sentNs =
              ByteBuffer.wrap(FrameHandler.copy(memory, offset, length)).getLong(TIME_OFFSET);
          times.add(System.nanoTime() - sentNs);
        };
    ByteBuffer frame = ByteBuffer.allocate(FRAME_BYTES).putShort(ETHER_TYPE_OFFSET, ETHER_TYPE);
    Poller.precise();
    long dueNs = System.nanoTime();
    for (int i = 1; i <= frames; i++) {
      from.send(frame.putLong(TIME_OFFSET, System.nanoTime()).array(), FRAME_BYTES);
      from.flush();
      dueNs += i < frames ? gapNs : SECOND_NS;
      do {
        to.receive(dueNs - System.nanoTime(), handler);
      } while (dueNs - System.nanoTime() > 0);
    }
    return times.build().sorted().toArray();
  }
}
