package io.quorate.fabric.scenario;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.Service;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.paxos.Configuration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains from the active faults and the topology why a service's clients get no answers. A fault
 * is blamed only if removing that fault would unblock the clients. BFD (link failure detection) is
 * recommended only if routing around the failed links would unblock them.
 */
public final class WaitCauses {

  /**
   * The kind of run, such as simulated or live. The same fault can block clients in one kind of run
   * and not in another.
   */
  public enum Setting {
    SIMULATED,
    /**
     * A run on real switches. An Open vSwitch bridge keeps forwarding while its Paxos process is
     * paused.
     */
    LIVE,
    /**
     * A run attached to an existing network, such as Mininet. A bridge keeps forwarding while its
     * Paxos process is paused or has crashed. No link has BFD.
     */
    ATTACHED,
    /**
     * A run with Paxos in ordinary processes instead of switches. Clients call the members
     * directly, so flow tables do not matter.
     */
    NODES
  }

  /**
   * A period of a run in which no fault begins or ends.
   *
   * @param active the faults in effect, each with the time at which it began
   * @param latest describes the fault that most recently began or ended; empty before any fault
   */
  record Period(List<TimedFault> active, Configuration configuration, String latest) {}

  /**
   * An explanation of why clients waited. {@code isCertain} is false if the explanation is only a
   * guess, because the faults need not have blocked the clients.
   */
  record Cause(String text, boolean isCertain) {}

  /**
   * A condition that must hold for clients to get replies, such as a reachable quorum. {@code lack}
   * is the explanation that is printed if the condition fails.
   */
  private record Need(String lack, BiPredicate<HealthyQuorum, Host> isMet) {}

  private static final int BFD_INTERVALS = 3;

  private final Fabric fabric;
  private final Setting setting;
  private final List<Host> clients;
  private final HealthyQuorum.Network network;

  /** By fault, the links between switches that it stops. */
  private final Map<Fault, List<Link>> stoppedLinks = new LinkedHashMap<>();

  private final List<Need> alwaysNeeded =
      List.of(
          new Need(
              "its members could not reach each other",
              (quorum, _) -> members().anyMatch(quorum::isInQuorum)),
          new Need("a client had no path to it", HealthyQuorum::serves),
          new Need("too few service hosts could answer", this::hasServers));

  /**
   * The condition that a client can reach every member that might be the leader. The history does
   * not record the real leader, so an unreachable member is only a possible cause of a wait.
   */
  private final Need anyLeader =
      new Need(
          "a client had no path to a member that may have stayed the leader",
          this::reachesAnyLeader);

  WaitCauses(Fabric fabric, Setting setting) {
    this.fabric = fabric;
    this.setting = setting;
    this.network = new HealthyQuorum.Network(fabric);
    this.clients = fabric.hosts().stream().filter(host -> host.role() == Host.Role.CLIENT).toList();
  }

  /**
   * Returns how long BFD (link failure detection) takes to notice that the link has stopped
   * carrying frames; 0 if the link does not use BFD.
   */
  static long detectionNs(Link link) {
    return BFD_INTERVALS * link.bfdIntervalNs();
  }

  /**
   * True if the fault is a lost disk that keeps a member from voting in Paxos until an operator
   * acts.
   */
  boolean takesAVoteAway(Fault fault) {
    return fault instanceof Fault.DiskLost && setting != Setting.NODES;
  }

  Cause of(Period period, long nowNs) {
    Optional<Cause> found = lostQuorum(period);
    if (setting != Setting.NODES) {
      found =
          found
              .or(() -> stoppedEdge(period))
              .or(() -> cutPath(period, nowNs, alwaysNeeded, true))
              .or(() -> cutPath(period, nowNs, List.of(anyLeader), false));
    }
    return found.orElseGet(() -> slowness(period));
  }

  private Stream<String> members() {
    return fabric.group().members().stream();
  }

  private Optional<Cause> lostQuorum(Period period) {
    Configuration configuration = period.configuration();
    List<String> voters = fabric.group().names(configuration.acceptors());
    List<TimedFault> stops =
        those(
            period.active(),
            fault -> FaultEffect.STOPS_REPLICA.isOf(fault) && voters.contains(fault.target()));
    long up = voters.size() - stops.stream().map(each -> each.fault().target()).distinct().count();
    int needed = Math.max(configuration.quorums().phase1(), configuration.quorums().phase2());
    return up >= needed
        ? Optional.empty()
        : Optional.of(
            new Cause(
                "no quorum was up: %s of %s voters, and %s are needed (%s)"
                    .formatted(up, voters.size(), needed, listed(stops)),
                true));
  }

  private Optional<Cause> stoppedEdge(Period period) {
    List<TimedFault> stops =
        those(
            period.active(),
            fault ->
                FaultEffect.STOPS_FORWARDING.isOf(fault)
                    && clients.stream().anyMatch(host -> host.attachedTo().equals(fault.target())));
    return stops.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Cause(
                "a quorum was up, but a client's own switch was not (" + listed(stops) + ")",
                true));
  }

  /**
   * Looks for a cut network path that explains why clients wait. Cuts that no rerouting can avoid
   * are reported first, so that the report does not recommend BFD in vain.
   */
  private Optional<Cause> cutPath(Period period, long nowNs, List<Need> needs, boolean isCertain) {
    List<TimedFault> cuts = those(period.active(), WaitCauses::isTotal);
    BiPredicate<TimedFault, Link> always = (_, _) -> true;
    BiPredicate<TimedFault, Link> eventually = (_, link) -> link.bfdIntervalNs() > 0;
    BiPredicate<TimedFault, Link> byNow =
        eventually.and((fault, link) -> nowNs >= fault.atNs() + detectionNs(link));
    List<Need> unmet =
        needs.stream()
            .filter(
                need -> !isMet(need, period, cuts, byNow) && isMet(need, period, List.of(), byNow))
            .toList();
    for (Need need : unmet) {
      if (!isMet(need, period, cuts, always)) {
        String blamed = blamed(cuts, some -> isMet(need, period, some, always));
        return Optional.of(
            new Cause("a quorum was up, but %s (%s)".formatted(need.lack(), blamed), isCertain));
      }
    }
    if (unmet.isEmpty()) {
      return Optional.empty();
    }
    String blamed = blamed(cuts, some -> isMet(unmet.getFirst(), period, some, byNow));
    String advice =
        adviceOnBfd(unmet.stream().allMatch(need -> isMet(need, period, cuts, eventually)));
    return Optional.of(
        new Cause(
            "a quorum was up, but frames went into a silent link instead of another path (%s); %s"
                .formatted(blamed, advice),
            isCertain));
  }

  /**
   * Lists faults that together block the clients, and leaves out faults that make no difference.
   */
  private static String blamed(List<TimedFault> faults, Predicate<List<TimedFault>> areHarmless) {
    List<TimedFault> blamed = new ArrayList<>(faults);
    for (int index = blamed.size() - 1; index >= 0; index--) {
      TimedFault spared = blamed.remove(index);
      if (areHarmless.test(blamed)) {
        blamed.add(index, spared);
      }
    }
    return listed(blamed);
  }

  private String adviceOnBfd(boolean hasBfd) {
    if (hasBfd) {
      return "bfd notices that only after three intervals";
    }
    return setting == Setting.ATTACHED
        ? "attached links have no bfd that would notice"
        : "add `bfd: 100ms` to the fabric file";
  }

  /** Names the possible causes of a wait during which no network path was cut. */
  private Cause slowness(Period period) {
    List<String> lossy =
        fabric.links().stream().filter(link -> link.loss() > 0).map(Link::name).toList();
    String text;
    if (!period.active().isEmpty()) {
      text = "a quorum was up, but was slow to answer during " + listed(period.active());
    } else if (hasRealProcesses() && period.latest().matches("(crash|reboot) .*")) {
      text = "no fault acted, but a process had to start and catch up after " + period.latest();
    } else if (!period.latest().isEmpty()) {
      text =
          "no injected fault acted, but members, hosts or the client's retries may have needed time after "
              + period.latest();
    } else {
      text = "no fault had begun; the load may be too high, or a server too slow";
    }
    return new Cause(
        text
            + (lossy.isEmpty()
                ? ""
                : "; these links always lose frames: " + String.join(", ", lossy)),
        false);
  }

  /**
   * True if the given faults leave intact one thing that clients need, such as a quorum. The
   * switches route around a cut link only if {@code noticed} says that they have detected the cut.
   */
  private boolean isMet(
      Need need, Period period, List<TimedFault> faults, BiPredicate<TimedFault, Link> noticed) {
    List<Fault> onPaths = new ArrayList<>();
    Set<String> sick = new TreeSet<>();
    Set<String> down = new TreeSet<>();
    for (TimedFault timed : faults) {
      Fault fault = timed.fault();
      if (sparesTheBridge(fault)) {
        sick.add(fault.target());
        continue;
      }
      onPaths.add(fault);
      boolean takesCarrier = FaultEffect.DROPS_CARRIER.isOf(fault);
      stoppedLinks.computeIfAbsent(fault, this::linksStoppedBy).stream()
          .filter(link -> takesCarrier || noticed.test(timed, link))
          .forEach(link -> down.add(link.name()));
    }
    HealthyQuorum quorum =
        new HealthyQuorum(
            network,
            new HealthyQuorum.Conditions(onPaths, sick, down, period.configuration()),
            true);
    // The clients of one switch fare alike, unless their own links fail.
    Set<String> asked = new LinkedHashSet<>();
    return clients.stream()
        .filter(client -> !quorum.isPlugged(client) || asked.add(client.attachedTo()))
        .allMatch(client -> need.isMet().test(quorum, client));
  }

  private List<Link> linksStoppedBy(Fault fault) {
    return fabric.switchLinks().stream().filter(link -> stops(fault, link)).toList();
  }

  private boolean hasRealProcesses() {
    return setting == Setting.LIVE || setting == Setting.ATTACHED;
  }

  private boolean sparesTheBridge(Fault fault) {
    return FaultEffect.STOPS_FORWARDING.isOf(fault)
        && (FaultEffect.DROPS_CARRIER.isOf(fault)
            ? setting == Setting.ATTACHED
            : hasRealProcesses());
  }

  private static boolean stops(Fault fault, Link link) {
    return FaultEffect.STOPS_FORWARDING.isOf(fault)
        ? List.of(link.a(), link.b()).contains(fault.target())
        : HealthyQuorum.harms(fault, link);
  }

  private boolean hasServers(HealthyQuorum quorum, Host client) {
    return fabric.service().delivery() != Service.Delivery.PACKETS
        || fabric.hosts().stream()
                .filter(host ->
                    fabric.serves(host)
                        && quorum.canAnswer(host, client)
                        && quorum.isInQuorum(host.attachedTo()))
                .count()
            >= fabric.hostsNeeded();
  }

  private boolean reachesAnyLeader(HealthyQuorum quorum, Host client) {
    return fabric.group().acceptors().stream()
        .allMatch(member -> !quorum.isInQuorum(member) || quorum.isInReach(client, member));
  }

  /** True if the fault stops its target, and does not just slow the target down. */
  private static boolean isTotal(Fault fault) {
    return FaultEffect.BLOCKS.isOf(fault) || FaultEffect.STOPS_REPLICA.isOf(fault);
  }

  private static List<TimedFault> those(List<TimedFault> faults, Predicate<Fault> test) {
    return faults.stream().filter(each -> test.test(each.fault())).toList();
  }

  private static String listed(List<TimedFault> faults) {
    return faults.stream()
        .map(each -> each.fault().describe())
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
