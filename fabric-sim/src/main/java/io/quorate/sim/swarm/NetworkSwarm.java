package io.quorate.sim.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.scenario.Spared;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Draws the faults of a plain network. As in {@link Swarm}, a coin decides which kinds occur. */
final class NetworkSwarm {

  private static final long MS = 1_000_000;
  private static final int PER_KIND_MAX = 3;

  private final Fabric fabric;
  private final FaultRandom random;
  private final long startNs;
  private final long endNs;

  NetworkSwarm(Fabric fabric, FaultRandom random, long startNs, long endNs) {
    this.fabric = fabric;
    this.random = random;
    this.startNs = startNs;
    this.endNs = endNs;
  }

  FaultSchedule draw() {
    List<Supplier<Fault>> kinds = kinds();
    List<TimedFault> drawn = drawSome(kinds);
    if (drawn.isEmpty()) {
      drawn.add(timed(random.pick(kinds).get()));
    }
    return FaultSchedule.inOrder(drawn);
  }

  /** The faults drawn for Paxos, without corruption, and with those that hit only the network. */
  List<TimedFault> beside(List<TimedFault> ofPaxos) {
    List<TimedFault> drawn = new ArrayList<>(ofPaxos);
    drawn.removeIf(
        each -> Spared.CORRUPTION_IN_PLAIN_NETWORKS.when(each.fault() instanceof Fault.Corruption));
    drawn.addAll(
        drawSome(
            List.of(
                () -> new Fault.ControllerCut(anySwitch()),
                () -> new Fault.ControllerDelay(anySwitch(), timeNs(8)),
                () -> new Fault.LinkDown(plainHostLink()))));
    return drawn;
  }

  private List<TimedFault> drawSome(List<Supplier<Fault>> kinds) {
    List<TimedFault> drawn = new ArrayList<>();
    for (Supplier<Fault> kind : kinds) {
      int count = random.oneIn(2) ? 1 + random.below(PER_KIND_MAX) : 0;
      for (int i = 0; i < count; i++) {
        drawn.add(timed(kind.get()));
      }
    }
    return drawn;
  }

  private List<Supplier<Fault>> kinds() {
    List<Supplier<Fault>> kinds =
        new ArrayList<>(
            List.of(
                () -> new Fault.Crash(anySwitch()),
                () -> new Fault.Pause(anySwitch()),
                () -> new Fault.FlowWipe(anySwitch()),
                () -> new Fault.ControllerCut(anySwitch()),
                () -> new Fault.ControllerDelay(anySwitch(), timeNs(8)),
                () -> new Fault.LinkDown(anyLink()),
                () -> new Fault.Loss(anyLink(), random.probability()),
                () -> new Fault.Duplication(anyLink(), random.probability()),
                () -> new Fault.Reordering(anyLink(), random.probability(), timeNs(5)),
                () -> new Fault.Delay(anyLink(), timeNs(5))));
    List<Link> monitored =
        fabric.links().stream().filter(link -> link.bfdIntervalNs() > 0).toList();
    if (!monitored.isEmpty()) {
      kinds.add(() -> new Fault.Loss(random.pick(monitored).name(), 1));
    }
    kinds.add(Fault.DataPlaneDown::new);
    if (!fabric.switchLinks().isEmpty()) {
      kinds.add(this::partition);
    }
    return Spared.CORRUPTION_IN_PLAIN_NETWORKS.beyond(kinds);
  }

  /** Splits the switches into two sides, between which there is at least one link. */
  private Fault partition() {
    Link cut = random.pick(fabric.switchLinks());
    List<String> from = new ArrayList<>();
    List<String> to = new ArrayList<>();
    for (Switch each : fabric.switches()) {
      String name = each.name();
      (name.equals(cut.a()) || (!name.equals(cut.b()) && random.oneIn(2)) ? from : to).add(name);
    }
    return new Fault.Partition(from, to, random.oneIn(3));
  }

  private TimedFault timed(Fault fault) {
    long atNs = startNs + random.below(endNs - startNs) / MS * MS;
    return new TimedFault(atNs, fault.isInstant() ? 0 : Math.min(timeNs(11), endNs - atNs), fault);
  }

  /** From 1 ms to 2^scales ms, each power of two as likely as the next. */
  private long timeNs(int scales) {
    long scaleMs = 1L << random.below(scales);
    return (scaleMs + random.below(scaleMs)) * MS;
  }

  private String anySwitch() {
    return random.pick(fabric.switches()).name();
  }

  private String plainHostLink() {
    String host =
        random
            .pick(fabric.hosts().stream().filter(each -> each.role() == Host.Role.PLAIN).toList())
            .name();
    return random
        .pick(
            fabric.links().stream()
                .filter(link -> link.a().equals(host) || link.b().equals(host))
                .toList())
        .name();
  }

  /** Mostly a link between switches. */
  private String anyLink() {
    List<Link> trunks = fabric.switchLinks();
    return random.pick(trunks.isEmpty() || random.oneIn(4) ? fabric.links() : trunks).name();
  }
}
