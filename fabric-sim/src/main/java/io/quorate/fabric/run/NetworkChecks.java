package io.quorate.fabric.run;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.TopologyChange;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.reach.AddressSpaces;
import io.quorate.fabric.reach.Difference;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.reach.Reachability;
import io.quorate.sim.FaultInjection;
import io.quorate.sim.HostNode;
import io.quorate.sim.SwitchNode;
import io.quorate.sim.network.Network;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the ordinary hosts' network during a run. While faults act, hosts probe each other in
 * rounds, and no probe that {@code expect} forbids may be answered. After healing, all of {@code
 * expect} must hold, and every switch must have the entries that the controller wants.
 */
final class NetworkChecks {
  static final long ROUND_NS = 250_000_000;

  private static final int WARNINGS_MAX = 10;

  private final Network network;
  private final FaultInjection faults;
  private List<ReachProbe> probes;
  private Reachability expected;

  /** What earlier descriptions allowed, until the switches have taken a reload; else null. */
  private @Nullable Set<ReachProbe> allowedBefore;

  private final Set<String> warnings = new LinkedHashSet<>();
  private long sent;
  private long answered;
  private final long roundNs;
  private long roundDueNs;
  private long faultsSeen;

  /** {@code roundNs} is the time between rounds of probes, unless sending them takes longer. */
  NetworkChecks(Network network, FaultInjection faults, long roundNs) {
    this.roundNs = roundNs;
    this.roundDueNs = roundNs;
    this.network = network;
    this.faults = faults;
    this.probes = ReachProbe.all(network.fabric().description());
    this.expected = Reachability.expected(network.fabric().description());
    network.checkFrames(this::isCalm, this::warn);
  }

  /** Changes the network, and what is expected of it. */
  void reload(TopologyChange change) {
    Set<ReachProbe> allowed = allowedBefore == null ? new LinkedHashSet<>() : allowedBefore;
    probes.stream().filter(this::isAllowed).forEach(allowed::add);
    try {
      network.reload(change);
    } catch (BadFile refused) {
      network.violated(Invariant.NO_APP_FAILS.broken(String.valueOf(refused.getMessage())));
      return;
    }
    allowedBefore = allowed;
    probes = ReachProbe.all(change.after());
    expected = Reachability.expected(change.after());
  }

  private void noteConvergence() {
    if (allowedBefore != null && network.channels().isIdle() && isCalm()) {
      allowedBefore = null;
      network.checkFrames(this::isCalm, this::warn);
    }
  }

  /** True if no fault acts, and none has begun since the last call. */
  private boolean isCalm() {
    long before = faultsSeen;
    faultsSeen = faults.begunCount();
    return before == faultsSeen && faults.active().isEmpty();
  }

  private void warn(String line) {
    if (warnings.size() < WARNINGS_MAX) {
      warnings.add(line);
    }
  }

  long roundDueNs() {
    return roundDueNs;
  }

  long answered() {
    return answered;
  }

  /** Sends all probes once. */
  void startRound() {
    noteConvergence();
    checkAddresses();
    if (isFine()) {
      sent += probes.stream().filter(this::isAllowed).count();
      roundDueNs =
          network.simulator().nowNs() + Math.max(roundNs, network.send(probes, this::onAnswer));
    }
  }

  private boolean isAllowed(ReachProbe probe) {
    return expected.results().getOrDefault(probe, true);
  }

  private void onAnswer(ReachProbe probe) {
    if (isAllowed(probe)) {
      answered++;
    } else if (allowedBefore == null || !allowedBefore.contains(probe)) {
      network.violated(
          Invariant.EXPECT
              .broken(new Difference(probe, true).toString())
              .at(probe.from(), probe.to()));
    }
  }

  private void checkAddresses() {
    AddressSpaces spaces = new AddressSpaces(network.controller().view());
    Map<String, String> owners = new LinkedHashMap<>();
    for (HostNode host : network.fabric().hosts().values()) {
      String address = host.ipv4() + " in " + spaces.of(host.name());
      String other = host.ipv4() == 0 ? null : owners.put(address, host.name());
      if (other != null) {
        network.violated(
            Invariant.UNIQUE_ADDRESSES
                .broken(other + " and " + host.name() + " have " + host.config())
                .at(other, host.name()));
      }
    }
  }

  /** Call after healing. */
  void checkRecovery() {
    network.settle();
    noteConvergence();
    Reachability reached = network.measure(probes);
    network.settle();
    if (!isFine()) {
      return;
    }
    reached
        .differencesFrom(expected)
        .forEach(each ->
            network.violated(
                Invariant.EXPECT_AFTER_HEALING
                    .broken(each.toString())
                    .at(each.probe().from(), each.probe().to())));
    checkAddresses();
    if (network.channels().isIdle()) {
      network.fabric().switches().values().forEach(this::checkEntries);
    }
  }

  private void checkEntries(SwitchNode node) {
    FlowBook.Entries entries = FlowBook.Entries.of(node.pipeline());
    List<Long> stale = network.controller().sync(node.name(), entries).staleCookies();
    Set<Flow> installed = new LinkedHashSet<>(entries.flows());
    for (Flow wanted : network.controller().desired(node.name()).flows()) {
      if (!installed.remove(wanted) && wanted.idleTimeoutS() + wanted.hardTimeoutS() == 0) {
        network.violated(
            Invariant.TABLES_CONVERGE.broken(node.name() + " lacks " + wanted).at(node.name()));
      }
    }
    installed.stream()
        .filter(flow ->
            Controller.isLearned(flow)
                ? stale.contains(flow.cookie())
                : Controller.isAppEntry(flow))
        .forEach(flow ->
            network.violated(
                Invariant.TABLES_CONVERGE
                    .broken(node.name() + " still has " + flow)
                    .at(node.name())));
  }

  /** Those of the apps, and those about frames. */
  List<String> warnings() {
    return Stream.concat(network.channels().warnings().stream(), warnings.stream()).toList();
  }

  void addFigures(Map<Figure, Long> figures) {
    long dhcpHosts = network.fabric().description().hosts().stream().filter(Host::usesDhcp).count();
    figures.put(Figure.PROBES, sent);
    figures.put(Figure.PROBES_ANSWERED, answered);
    figures.put(Figure.EXPECTATIONS, (long) expected.results().size());
    figures.put(Figure.DHCP_HOSTS, dhcpHosts);
    figures.put(Figure.LEASES, dhcpHosts - network.hostsWithoutAddress().size());
  }

  private boolean isFine() {
    return network.violations().isEmpty();
  }
}
