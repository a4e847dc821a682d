package io.quorate.sim;

import io.quorate.fabric.fault.Fault;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the links that a fault has left unusable for a while after its end: frames queue behind one
 * that was delayed, or the host waits to repeat an ARP request, or may have cached a corrupted
 * address.
 */
public final class Aftereffects {

  private static final long POISON_NS = ArpTable.STALE_NS + ArpTable.RETRY_NS;

  /** How many frames a link had corrupted, and when that was first seen. */
  private record Corrupted(long frames, long seenNs) {}

  private final long crossingNs;
  private final Map<String, Corrupted> corrupted = new LinkedHashMap<>();

  /** {@code crossingNs} is more than a frame takes on any link without a fault. */
  public Aftereffects(long crossingNs) {
    this.crossingNs = crossingNs;
  }

  /** Each such link as the fault that it resembles. Call at short intervals. */
  public List<Fault> among(List<Cable> cables, long nowNs) {
    List<Fault> found = new ArrayList<>();
    for (Cable cable : cables) {
      boolean isUnusable =
          mayBePoisoned(cable, nowNs)
              || isBlocked(cable.forth(), nowNs)
              || isBlocked(cable.back(), nowNs);
      if (isUnusable && cable.forth().impairments().isEmpty()) {
        found.add(new Fault.Loss(cable.link().name(), 1));
      }
    }
    return found;
  }

  private boolean isBlocked(Lane lane, long nowNs) {
    return lane.lastArrivalNs() > nowNs + crossingNs
        || (lane.from() instanceof HostNode host && host.awaitsArp());
  }

  private boolean mayBePoisoned(Cable cable, long nowNs) {
    long frames = cable.forth().corrupted() + cable.back().corrupted();
    if (frames == 0 || !(usesArp(cable.forth().from()) || usesArp(cable.forth().to()))) {
      return false;
    }
    Corrupted last =
        corrupted.merge(
            cable.link().name(),
            new Corrupted(frames, nowNs),
            (before, now) -> before.frames() == frames ? before : now);
    return nowNs < last.seenNs() + POISON_NS;
  }

  private static boolean usesArp(FabricNode node) {
    return node instanceof HostNode host && host.count(HostCount.ARP_REQUESTS) > 0;
  }
}
