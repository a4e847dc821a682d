package io.quorate.sim.network;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.TopologyChange;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.PaxosApps;
import io.quorate.fabric.plan.Routes;
import io.quorate.fabric.reach.AddressSpaces;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.reach.Reachability;
import io.quorate.sim.Cable;
import io.quorate.sim.HostNode;
import io.quorate.sim.Lane;
import io.quorate.sim.SimulatedController;
import io.quorate.sim.SimulatedFabric;
import io.quorate.sim.Simulator;
import io.quorate.sim.SwitchNode;
import io.quorate.sim.Tap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The ordinary hosts of a simulated fabric, and its apps. The first violation stops its clock: a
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

  private final Simulator simulator;
  private final Consumer<Breach> onViolation;
  private final SeededRandom random;
  private final Controller controller;
  private final SimulatedController channels;
  private final SimulatedFabric fabric;
  private final Map<String, SimulatedProber> probers = new LinkedHashMap<>();
  private final List<Violation> violations = new ArrayList<>();
  private final List<Breach> breaches = new ArrayList<>();
  private Consumer<Supplier<String>> progress = _ -> {};
  private final Map<String, HostNode> hosts = new LinkedHashMap<>();
  private @Nullable Tap frameChecks;
  private boolean reloaded;

  /**
   * Builds the network with the apps that its pipeline names.
   *
   * @throws io.quorate.base.file.BadFile if the pipeline, its configuration or a flow is wrong
   */
  public Network(Fabric description, long seed) {
    this(description, seed, new Controller(description, Store.inMemory(), 0));
  }

  /**
   * Builds the network around a controller whose clock starts at 0. A fabric with Paxos gets the
   * entries of Paxos, but no replicas.
   */
  public Network(Fabric description, long seed, Controller controller) {
    this(new Simulator(), new SeededRandom(seed), description, controller, null, _ -> {});
  }

  /**
   * The network within a larger simulation.
   *
   * @param build makes the switches, hosts and links; null for switches that only forward
   */
  public Network(
      Simulator simulator,
      SeededRandom random,
      Fabric description,
      Controller controller,
      @Nullable Function<? super SimulatedController, SimulatedFabric> build,
      Consumer<Breach> onViolation) {
    this.simulator = simulator;
    this.onViolation = onViolation;
    this.random = random;
    this.controller = controller;
    this.channels =
        new SimulatedController(
            simulator,
            random,
            description.controllerLatency(),
            controller,
            what -> violated(Invariant.NO_APP_FAILS.broken(what)));
    this.fabric =
        build == null
            ? new SimulatedFabric(simulator, random, description, channels)
            : build.apply(channels);
    if (build == null && description.hasPaxos()) {
      addPaxosEntries(description);
    }
    description.networkHosts().forEach(each -> hosts.put(each.name(), host(each.name())));
    LoopDetector loops =
        new LoopDetector(simulator, what -> violated(Invariant.NO_FORWARDING_LOOP.broken(what)));
    fabric.forEveryCable(cable -> {
      if (cable.forth().from() instanceof SwitchNode && cable.forth().to() instanceof SwitchNode) {
        cable.forth().addWatcher(loops);
        cable.back().addWatcher(loops);
      }
    });
  }

  private void addPaxosEntries(Fabric description) {
    FlowBook book = new FlowBook(description).withoutOtherApps();
    Routes routes = new Routes(description, _ -> true);
    List<Integer> noLeaders = Collections.nCopies(description.services().size(), 0);
    for (SwitchNode node : fabric.switches().values()) {
      FlowBook.Entries entries = book.all(node.description(), noLeaders, routes);
      new Update(node.name(), entries, FlowBook.Entries.NONE, List.of())
          .applyTo(node.pipeline(), 0);
    }
  }

  /**
   * From now on, checks every frame that reaches a host for isolation and needless flooding.
   *
   * @param calm false while floods may be due to a fault
   * @param warn is told instead where the user's own flows or apps may mirror or flood on purpose
   */
  public void checkFrames(BooleanSupplier calm, Consumer<String> warn) {
    Fabric description = fabric.description();
    boolean shipped =
        description.flows().isEmpty()
            && PaxosApps.addTo(SwitchApps.shipped()).hasAll(description.apps());
    Reachability expected = Reachability.expected(description);
    IsolationCheck.Leak leak =
        (from, to, what) -> {
          if (shipped || !expected.results().getOrDefault(new ReachProbe(from, to, null), true)) {
            violated(Invariant.ISOLATION.broken(what).at(from, to));
          } else {
            warn.accept("isolation: " + from + " reaches " + to);
          }
        };
    Consumer<String> flood =
        what -> {
          if (shipped) {
            violated(Invariant.NO_NEEDLESS_FLOODING.broken(what));
          } else {
            warn.accept("needless flooding: " + what);
          }
        };
    boolean first = frameChecks == null;
    frameChecks =
        Tap.both(
            new IsolationCheck(controller, hosts.values(), leak),
            new FloodCheck(
                simulator, hosts.values(), () -> calm.getAsBoolean() && channels.isIdle(), flood));
    reloaded = false;
    if (first) {
      fabric.forEveryCable(this::watchArrivals);
    }
  }

  private void watchArrivals(Cable cable) {
    for (Lane lane : List.of(cable.forth(), cable.back())) {
      if (lane.to() instanceof HostNode host && host.host().role() != Host.Role.SERVICE) {
        lane.addWatcher(new ArrivalTap(() -> reloaded ? null : frameChecks));
      }
    }
  }

  /** While it settles or measures, the network offers a line that says how far it is. */
  void showProgress(Consumer<Supplier<String>> listener) {
    progress = listener;
  }

  /** Fills the tables and starts the hosts. No time passes. */
  public void powerOn() {
    fabric.powerOn();
    start(List.copyOf(hosts.values()));
  }

  private void start(List<HostNode> starting) {
    long startNs = simulator.nowNs();
    for (HostNode host : starting) {
      if (host.host().usesDhcp()) {
        DhcpClient client = new DhcpClient(simulator, random, host);
        host.addHandler(client);
        simulator.at(startNs, client::start);
      }
      startNs += HOST_SPACING_NS;
      SimulatedProber prober = new SimulatedProber(host);
      probers.put(host.name(), prober);
      host.addHandler(prober);
      host.addHandler(new Responder(host));
    }
  }

  /**
   * Changes the running network, and starts its new hosts. Frames go unchecked until the next
   * {@link #checkFrames}, since switches follow the old description for a while.
   *
   * @throws io.quorate.base.file.BadFile if the controller refuses it; nothing changes then
   */
  public void reload(TopologyChange change) {
    fabric.reload(change);
    reloaded = true;
    for (Host each : change.removed().hosts()) {
      hosts.remove(each.name());
      probers.remove(each.name());
    }
    List<HostNode> added = change.added().hosts().stream().map(each -> host(each.name())).toList();
    added.forEach(each -> hosts.put(each.name(), each));
    start(added);
  }

  /** Runs until all hosts have addresses and the controller is idle, for at most ten seconds. */
  public void settle() {
    runUntil(
        () -> {
          int hosts = fabric.hosts().size();
          int waiting = hostsWithoutAddress().size();
          progress.accept(() -> "%s of %s hosts have an address".formatted(hosts - waiting, hosts));
          return channels.isIdle() && waiting == 0;
        },
        SETTLE_NS_MAX);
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
    AddressSpaces spaces = new AddressSpaces(controller.view());
    long delayNs = 0;
    for (ReachProbe probe : probes) {
      simulator.at(simulator.nowNs() + delayNs, () -> send(probe, spaces, onAnswer));
      delayNs += PROBE_SPACING_NS;
    }
    return delayNs;
  }

  private void send(ReachProbe probe, AddressSpaces spaces, Consumer<ReachProbe> onAnswer) {
    // A reload may have removed either host since the probe was scheduled.
    SimulatedProber prober = probers.get(probe.from());
    HostNode to = hosts.get(probe.to());
    int address = probe.toAddress().orElse(to == null ? 0 : to.ipv4());
    if (prober != null && address != 0 && !spaces.misdirects(probe, address)) {
      prober.send(probe, address, () -> onAnswer.accept(probe));
    }
  }

  /** Sends each probe until it is answered, up to five times, a second apart. */
  public Reachability measure(List<ReachProbe> probes) {
    Set<ReachProbe> unanswered = new LinkedHashSet<>(probes);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      long sendingNs = send(List.copyOf(unanswered), unanswered::remove);
      String of =
          " of %s probes answered, try %s of %s".formatted(probes.size(), attempt + 1, ATTEMPTS);
      runUntil(
          () -> {
            progress.accept(() -> (probes.size() - unanswered.size()) + of);
            return unanswered.isEmpty();
          },
          sendingNs + PROBE_TIMEOUT_NS);
    }
    SequencedMap<ReachProbe, Boolean> results = new LinkedHashMap<>();
    probes.forEach(probe -> results.put(probe, !unanswered.contains(probe)));
    return new Reachability(results);
  }

  public List<String> hostsWithoutAddress() {
    return hosts.values().stream().filter(host -> host.ipv4() == 0).map(HostNode::name).toList();
  }

  public void violated(Breach breach) {
    violations.add(new Violation(breach.invariant().name(), simulator.nowNs(), breach.what()));
    breaches.add(breach);
    onViolation.accept(breach);
    simulator.stop();
  }

  public List<Violation> violations() {
    return List.copyOf(violations);
  }

  /** What each of the {@link #violations} is about, in the same order. */
  public List<Breach> breaches() {
    return List.copyOf(breaches);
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
