package io.quorate.sim.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.scenario.Spared;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Draws faults of service hosts and their links, for about half of the runs. */
public final class HostFaults {

  private static final long MS = 1_000_000;

  /** Several times as long as a switch waits before it takes a packet for lost. */
  private static final long DELAY_NS_MOST = 480 * MS;

  private static final int DELAY_SCALES = 12;
  private static final int REBOOT_RUNS_ONE_IN = 8;
  private static final int REBOOT_ROUNDS_MAX = 8;

  /** Each kind comes once in this time at most, up to a limit. */
  private static final long SPACING_NS = 500 * MS;

  private static final int TIMES_MAX = 8;

  private enum Kind {
    CRASH,
    PAUSE,
    LOSS,
    CORRUPTION,
    DELAY,
    LINK_DOWN,
    REBOOT,
    DUPLICATION,
    REORDERING
  }

  private final FaultRandom draws;
  private final long startNs;
  private final long endNs;
  private final FaultTimes times;

  /** For each service with hosts, a fabric with that service alone. */
  private final List<Fabric> services;

  /**
   * @param random called once
   */
  public HostFaults(Fabric fabric, RandomGenerator random, long startNs, long endNs) {
    this(fabric, new FaultRandom(random), startNs, endNs);
  }

  HostFaults(Fabric fabric, FaultRandom draws, long startNs, long endNs) {
    this.draws = draws;
    this.startNs = startNs;
    this.endNs = endNs;
    this.times = new FaultTimes(MS, startNs, endNs);
    this.services =
        fabric.perService().stream()
            .filter(each -> each.service().delivery() == Service.Delivery.PACKETS)
            .filter(each -> !hosts(each).isEmpty())
            .toList();
  }

  private static List<Host> hosts(Fabric service) {
    return service.hosts().stream().filter(service::serves).toList();
  }

  /** The faults that may go with any others; none in about half of the runs. */
  public List<TimedFault> beside(List<TimedFault> others) {
    if (services.isEmpty()) {
      return List.of();
    }
    draws.turnTo("whether hosts reboot");
    if (draws.oneIn(REBOOT_RUNS_ONE_IN)) {
      addRounds(Kind.REBOOT, REBOOT_ROUNDS_MAX, others);
    }
    draws.turnTo("whether hosts fail");
    return someKinds(
        List.of(Kind.CRASH, Kind.PAUSE, Kind.LOSS, Kind.CORRUPTION, Kind.DELAY, Kind.LINK_DOWN),
        others);
  }

  /** Links of hosts that double and reorder frames, for runs in deterministic mode. */
  List<TimedFault> disorderBeside(List<TimedFault> others) {
    draws.turnTo("whether the hosts' links are out of order");
    return someKinds(List.of(Kind.DUPLICATION, Kind.REORDERING), others);
  }

  /**
   * Generates host reboots, which force replays of the log, and delays on the hosts' links. A
   * delayed reply can appear to answer a later request.
   */
  List<TimedFault> replaysBeside(List<TimedFault> others) {
    if (!services.isEmpty()) {
      addRounds(Kind.DELAY, 2, others);
      addRounds(Kind.REBOOT, 2, others);
    }
    return times.faults();
  }

  private List<TimedFault> someKinds(List<Kind> all, List<TimedFault> others) {
    if (services.isEmpty() || draws.below(7) >= 3) {
      return times.faults();
    }
    List<Kind> kinds = draws.shuffled(all);
    if (Spared.CORRUPTION_IN_PLAIN_NETWORKS.when(services.getFirst().hasNetwork())) {
      kinds.remove(Kind.CORRUPTION);
    }
    int timesMax = Math.clamp((endNs - startNs) / SPACING_NS + 1, 1, TIMES_MAX);
    for (Kind kind : kinds.subList(0, 1 + draws.below(kinds.size()))) {
      addRounds(kind, timesMax, others);
    }
    return times.faults();
  }

  private void addRounds(Kind kind, int roundsMax, List<TimedFault> others) {
    draws.turnTo("hosts' " + kind);
    Fabric service = draws.pick(services);
    for (int left = 1 + draws.below(roundsMax); left > 0; left--) {
      List<TimedFault> earlier = new ArrayList<>(others);
      earlier.addAll(times.faults());
      add(kind, service, times.someTime(draws, earlier));
    }
  }

  /** One fault for each of some hosts, at nearly the same time. */
  private void add(Kind kind, Fabric service, long aboutNs) {
    long lengthNs = times.anyDuration(draws);
    boolean isStaggered = draws.oneIn(2);
    for (Host host : someOf(hosts(service))) {
      long atNs = aboutNs + (isStaggered ? times.rounded(draws.below(lengthNs)) : 0);
      String link = draws.pick(Targets.links(service, host)).name();
      times.add(atNs, kind == Kind.REBOOT ? 0 : lengthNs, fault(kind, host.name(), link));
    }
  }

  private Fault fault(Kind kind, String host, String link) {
    return switch (kind) {
      case CRASH -> new Fault.HostCrash(host);
      case PAUSE -> new Fault.HostPause(host);
      case REBOOT -> new Fault.HostReboot(host);
      case LOSS -> new Fault.Loss(link, draws.probability());
      case CORRUPTION -> new Fault.Corruption(link, draws.probability());
      case DELAY -> new Fault.Delay(link, delayNs());
      case LINK_DOWN -> new Fault.LinkDown(link);
      case DUPLICATION -> new Fault.Duplication(link, draws.probability());
      case REORDERING -> new Fault.Reordering(link, draws.probability(), delayNs());
    };
  }

  private long delayNs() {
    return DELAY_NS_MOST >> draws.below(DELAY_SCALES);
  }

  /** One host, those of one switch, any number, or all. */
  private List<Host> someOf(List<Host> hosts) {
    List<Host> order = draws.shuffled(hosts);
    String first = order.getFirst().attachedTo();
    return switch (draws.below(6)) {
      case 0 -> order.stream().filter(each -> each.attachedTo().equals(first)).toList();
      case 1 -> order.subList(0, 1 + draws.below(order.size()));
      case 2 -> order;
      default -> order.subList(0, 1);
    };
  }
}
