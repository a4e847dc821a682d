package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.client.BrokenConnection;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.plan.Routes;
import io.quorate.hosts.stream.ServerStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Judges the TCP connections that broke in a run. A connection may break only if its edge restarts
 * or is cut off for long, or for a save.
 *
 * @param faults those that were injected or seen, at their real times from {@code originNs}
 * @param resetForSaves how many connections the edges have reset for saves
 */
record ConnectionVerdict(
    Fabric fabric, List<TimedFault> faults, long originNs, long resetForSaves) {

  /** A fault takes effect a little after it is injected, and a little before it is seen. */
  private static final long MARGIN_NS = 2_000_000_000;

  /** An edge may have been silent for a while when a fault begins. */
  private static final long CUT_OFF_NS = ServerStreams.SILENCE_NS * 2 / 3;

  /** One line about those that nothing explains, if there are any. */
  List<String> problems(List<BrokenConnection> breaks) {
    List<BrokenConnection> unexplained = breaks.stream().filter(this::isUnexplained).toList();
    Optional<BrokenConnection> wrong =
        unexplained.stream().filter(BrokenConnection::hadWrongBytes).findFirst();
    if (wrong.isEmpty() && unexplained.size() <= resetForSaves) {
      return List.of();
    }
    BrokenConnection first = wrong.orElseGet(unexplained::getFirst);
    return List.of(
        String.format(
            Locale.ROOT,
            "no fault of their edge explains %s of the broken connections, such as that of %s at"
                + " %.1f s: %s",
            unexplained.size(),
            first.process(),
            (first.timeNs() - originNs) / 1e9,
            first.reason()));
  }

  private boolean isUnexplained(BrokenConnection broken) {
    String edge = fabric.host(broken.host()).attachedTo();
    long openedNs = broken.openedNs() - originNs;
    long brokenNs = broken.timeNs() - originNs;
    List<Fault> lasting = new ArrayList<>();
    for (TimedFault timed : faults) {
      long sinceNs = brokenNs - timed.atNs();
      if (sinceNs < -MARGIN_NS || openedNs - MARGIN_NS > timed.endNs()) {
        continue;
      }
      // A client may notice the loss late, but one that has connected meanwhile has a live edge.
      boolean isHit = openedNs <= timed.atNs() || brokenNs <= timed.endNs() + MARGIN_NS;
      if (isHit
          && FaultEffect.LOSES_MEMORY.isOf(timed.fault())
          && timed.fault().target().equals(edge)) {
        return broken.hadWrongBytes();
      }
      if (Math.min(sinceNs, timed.durationNs()) >= CUT_OFF_NS) {
        lasting.add(timed.fault());
      }
    }
    return broken.hadWrongBytes() || !mayCutOff(lasting, edge);
  }

  /** True if the faults may keep the edge from a member that runs. */
  private boolean mayCutOff(List<Fault> lasting, String edge) {
    Routes routes =
        new Routes(fabric, link -> lasting.stream().noneMatch(each -> takesDown(each, link)));
    return fabric.group().members().stream()
        .filter(member -> lasting.stream().noneMatch(each -> each.target().equals(member)))
        .anyMatch(member ->
            !routes.reaches(edge, member)
                || lasting.stream().anyMatch(each -> blocks(each, edge, member, routes)));
  }

  private static boolean takesDown(Fault fault, Link link) {
    return FaultEffect.DROPS_CARRIER.isOf(fault)
        && List.of(link.a(), link.b(), link.name()).contains(fault.target());
  }

  /** Flows do not avoid these faults. */
  private static boolean blocks(Fault fault, String edge, String member, Routes routes) {
    return FaultEffect.STOPS_FORWARDING.isOf(fault)
        ? !FaultEffect.DROPS_CARRIER.isOf(fault) && routes.passes(edge, fault.target(), member)
        : fault instanceof Fault.Partition || fault instanceof Fault.DataPlaneDown;
  }
}
