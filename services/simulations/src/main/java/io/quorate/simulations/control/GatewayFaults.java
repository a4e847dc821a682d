package io.quorate.simulations.control;

import io.quorate.control.inventory.TunnelWatch;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.RoleChoices;
import io.quorate.fabric.fault.TimedFault;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a run's faults allow a gateway to do, and what they demand of it. */
final class GatewayFaults {
  /**
   * A switch loses all its tunnels, and nothing else goes wrong before or while its routers move.
   *
   * @param isAlive true if a controller still reaches it
   */
  record Cut(String bridge, long atNs, boolean isAlive) {}

  static final long MOVE_NS_MAX = 5 * RunScope.SECOND;

  /** Until then, nothing is wrong with any switch or tunnel. */
  final long soundUntilNs;

  final Optional<Cut> cut;

  /** The faults that make a controller cut short its wait for a guard to close. */
  private final List<TimedFault> fastClocks;

  private final Fabric fabric;
  private final List<String> bridges;

  GatewayFaults(Fabric fabric, MachineRoles roles, FaultSchedule schedule, long endNs) {
    this.fabric = fabric;
    this.bridges = MachineRoles.names(roles.bridges());
    List<TimedFault> faults =
        schedule.faults().stream()
            .sorted(Comparator.comparingLong(GatewayFaults::earliestNs))
            .toList();
    this.soundUntilNs =
        faults.stream()
            .filter(each ->
                new RoleChoices(fabric, each.fault())
                    .reach().stream().anyMatch(fault -> mayHarmTunnels(fault, roles)))
            .mapToLong(GatewayFaults::earliestNs)
            .min()
            .orElse(Long.MAX_VALUE);
    this.fastClocks =
        faults.stream()
            .filter(each ->
                each.fault() instanceof Fault.ClockRate(String node, double rate)
                    && MachineRoles.names(roles.controllers()).contains(node)
                    && rate * TunnelWatch.MISSES > TunnelWatch.MISSES + 1)
            .toList();
    long nextNs = faults.size() > 1 ? Math.min(endNs, earliestNs(faults.get(1))) : endNs;
    this.cut =
        faults.stream()
            .findFirst()
            .filter(first -> first.after() == null && first.until() == null)
            .filter(
                first -> first.durationNs() > MOVE_NS_MAX && first.atNs() + MOVE_NS_MAX < nextNs)
            .flatMap(this::asCut)
            .filter(each -> bridges.contains(each.bridge()) && bridges.size() > 2);
  }

  /** True if a router may have moved before its former gateway's sessions could time out. */
  boolean mayMoveEarly(long nowNs) {
    long timeoutNs = TunnelWatch.INTERVAL.toNanos() * TunnelWatch.MISSES;
    return fastClocks.stream()
        .anyMatch(each -> earliestNs(each) <= nowNs && nowNs - timeoutNs <= each.endNs());
  }

  private static long earliestNs(TimedFault timed) {
    return timed.after() == null ? timed.atNs() : 0;
  }

  private boolean mayHarmTunnels(Fault fault, MachineRoles roles) {
    List<String> others =
        Stream.concat(
                MachineRoles.names(roles.store()).stream(),
                MachineRoles.names(roles.controllers()).stream())
            .toList();
    return switch (fault) {
      case Fault.ControllerCut _, Fault.ControllerDelay _, Fault.HandOver _ -> false;
      case Fault.OfSwitch at -> !others.contains(at.node());
      case Fault.OfLink on ->
          fabric.links().stream()
              .filter(link -> link.name().equals(on.link()))
              .noneMatch(link -> others.contains(link.a()) || others.contains(link.b()));
      case Fault.Partition sides -> !others.containsAll(sides.from());
      default -> true;
    };
  }

  private Optional<Cut> asCut(TimedFault timed) {
    return switch (timed.fault()) {
      case Fault.Crash(String node) -> Optional.of(new Cut(node, timed.atNs(), false));
      case Fault.Pause(String node) -> Optional.of(new Cut(node, timed.atNs(), false));
      case Fault.Partition(List<String> from, List<String> to, boolean oneWay)
          when from.size() == 1 && !oneWay -> {
        String node = from.getFirst();
        List<String> peers = bridges.stream().filter(each -> !each.equals(node)).toList();
        List<String> linked = linkedTo(fabric, node);
        boolean isWhole = to.containsAll(linked);
        yield isWhole || (to.equals(peers) && linked.containsAll(peers))
            ? Optional.of(new Cut(node, timed.atNs(), !isWhole))
            : Optional.empty();
      }
      default -> Optional.empty();
    };
  }

  /** The switches of the fabric that have a link to this one. */
  static List<String> linkedTo(Fabric fabric, String node) {
    return fabric.switchLinks().stream()
        .filter(link -> link.a().equals(node) || link.b().equals(node))
        .map(link -> link.a().equals(node) ? link.b() : link.a())
        .distinct()
        .toList();
  }
}
