package io.quorate.ovs.link;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.link.Impairment;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.Poller;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes frames from one end of each link to the other, on one thread. It sleeps until a frame comes
 * in or one is nearly due. A frame's latency counts from its arrival in the kernel, so waking this
 * thread adds nothing to it. Only {@link #ask} and {@link #stop} may be called by other threads.
 */
public final class LinkRelay implements Runnable, AutoCloseable {

  private static final int BUFFER_BYTES = 8 << 20;

  private static final int BEYOND_MTU_BYTES = 18;

  /** The relay stays awake for so long before a frame is due, since a timer may be that late. */
  private static final long AWAKE_NS = 100_000;

  /** The longest wait that counts towards a latency, since the kernel's clock may be set. */
  private static final long WAITED_NS_MAX = 5_000_000;

  private final List<RelayLane> lanes = new ArrayList<>();
  private final List<RawPort> ports = new ArrayList<>();
  private final FramesInFlight due = new FramesInFlight();
  private final Poller poller = new Poller();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final LongSupplier clockNs;
  private final long waitedNsMax;
  private final PortOptions options;
  private final Set<String> serviceHosts;
  private final SeededRandom random;
  private volatile boolean stopped;

  /** A relay whose tap is a capture, or null for none. */
  public LinkRelay(
      List<Link> links,
      Set<String> serviceHosts,
      int mtuBytes,
      SeededRandom random,
      @Nullable LinkCapture tap) {
    this(links, serviceHosts, mtuBytes, random, (LinkTap) tap);
  }

  /**
   * Opens the links' ends, which must be in the calling thread's network namespace and up.
   *
   * @param links whose ends are called as {@link #endA} and {@link #endB} say
   * @param serviceHosts the names of the hosts whose links must keep their order
   * @param mtuBytes longest payload on any link
   * @param random from which each lane splits its own
   * @param tap of all frames; null for none
   */
  public LinkRelay(
      List<Link> links,
      Set<String> serviceHosts,
      int mtuBytes,
      SeededRandom random,
      @Nullable LinkTap tap) {
    this(links, serviceHosts, mtuBytes, random, tap, System::nanoTime, WAITED_NS_MAX);
  }

  LinkRelay(
      List<Link> links,
      Set<String> serviceHosts,
      int mtuBytes,
      SeededRandom random,
      @Nullable LinkTap tap,
      LongSupplier clockNs,
      long waitedNsMax) {
    this.waitedNsMax = waitedNsMax;
    this.clockNs = clockNs;
    this.serviceHosts = serviceHosts;
    this.random = random;
    this.options =
        PortOptions.defaults()
            .withBufferBytes(BUFFER_BYTES)
            .withFrameBytesMax(mtuBytes + BEYOND_MTU_BYTES);
    for (int i = 0; i < links.size(); i++) {
      add(links.get(i), i, tap);
    }
  }

  /** On the relay's thread: opens the ends with this number. */
  void add(Link link, int number, @Nullable LinkTap tap) {
    RawPort a = RawPorts.open(PortKind.FFM, endA(number), options);
    ports.add(a);
    RawPort b = RawPorts.open(PortKind.FFM, endB(number), options);
    ports.add(b);
    boolean ofServiceHost = serviceHosts.contains(link.a()) || serviceHosts.contains(link.b());
    addLane(new RelayLane(2 * number, link, true, ofServiceHost, a, b, random, due, tap));
    addLane(new RelayLane(2 * number + 1, link, false, ofServiceHost, b, a, random, due, tap));
  }

  /** Takes over a port for each direction of a link, to which its frames are written back. */
  void addReflecting(Link link, RawPort forth, RawPort back) {
    ports.addAll(List.of(forth, back));
    addLane(new RelayLane(lanes.size(), link, true, false, forth, forth, random, due, null));
    addLane(new RelayLane(lanes.size(), link, false, false, back, back, random, due, null));
  }

  private void addLane(RelayLane lane) {
    lanes.add(lane);
    poller.add(lane.in(), taking(lane));
  }

  /** On the relay's thread: closes a link's ends; frames on it are lost. */
  void remove(String link) {
    for (RelayLane lane : lanesOf(link)) {
      lane.setCarrier(false);
      lanes.remove(lane);
      ports.remove(lane.in());
      poller.remove(lane.in());
      lane.in().close();
    }
  }

  /** The interface name of the {@code Link.a()} end of the link with this index. */
  public static String endA(int link) {
    return "l" + link + "a";
  }

  public static String endB(int link) {
    return "l" + link + "b";
  }

  private FrameHandler taking(RelayLane lane) {
    return (memory, offset, length, arrivedNs) -> {
      Instant now = Instant.now();
      long waitedNs = now.getEpochSecond() * 1_000_000_000L + now.getNano() - arrivedNs;
      lane.take(
          clockNs.getAsLong(),
          Math.clamp(waitedNs, 0, waitedNsMax),
          FrameHandler.copy(memory, offset, length));
    };
  }

  /** Names of all directions, {@code from->to}: in link order, forward and then reverse. */
  public List<String> lanes() {
    return lanes.stream().map(each -> each.from() + "->" + each.to()).toList();
  }

  /** Relays until {@link #stop} is called. */
  @Override
  @SuppressWarnings("ThreadPriorityCheck") // Whoever needs the core may have it.
  public void run() {
    Poller.precise();
    while (!stopped) {
      deliver();
      for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
        task.run();
      }
      long waitNs = dueInNs();
      if (waitNs > AWAKE_NS) {
        receive(waitNs - AWAKE_NS);
      } else if (receive(0) == 0 && waitNs > 0) {
        Thread.yield();
      }
    }
  }

  /** On the relay's thread: the time until the next frame is due. */
  long dueInNs() {
    return due.isEmpty() ? Long.MAX_VALUE : Math.max(0, due.nextNs() - clockNs.getAsLong());
  }

  /** On the relay's thread: waits for frames, and returns how many it has taken. */
  int receive(long waitNs) {
    return poller.poll(waitNs);
  }

  /** On the relay's thread: sends the frames that are due. */
  void deliver() {
    boolean any = false;
    while (!due.isEmpty() && due.nextNs() - clockNs.getAsLong() <= 0) {
      due.arrive();
      any = true;
    }
    if (any) {
      for (int i = 0; i < lanes.size(); i++) {
        lanes.get(i).flush();
      }
    }
  }

  /** Runs a task on the relay's thread, between two frames. */
  public <T> CompletableFuture<T> ask(Supplier<T> task) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    tasks.add(() -> {
      try {
        answer.complete(task.get());
      } catch (RuntimeException e) {
        answer.completeExceptionally(e);
      }
    });
    poller.wakeUp();
    return answer;
  }

  /** On the relay's thread: what every direction has done. */
  List<LaneFigures> figures() {
    return lanes.stream().map(RelayLane::figures).toList();
  }

  /** On the relay's thread: makes a fault act on both directions of a link, or ends it. */
  void impair(String link, Impairment impairment, boolean on) {
    lanesOf(link).forEach(each -> impair(each, impairment, on));
  }

  /** On the relay's thread: the same for one direction of a link. */
  void impair(String link, String sender, Impairment impairment, boolean on) {
    lanesOf(link).stream()
        .filter(each -> each.from().equals(sender))
        .forEach(each -> impair(each, impairment, on));
  }

  /** On the relay's thread: the same for every direction that a rule picks by its two nodes. */
  void impair(BiPredicate<String, String> fromTo, Impairment impairment, boolean on) {
    lanes.stream()
        .filter(each -> fromTo.test(each.from(), each.to()))
        .forEach(each -> impair(each, impairment, on));
  }

  private static void impair(RelayLane lane, Impairment impairment, boolean on) {
    if (on) {
      lane.medium().impose(impairment);
    } else {
      lane.medium().lift(impairment);
    }
  }

  /** On the relay's thread: true if this active fault has harmed a frame. */
  boolean hasStruck(Fault.Frames fault) {
    return lanesOf(fault.link()).stream().anyMatch(each -> each.medium().hasStruck(fault));
  }

  /** On the relay's thread: whether a link has a carrier; frames on it are lost when it goes. */
  void setCarrier(String link, boolean up) {
    lanesOf(link).forEach(each -> each.setCarrier(up));
  }

  private List<RelayLane> lanesOf(String link) {
    List<RelayLane> found = lanes.stream().filter(each -> each.link().name().equals(link)).toList();
    if (found.isEmpty()) {
      throw new IllegalArgumentException("no link is named " + link);
    }
    return found;
  }

  public void stop() {
    stopped = true;
    poller.wakeUp();
  }

  /** Closes the ends; after {@link #run} has returned. */
  @Override
  public void close() {
    poller.close();
    ports.forEach(RawPort::close);
  }
}
