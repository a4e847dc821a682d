package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.RoleChoices;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;

/**
 * Chooses the links that a run connects directly, although it emulates the others. The link process
 * needs longer for a frame than such a link would.
 */
public final class ShortLinks {

  private static final long LATENCY_NS_MAX = 50_000;

  /** The defaults of a host's link, which a live fabric on one machine does not exhaust. */
  private static final long BITS_PER_SECOND_MIN = 1_000_000_000;

  private static final int QUEUE_FRAMES_MIN = 256;

  private ShortLinks() {}

  /** The names of the short links that none of these faults can hit. */
  public static List<String> of(Fabric fabric, FaultSchedule schedule) {
    if (!fabric.hasPaxos()) {
      return List.of(); // Its probes are few, and a reload may replace its links.
    }
    List<Fault> faults =
        schedule.faults().stream()
            .map(TimedFault::fault)
            .filter(SwitchFaultInjector::isOfLinks)
            .flatMap(each -> new RoleChoices(fabric, each).reach().stream())
            .toList();
    return fabric.links().stream()
        .filter(link -> isShort(link) && faults.stream().noneMatch(each -> hits(each, link)))
        .map(Link::name)
        .toList();
  }

  private static boolean isShort(Link link) {
    return longestNs(link.latency()) <= LATENCY_NS_MAX
        && link.loss() == 0
        && link.burstBytes() == 0
        && link.queueFrames() >= QUEUE_FRAMES_MIN
        && (link.bitsPerSecond() == 0 || link.bitsPerSecond() >= BITS_PER_SECOND_MIN);
  }

  private static long longestNs(Latency latency) {
    return switch (latency) {
      case Latency.Constant(long delayNs) -> delayNs;
      case Latency.Uniform(long _, long maxNs) -> maxNs;
      case Latency.InOrder(Latency drawn) -> longestNs(drawn);
      case Latency.Normal _, Latency.Exponential _ -> Long.MAX_VALUE;
    };
  }

  private static boolean hits(Fault fault, Link link) {
    if (fault instanceof Fault.Partition sides) {
      return sides.cuts(link.a(), link.b()) || sides.cuts(link.b(), link.a());
    }
    return !(fault instanceof Fault.OfLink named) || named.link().equals(link.name());
  }
}
