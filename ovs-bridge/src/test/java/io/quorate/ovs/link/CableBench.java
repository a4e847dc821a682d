package io.quorate.ovs.link;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One link A-B between two interfaces, relayed by a thread of the test, in a network namespace that
 * is the test's alone. Frames carry a number and the time when they were sent. They cross real
 * interfaces, but the clock is the test's: it stands still while a frame is in the kernel.
 */
final class CableBench implements AutoCloseable {

  private static final AtomicInteger COUNT = new AtomicInteger();
  private static final int ETHER_TYPE = 0x7a01;
  private static final int HEADER_BYTES = 14;
  private static final int FRAME_BYTES = 128;

  private static final long POLL_NS = 10_000_000;

  /** A frame that came out: its number, and how long it took. */
  record Got(long number, long tookNs, boolean whole) {}

  private final String namespace =
      "qb" + ProcessHandle.current().pid() + "x" + COUNT.incrementAndGet();
  final LinkRelay relay;
  final LinkFaults faults;
  private final Thread thread;
  private final RawPort a;
  private final RawPort b;
  private long sent;
  private long nowNs = TimeUnit.SECONDS.toNanos(1);
  private volatile boolean realTime;

  CableBench(Latency latency) {
    this(latency, 0, 256, 0, null);
  }

  CableBench(
      Latency latency,
      long bitsPerSecond,
      int queueFrames,
      double loss,
      @Nullable LinkCapture tap) {
    this(latency, bitsPerSecond, queueFrames, loss, tap, 0);
  }

  /** Up to {@code waitedNsMax} of a frame's real wait for the relay counts towards its latency. */
  CableBench(
      Latency latency,
      long bitsPerSecond,
      int queueFrames,
      double loss,
      @Nullable LinkCapture tap,
      long waitedNsMax) {
    Link link = new Link("A-B", "A", "B", latency, bitsPerSecond, queueFrames, loss, false);
    ip("netns", "add", namespace);
    try {
      for (String end : List.of("a", "b")) {
        ip("-n", namespace, "link", "add", "l0" + end, "type", "veth", "peer", "name", end);
        for (String device : List.of("l0" + end, end)) {
          ip("-n", namespace, "link", "set", "dev", device, "up", "addrgenmode", "none");
        }
      }
      awaitUp();
      SeededRandom random = new SeededRandom(7);
      relay =
          inside(() ->
              new LinkRelay(List.of(link), Set.of(), 1500, random, tap, this::nowNs, waitedNsMax));
      faults = new LinkFaults(List.of(link), relay, this::carrier);
      a = inside(() -> RawPorts.open(PortKind.FFM, "a", options()));
      b = inside(() -> RawPorts.open(PortKind.FFM, "b", options()));
      thread = Thread.ofPlatform().name("relay").start(relay);
    } catch (RuntimeException e) {
      ip("netns", "del", namespace);
      throw e;
    }
  }

  /** The kernel takes an interface into use some time after it was set up, and drops till then. */
  private void awaitUp() {
    Patience.until(
        "the interfaces of " + namespace + " do not come up",
        () -> execute("ip", "-n", namespace, "-o", "link").split(" state UP ", -1).length > 4);
  }

  private long nowNs() {
    return realTime ? System.nanoTime() : nowNs;
  }

  private static PortOptions options() {
    return PortOptions.defaults().withBufferBytes(16 << 20);
  }

  private <T> T inside(Supplier<T> action) {
    return NetworkNamespace.callIn(NetworkNamespace.named(namespace), action);
  }

  private void carrier(int link, boolean up) {
    inside(() -> {
      LinkProcess.setCarrier(link, up);
      return true;
    });
  }

  /** What a command says, run in the link's namespace. */
  String run(String... command) {
    return inside(() -> execute(command));
  }

  private static void ip(String... arguments) {
    String[] command = new String[arguments.length + 1];
    command[0] = "ip";
    System.arraycopy(arguments, 0, command, 1, arguments.length);
    execute(command);
  }

  private static String execute(String... command) {
    try {
      Process process = Programs.builder(List.of(command)).redirectErrorStream(true).start();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new IllegalStateException(String.join(" ", command) + ": " + said);
      }
      return said;
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  LaneFigures forth() {
    return relay.ask(relay::figures).join().getFirst();
  }

  LaneFigures back() {
    return relay.ask(relay::figures).join().getLast();
  }

  /** Sends so many frames from A to B, some a second, and gives back what came out. */
  List<Got> forth(int count, int perSecond) {
    return relay.ask(() -> pass(a, b, 0, count, perSecond)).join();
  }

  List<Got> back(int count, int perSecond) {
    return relay.ask(() -> pass(b, a, 1, count, perSecond)).join();
  }

  /** Runs on the relay's thread, in place of its own loop. */
  private List<Got> pass(RawPort from, RawPort to, int lane, int count, int perSecond) {
    List<Got> got = new ArrayList<>();
    long forwardedBefore = relay.figures().get(lane).forwarded();
    LongSupplier forwarded = () -> relay.figures().get(lane).forwarded() - forwardedBefore;
    Runnable collect =
        () -> {
          long expected = forwarded.getAsLong();
          Patience.until(
              "a forwarded frame does not arrive",
              () -> {
                if (got.size() < expected) {
                  to.receive(POLL_NS, handler(got));
                }
                return got.size() >= expected;
              });
        };
    for (int i = 0; i < count; i++) {
      send(from);
      Patience.until("the relay does not get a frame", () -> relay.receive(POLL_NS) > 0);
      long nextNs = nowNs + TimeUnit.SECONDS.toNanos(1) / perSecond;
      deliverUntil(nextNs, collect);
      nowNs = nextNs;
    }
    deliverUntil(nowNs + TimeUnit.MINUTES.toNanos(1), collect);
    return got;
  }

  /** Lets a frame from A wait in the kernel for at least so long; returns when it is then due. */
  long dueInNsAfterWaiting(long waitNs) {
    return relay
        .ask(() -> {
          send(a);
          long sentNs = System.nanoTime();
          Patience.until("time stands still", () -> System.nanoTime() - sentNs >= waitNs);
          Patience.until("the relay does not get a frame", () -> relay.receive(POLL_NS) > 0);
          return relay.dueInNs();
        })
        .join();
  }

  /** Moves the clock on by as much as the relay would sleep, again and again. */
  private void deliverUntil(long endNs, Runnable collect) {
    while (relay.dueInNs() <= endNs - nowNs) {
      nowNs += relay.dueInNs();
      relay.deliver();
      collect.run();
    }
  }

  /** From now on the relay runs by the system's clock, as in a live fabric. */
  void useRealTime() {
    realTime = true;
  }

  /** In real time: sends a frame from A to B, and gives back what comes out in the next moment. */
  List<Got> probeForth() {
    return probe(a, b);
  }

  List<Got> probeBack() {
    return probe(b, a);
  }

  private List<Got> probe(RawPort from, RawPort to) {
    List<Got> got = new ArrayList<>();
    send(from);
    to.receive(POLL_NS, handler(got));
    return got;
  }

  /** In real time: waits for a single frame, which the relay must wake up for by itself. */
  Got oneForth() {
    List<Got> got = probeForth();
    Patience.until(
        "the frame does not arrive", () -> !got.isEmpty() || b.receive(POLL_NS, handler(got)) > 0);
    return got.getFirst();
  }

  private void send(RawPort from) {
    from.send(frame(sent++, nowNs()), FRAME_BYTES);
    from.flush();
  }

  private static byte[] frame(long number, long sentNs) {
    ByteBuffer frame = ByteBuffer.allocate(FRAME_BYTES);
    frame.put(new byte[] {2, 0, 0, 0, 0, 1, 2, 0, 0, 0, 0, 2});
    return frame.putShort((short) ETHER_TYPE).putLong(number).putLong(sentNs).array();
  }

  private FrameHandler handler(List<Got> got) {
    return (memory, offset, length, _) -> {
      byte[] frame = FrameHandler.copy(memory, offset, length);
      ByteBuffer buffer = ByteBuffer.wrap(frame);
      boolean whole = length == FRAME_BYTES && zeroes(frame);
      long tookNs = nowNs() - buffer.getLong(HEADER_BYTES + 8);
      got.add(new Got(buffer.getLong(HEADER_BYTES), tookNs, whole));
    };
  }

  private static boolean zeroes(byte[] frame) {
    for (int i = HEADER_BYTES + 16; i < frame.length; i++) {
      if (frame[i] != 0) {
        return false;
      }
    }
    return true;
  }

  static long[] times(List<Got> got) {
    return got.stream().mapToLong(Got::tookNs).sorted().toArray();
  }

  @Override
  public void close() {
    relay.stop();
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    relay.close();
    a.close();
    b.close();
    ip("netns", "del", namespace);
  }
}
