package io.quorate.fabric.run;

import io.quorate.fabric.Host;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.network.Network;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.reach.Difference;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.reach.Reachability;
import io.quorate.fabric.sim.ControllerListener.Message;
import io.quorate.fabric.sim.FaultInjection;
import io.quorate.fabric.sim.HostNode;
import io.quorate.fabric.sim.SimulatedSampling;
import io.quorate.fabric.sim.SwitchNode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One run of a plain network. While faults act, hosts probe each other in rounds, and no probe that
 * {@code expect} forbids may be answered. After healing, all of {@code expect} must hold, and every
 * switch must have the entries that the controller wants.
 */
final class NetworkRun {

  private static final long ROUND_NS = 250_000_000;

  private final Scenario scenario;
  private final Progress progress;
  private final Network network;
  private final NetworkRecorder recorder;
  private final FaultInjection faults;
  private final @Nullable SimulatedSampling sampling;
  private final List<ReachProbe> probes;
  private final Reachability expected;
  private long sent;
  private long answered;

  NetworkRun(Scenario scenario, Outputs outputs, Progress progress) {
    this.scenario = scenario;
    this.progress = progress;
    this.probes = ReachProbe.all(scenario.fabric());
    this.expected = Reachability.expected(scenario.fabric());
    this.network = new Network(scenario.fabric(), scenario.seed());
    this.recorder =
        new NetworkRecorder(network.simulator(), network.fabric(), network.channels(), outputs);
    this.faults =
        new FaultInjection(
            network.simulator(), network.fabric().cables(), network.fabric().switches(), recorder);
    Sampling settings = scenario.fabric().sampling();
    this.sampling =
        settings == null
            ? null
            : new SimulatedSampling(
                network.simulator(),
                new SeededRandom(scenario.seed()),
                network.fabric(),
                settings,
                outputs.samples());
  }

  RunResult execute() {
    network.powerOn();
    faults.schedule(scenario.faults());
    long waitNs = ROUND_NS;
    while (isFine() && nowNs() + waitNs < scenario.durationNs()) {
      network.runFor(waitNs);
      waitNs = Math.max(ROUND_NS, startRound());
    }
    network.runFor(scenario.durationNs() - nowNs());
    if (isFine()) {
      faults.healAll();
      network.settle();
      checkRecovery();
    }
    return result();
  }

  /** Returns the time that sending takes. */
  private long startRound() {
    checkAddresses();
    progress.show(
        new Progress.Status(
            nowNs(), scenario.durationNs(), answered, 0, 0, faults.active().size()));
    if (!isFine()) {
      return 0;
    }
    sent += probes.stream().filter(this::isAllowed).count();
    return network.send(probes, this::onAnswer);
  }

  private boolean isAllowed(ReachProbe probe) {
    return expected.results().getOrDefault(probe, true);
  }

  private void onAnswer(ReachProbe probe) {
    if (isAllowed(probe)) {
      answered++;
    } else {
      network.violated("expect", new Difference(probe, true).toString());
    }
  }

  private void checkAddresses() {
    Map<Integer, String> owners = new LinkedHashMap<>();
    for (HostNode host : network.fabric().hosts().values()) {
      String other = host.ipv4() == 0 ? null : owners.put(host.ipv4(), host.name());
      if (other != null) {
        network.violated(
            "unique addresses", other + " and " + host.name() + " have " + host.config());
      }
    }
  }

  private void checkRecovery() {
    Reachability reached = network.measure(probes);
    network.settle();
    if (!isFine()) {
      return;
    }
    reached
        .differencesFrom(expected)
        .forEach(each -> network.violated("expect after healing", each.toString()));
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
        network.violated("tables converge", node.name() + " lacks " + wanted);
      }
    }
    installed.stream()
        .filter(
            flow ->
                Controller.isLearned(flow)
                    ? stale.contains(flow.cookie())
                    : Controller.isAppEntry(flow))
        .forEach(flow -> network.violated("tables converge", node.name() + " still has " + flow));
  }

  private RunResult result() {
    List<Violation> violations =
        network.violations().stream().limit(RunResult.VIOLATIONS_MAX).toList();
    violations.forEach(recorder::violated);
    return new RunResult(
        recorder.digest(),
        violations,
        List.of(),
        figures(),
        new RunResult.Latencies(0, 0, 0, 0, 0),
        FailOvers.NONE,
        new TreeMap<>(),
        new FlowTallies(network.fabric()).counted(),
        network.channels().warnings(),
        faults.moments(),
        sampling == null ? List.of() : sampling.finish());
  }

  private Map<Figure, Long> figures() {
    long dhcpHosts = scenario.fabric().hosts().stream().filter(Host::usesDhcp).count();
    Map<Figure, Long> figures = new TreeMap<>();
    figures.put(Figure.PROBES, sent);
    figures.put(Figure.PROBES_ANSWERED, answered);
    figures.put(Figure.EXPECTATIONS, (long) expected.results().size());
    figures.put(Figure.DHCP_HOSTS, dhcpHosts);
    figures.put(Figure.LEASES, dhcpHosts - network.hostsWithoutAddress().size());
    figures.put(Figure.PACKET_INS, recorder.count(Message.PACKET_IN));
    figures.put(Figure.PACKET_OUTS, recorder.count(Message.PACKET_OUT));
    figures.put(Figure.BUNDLES, recorder.count(Message.BUNDLE));
    figures.put(Figure.RECONNECTS, recorder.count(Message.CONNECT));
    figures.put(Figure.FAULTS, faults.begunCount());
    figures.put(Figure.EVENTS, network.simulator().eventCount());
    figures.put(Figure.END_NS, nowNs());
    return figures;
  }

  private boolean isFine() {
    return network.violations().isEmpty();
  }

  private long nowNs() {
    return network.simulator().nowNs();
  }
}
