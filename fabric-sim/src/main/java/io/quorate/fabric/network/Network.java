package io.quorate.fabric.network;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.reach.Reachability;
import io.quorate.fabric.sim.Cable;
import io.quorate.fabric.sim.HostNode;
import io.quorate.fabric.sim.Lane;
import io.quorate.fabric.sim.SimulatedController;
import io.quorate.fabric.sim.SimulatedFabric;
import io.quorate.fabric.sim.Simulator;
import io.quorate.fabric.sim.SwitchNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A plain network in a simulator of its own. The first violation stops its clock for good: a
 * forwarding loop, an app that fails, or one that the caller reports.
 */
public final class Network {

  /** How often {@link #measure} sends a probe before it counts as not reached. */
  private static final int ATTEMPTS = 5;

  private static final long PROBE_TIMEOUT_NS = 1_000_000_000;
  private static final long PROBE_SPACING_NS = 100_000;
  private static final long SETTLE_NS_MAX = 10_000_000_000L;
  private static final long SLICE_NS = 20_000_000;

  /** Hosts start one after the other, so that they get their leases in file order. */
  private static final long HOST_SPACING_NS = 1_000_000;

  private final Simulator simulator = new Simulator();
  private final SeededRandom random;
  private final Controller controller;
  private final SimulatedController channels;
  private final SimulatedFabric fabric;
  private final Map<String, SimulatedProber> probers = new LinkedHashMap<>();
  private final List<Violation> violations = new ArrayList<>();

  /**
   * Builds the network with the apps that its pipeline names.
   *
   * @throws io.quorate.fabric.file.BadFile if the pipeline, its configuration or a flow is wrong
   */
  public Network(Fabric description, long seed) {
    this(description, seed, new Controller(description, Store.inMemory(), 0));
  }

  /** Builds the network around a controller whose clock starts at 0. */
  public Network(Fabric description, long seed, Controller controller) {
    this.random = new SeededRandom(seed);
    this.controller = controller;
    this.channels =
        new SimulatedController(
            simulator,
            random,
            description.controllerLatency(),
            controller,
            what -> violated("no app fails", what));
    this.fabric = new SimulatedFabric(simulator, random, description, channels);
    for (Cable cable : fabric.cables()) {
      if (cable.forth().from() instanceof SwitchNode && cable.forth().to() instanceof SwitchNode) {
        for (Lane lane : List.of(cable.forth(), cable.back())) {
          lane.addWatcher(
              new LoopDetector(simulator, what -> violated("no forwarding loop", what)));
        }
      }
    }
  }

  /** Fills the tables and starts the hosts. No time passes. */
  public void powerOn() {
    fabric.powerOn();
    for (HostNode host : fabric.hosts().values()) {
      if (host.host().usesDhcp()) {
        DhcpClient client = new DhcpClient(simulator, random, host);
        host.addHandler(client);
        simulator.at(probers.size() * HOST_SPACING_NS, client::start);
      }
      SimulatedProber prober = new SimulatedProber(host);
      probers.put(host.name(), prober);
      host.addHandler(prober);
      host.addHandler(new Responder(host));
    }
  }

  /** Runs until all hosts have addresses and the controller is idle, for at most ten seconds. */
  public void settle() {
    runUntil(() -> channels.isIdle() && hostsWithoutAddress().isEmpty(), SETTLE_NS_MAX);
  }

  public void runFor(long timeNs) {
    if (violations.isEmpty()) {
      simulator.runUntil(simulator.nowNs() + timeNs);
    }
  }

  void runUntil(BooleanSupplier done, long limitNs) {
    long endNs = simulator.nowNs() + limitNs;
    while (violations.isEmpty() && simulator.nowNs() < endNs && !done.getAsBoolean()) {
      runFor(SLICE_NS);
    }
  }

  /**
   * Schedules each probe once.
   *
   * @return the time until the last one is sent
   */
  public long send(List<ReachProbe> probes, Consumer<ReachProbe> onAnswer) {
    long delayNs = 0;
    for (ReachProbe probe : probes) {
      simulator.at(simulator.nowNs() + delayNs, () -> send(probe, onAnswer));
      delayNs += PROBE_SPACING_NS;
    }
    return delayNs;
  }

  private void send(ReachProbe probe, Consumer<ReachProbe> onAnswer) {
    int address = probe.toAddress().orElseGet(() -> host(probe.to()).ipv4());
    if (address != 0) {
      Objects.requireNonNull(probers.get(probe.from()))
          .send(probe, address, () -> onAnswer.accept(probe));
    }
  }

  /** Sends each probe until it is answered, up to five times, a second apart. */
  public Reachability measure(List<ReachProbe> probes) {
    Set<ReachProbe> unanswered = new LinkedHashSet<>(probes);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      long sendingNs = send(List.copyOf(unanswered), unanswered::remove);
      runUntil(unanswered::isEmpty, sendingNs + PROBE_TIMEOUT_NS);
    }
    SequencedMap<ReachProbe, Boolean> results = new LinkedHashMap<>();
    probes.forEach(probe -> results.put(probe, !unanswered.contains(probe)));
    return new Reachability(results);
  }

  public List<String> hostsWithoutAddress() {
    return fabric.hosts().values().stream()
        .filter(host -> host.ipv4() == 0)
        .map(HostNode::name)
        .toList();
  }

  public void violated(String invariant, String what) {
    violations.add(new Violation(invariant, simulator.nowNs(), what));
    simulator.stop();
  }

  public List<Violation> violations() {
    return List.copyOf(violations);
  }

  public HostNode host(String name) {
    return Objects.requireNonNull(fabric.hosts().get(name), name);
  }

  public SwitchNode switchNode(String name) {
    return Objects.requireNonNull(fabric.switches().get(name), name);
  }

  public Cable cable(String linkName) {
    return fabric.cables().stream()
        .filter(each -> each.link().name().equals(linkName))
        .findFirst()
        .orElseThrow();
  }

  public Simulator simulator() {
    return simulator;
  }

  public SimulatedFabric fabric() {
    return fabric;
  }

  public Controller controller() {
    return controller;
  }

  public SimulatedController channels() {
    return channels;
  }
}
