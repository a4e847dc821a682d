package io.quorate.ovs.link;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.ovs.port.RawPort;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Harms the frames of links that exist already. Each direction is diverted to a port, and what
 * survives is written back to it. Runs on a thread of this process.
 */
public final class ReflectingRelay implements AutoCloseable {

  private static final int QUEUE_FRAMES = 1 << 16;

  /** Where a link's frames arrive: those from {@link Link#a}, and those from {@link Link#b}. */
  public record Lanes(RawPort forth, RawPort back) {}

  private final LinkRelay relay;
  private final LinkFaults faults;
  private final Thread thread;
  private List<LaneFigures> figures = List.of();
  private boolean isClosed;

  /** Takes over the ports. */
  public ReflectingRelay(Map<Link, Lanes> links, int mtuBytes, long seed) {
    this.relay =
        new LinkRelay(List.of(), Set.of(), mtuBytes, new SeededRandom(seed), (LinkTap) null);
    links.forEach((link, lanes) -> relay.addReflecting(ideal(link), lanes.forth, lanes.back));
    this.faults = new LinkFaults(List.copyOf(links.keySet()), relay, (_, _) -> {});
    this.thread = Thread.ofPlatform().daemon().name("link relay").start(relay);
  }

  /** The real link adds its own delay, bandwidth and loss. */
  private static Link ideal(Link link) {
    return new Link(
        link.name(), link.a(), link.b(), new Latency.Constant(0), 0, QUEUE_FRAMES, 0, false);
  }

  /** Begins or ends a fault of frames, or a partition. */
  public void apply(Fault fault, boolean on) {
    faults.apply(fault, on);
  }

  /** True for an active fault of particular frames, none of which has come. */
  public boolean hasMissed(Fault fault) {
    return faults.hasMissed(fault);
  }

  /** What each direction has done. Call it after {@link #close}, when the counters rest. */
  public List<LaneFigures> figures() {
    return figures;
  }

  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    relay.stop();
    try {
      thread.join();
      figures = relay.figures();
      relay.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
