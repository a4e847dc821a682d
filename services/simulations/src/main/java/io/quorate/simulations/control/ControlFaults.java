package io.quorate.simulations.control;

import static io.quorate.simulations.control.RunScope.MS;
import static io.quorate.simulations.control.RunScope.pick;

import io.quorate.base.file.BadFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.RoleChoices;
import io.quorate.fabric.fault.TimedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Draws the faults of a run. Each kind is left out of half the runs, so that runs differ. */
final class ControlFaults {
  private static final int PER_KIND_MAX = 2;

  /** The longest faults outlast a lease and the time after which a switch counts as lost. */
  private static final List<Long> LENGTHS_MS = List.of(20L, 300L, 2_000L, 6_000L, 6_000L, 12_000L);

  private final Fabric fabric;
  private final MachineRoles roles;
  private final SeededRandom random;

  ControlFaults(Fabric fabric, SeededRandom random) {
    this.fabric = fabric;
    this.roles = MachineRoles.of(fabric);
    this.random = random;
  }

  FaultSchedule draw(long endNs) {
    List<TimedFault> drawn = new ArrayList<>();
    // A third of the runs begin calmly, so that a gateway's move can be timed.
    long calmNs = 0;
    if (random.nextInt(3) == 0) {
      long atNs = (endNs / 4 + random.nextLong(endNs / 8 + 1)) / MS * MS;
      drawn.add(
          new TimedFault(
              atNs, GatewayFaults.MOVE_NS_MAX + lengthNs(), ofGateway(any(roles.bridges()))));
      calmNs = Math.min(atNs + GatewayFaults.MOVE_NS_MAX + 2 * MS, endNs - 1);
    }
    for (Supplier<Fault> kind : kinds()) {
      for (int left = random.nextBoolean() ? 1 + random.nextInt(PER_KIND_MAX) : 0;
          left > 0;
          left--) {
        Fault fault = kind.get();
        long atNs = (calmNs + random.nextLong(endNs - calmNs)) / MS * MS;
        drawn.add(new TimedFault(atNs, fault.isInstant() ? 0 : lengthNs(), fault));
      }
    }
    return FaultSchedule.inOrder(drawn);
  }

  private List<Supplier<Fault>> kinds() {
    return List.of(
        () -> new Fault.Crash(any(roles.controllers())),
        () -> new Fault.Reboot(any(roles.controllers())),
        () -> new Fault.Pause(any(roles.controllers())),
        () -> new Fault.ControllerCut(any(roles.controllers())),
        () -> new Fault.ClockRate(any(roles.controllers()), pick(random, List.of(0.5, 2.0))),
        () -> new Fault.LinkDown(linkOf(any(roles.controllers()))),
        () -> new Fault.Delay(linkOf(any(roles.controllers())), delayNs()),
        () -> pick(random, stops(any(roles.store()))),
        () -> cutOff(any(roles.store())),
        () -> pick(random, stops(any(roles.bridges()))),
        () -> cutTunnels(any(roles.bridges()), random.nextBoolean(), random.nextBoolean()),
        () -> new Fault.FlowWipe(any(roles.bridges())),
        () -> new Fault.ControllerCut(any(roles.bridges())),
        () -> new Fault.ControllerDelay(any(roles.bridges()), delayNs()),
        () -> pick(random, impairments(pick(random, fabric.switchLinks()).name())));
  }

  private Fault ofGateway(String bridge) {
    return pick(
        random,
        List.of(
            new Fault.Crash(bridge),
            new Fault.ControllerCut(bridge),
            cutTunnels(bridge, true, false),
            cutTunnels(bridge, false, false)));
  }

  /** Cuts the links to the other machines with Open vSwitch, if it has such, or else all links. */
  private Fault cutTunnels(String bridge, boolean controllersToo, boolean oneWay) {
    List<String> linked = GatewayFaults.linkedTo(fabric, bridge);
    List<String> peers =
        MachineRoles.names(roles.bridges()).stream().filter(linked::contains).toList();
    return new Fault.Partition(
        List.of(bridge), controllersToo || peers.isEmpty() ? linked : peers, oneWay);
  }

  private static List<Fault> stops(String machine) {
    return List.of(new Fault.Crash(machine), new Fault.Reboot(machine), new Fault.Pause(machine));
  }

  private List<Fault> impairments(String link) {
    return List.of(
        new Fault.LinkDown(link),
        new Fault.Loss(link, 0.3),
        new Fault.Duplication(link, 0.3),
        new Fault.Reordering(link, 0.3, delayNs()));
  }

  /** Controllers may still reach the member, whose watches fall silent. */
  private Fault cutOff(String member) {
    List<String> others = new ArrayList<>(MachineRoles.names(roles.store()));
    others.remove(member);
    return others.isEmpty()
        ? new Fault.Pause(member)
        : new Fault.Partition(List.of(member), others, false);
  }

  private String any(List<Host> hosts) {
    return pick(random, hosts).attachedTo();
  }

  private String linkOf(String machine) {
    return pick(
            random,
            fabric.switchLinks().stream()
                .filter(link -> link.a().equals(machine) || link.b().equals(machine))
                .toList())
        .name();
  }

  private long lengthNs() {
    long leastMs = pick(random, LENGTHS_MS);
    return (leastMs + random.nextLong(leastMs)) * MS;
  }

  private long delayNs() {
    return (10L << random.nextInt(7)) * MS;
  }

  /** Throws {@link BadFile} if a fault cannot happen in such a run. */
  static void requireSupported(Fabric fabric, FaultSchedule schedule, MachineRoles roles) {
    List<String> store = MachineRoles.names(roles.store());
    for (TimedFault timed : schedule.faults()) {
      boolean isSupported =
          switch (new RoleChoices(fabric, timed.fault()).reach().getFirst()) {
            case Fault.Crash _, Fault.Reboot _, Fault.Pause _, Fault.ClockRate _ -> true;
            case Fault.FlowWipe _, Fault.ControllerCut _, Fault.Partition _ -> true;
            case Fault.HandOver(String to) -> store.contains(to);
            case Fault.DiskFull _, Fault.SlowDisk _, Fault.LogTorn _, Fault.DiskLost _ -> true;
            case Fault.ControllerDelay delay -> !store.contains(delay.node());
            // Ethernet drops a damaged frame, whereas this fault delivers it.
            case Fault.Corruption _ -> false;
            case Fault.OfLink _ -> true;
            default -> false;
          };
      if (!isSupported) {
        throw BadFile.whole(
            "fault \"" + timed.describe() + "\"",
            "is not supported in a run of the controller",
            "remove it; docs/internals/controller-simulator.md lists the faults");
      }
    }
  }
}
