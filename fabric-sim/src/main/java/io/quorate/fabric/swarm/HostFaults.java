package io.quorate.fabric.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Draws faults of service hosts and their links, for about half of the runs. They stay within what
 * a switch can notice or a majority of hosts can mask; docs/files/fault-file.md gives the reasons.
 */
public final class HostFaults {

  private static final long MS = 1_000_000;

  /** A switch looks at its hosts at least twice in this time. */
  static final long CRASH_NS_LEAST = 120 * MS;

  /** Well below the time after which a switch takes a packet for lost. */
  static final long DELAY_NS_MOST = 30 * MS;

  /** A rebooted host is found and brought back within this time. */
  static final long REBOOTS_APART_NS = 300 * MS;

  private static final int REBOOT_RUNS_ONE_IN = 8;
  private static final int REBOOT_ROUNDS_MAX = 8;
  private static final int DELAY_SCALES = 8;

  /** Each kind comes once in this time at most, up to a limit. */
  private static final long SPACING_NS = 500 * MS;

  private static final int TIMES_MAX = 8;

  private enum Kind {
    CRASH,
    PAUSE,
    LOSS,
    CORRUPTION,
    DELAY,
    LINK_DOWN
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

  /** The hosts that get packets under the first configuration. */
  private static List<Host> served(Fabric service) {
    return hosts(service).stream()
        .filter(
            host -> service.group().initial().isLearner(service.group().node(host.attachedTo())))
        .toList();
  }

  /** The services in which the other hosts outvote a rebooted one. */
  private List<Fabric> maskingServices() {
    return services.stream()
        .filter(each -> each.service().agree() == Service.MAJORITY && served(each).size() >= 3)
        .toList();
  }

  private boolean areReboots() {
    draws.turnTo("whether hosts reboot");
    return draws.oneIn(REBOOT_RUNS_ONE_IN) && !maskingServices().isEmpty();
  }

  /** Rounds of reboots, each of fewer than half of the hosts. */
  private void addReboots(List<TimedFault> others) {
    draws.turnTo("reboots of hosts");
    List<Host> hosts = served(draws.pick(maskingServices()));
    long atNs = times.someTime(draws, others);
    for (int left = REBOOT_ROUNDS_MAX; left > 0; left--) {
      for (Host host : draws.shuffled(hosts).subList(0, 1 + draws.below((hosts.size() - 1) / 2))) {
        times.add(atNs, 0, new Fault.HostReboot(host.name()));
        atNs += times.rounded(draws.oneIn(2) ? 0 : draws.below(CRASH_NS_LEAST));
      }
      atNs += REBOOTS_APART_NS + MS + times.anyDuration(draws);
    }
  }

  /** The faults that may go with any others; none in about half of the runs. */
  public List<TimedFault> beside(List<TimedFault> others) {
    if (areReboots()) {
      addReboots(others);
    }
    draws.turnTo("whether hosts fail");
    if (services.isEmpty() || draws.below(7) >= 3) {
      return times.faults();
    }
    List<Kind> kinds = draws.shuffled(List.of(Kind.values()));
    if (services.getFirst().hasNetwork()) {
      kinds.remove(Kind.CORRUPTION); // As between its switches.
    }
    int timesMax = Math.clamp((endNs - startNs) / SPACING_NS + 1, 1, TIMES_MAX);
    for (Kind kind : kinds.subList(0, 1 + draws.below(kinds.size()))) {
      draws.turnTo("hosts' " + kind);
      Fabric service = draws.pick(services);
      // Delays of one link would add up.
      for (int left = kind == Kind.DELAY ? 1 : 1 + draws.below(timesMax); left > 0; left--) {
        List<TimedFault> earlier = new ArrayList<>(others);
        earlier.addAll(times.faults());
        add(kind, service, times.someTime(draws, earlier));
      }
    }
    return times.faults();
  }

  /** One fault for each of some hosts, at nearly the same time. */
  private void add(Kind kind, Fabric service, long aboutNs) {
    long lengthNs = times.anyDuration(draws);
    boolean isStaggered = draws.oneIn(2);
    for (Host host : someOf(hosts(service))) {
      long atNs = aboutNs + (isStaggered ? times.rounded(draws.below(lengthNs)) : 0);
      String link = draws.pick(Targets.links(service, host)).name();
      switch (kind) {
        case CRASH ->
            times.add(
                Math.min(atNs, endNs - CRASH_NS_LEAST),
                Math.max(lengthNs, CRASH_NS_LEAST),
                new Fault.HostCrash(host.name()));
        case PAUSE -> times.add(atNs, lengthNs, new Fault.HostPause(host.name()));
        case LOSS -> times.add(atNs, lengthNs, new Fault.Loss(link, draws.probability()));
        case CORRUPTION ->
            times.add(atNs, lengthNs, new Fault.Corruption(link, draws.probability()));
        case DELAY ->
            times.add(
                atNs, lengthNs, new Fault.Delay(link, DELAY_NS_MOST >> draws.below(DELAY_SCALES)));
        case LINK_DOWN -> times.add(atNs, lengthNs, new Fault.LinkDown(link));
      }
    }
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
