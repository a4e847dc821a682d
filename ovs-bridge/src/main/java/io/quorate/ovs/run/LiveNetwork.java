package io.quorate.ovs.run;

import io.quorate.check.history.History;
import io.quorate.fabric.Host;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.GroupRoles;
import io.quorate.fabric.fault.RoleResolver;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.reach.Reachability;
import io.quorate.fabric.report.LostFrames;
import io.quorate.fabric.tally.SwitchTally;
import io.quorate.fabric.trace.TimelineFile;
import io.quorate.ovs.host.DhcpClients;
import io.quorate.ovs.host.KernelProber;
import io.quorate.ovs.host.Listeners;
import io.quorate.ovs.launch.ControllerProcess;
import io.quorate.ovs.sampling.LiveSampling;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The ordinary hosts of a live fabric: starts their network, and checks its {@code expect}. */
public final class LiveNetwork {
  private static final Duration LEASE_TIMEOUT = Duration.ofSeconds(10);
  private static final int PROBE_TIMEOUT_MS = 500;
  private static final int PROBE_PAUSE_MS = 100;

  /** Rounds of the final check. The time-out doubles each round, to eight seconds. */
  private static final int ROUNDS_MAX = 5;

  private static final int ROUNDS_MIN = 2;
  private final LiveFabric live;
  private final ControllerProcess controller;
  private final Consumer<String> logger;

  public LiveNetwork(LiveFabric live, Consumer<String> logger) {
    this.live = live;
    this.logger = logger;
    this.controller = new ControllerProcess(live);
  }

  /** Starts the controller and the DHCP clients, and waits for entries and leases. */
  public void start() {
    controller.start();
    controller.awaitSynced();
    DhcpClients.start(live);
    if (!Wait.atMost(LEASE_TIMEOUT, "DHCP leases", () -> hostsWithoutLease().isEmpty())) {
      logger.accept("warning: no DHCP lease yet for " + String.join(", ", hostsWithoutLease()));
    }
  }

  public List<String> hostsWithoutLease() {
    return live.fabric().hosts().stream()
        .filter(each -> DhcpClients.address(live, each).isEmpty())
        .map(Host::name)
        .toList();
  }

  /** One line for each host, with its address and namespace. */
  public List<String> describeHosts() {
    return live.fabric().networkHosts().stream()
        .map(each ->
            "%s: %s, namespace %s"
                .formatted(
                    each.name(),
                    DhcpClients.address(live, each).orElse("no lease"),
                    live.names().hostNamespace(each.name())))
        .toList();
  }

  /**
   * Sends probes while the faults act, heals, and probes again. A forbidden probe must never be
   * answered; a required one must be answered after healing.
   *
   * @param directory receives the description, the flow counters and the samples
   */
  public LiveNetworkResult run(FaultSchedule faults, long durationNs, Path directory) {
    var _ = PlayableFaults.LIVE.require(faults);
    LinkFaultInjector.check(live.links(), faults, NetworkFaultInjector::needsEmulatedLinks);
    controller.start();
    controller.awaitSynced();
    try (LiveSampling sampling = LiveSampling.open(live, directory, logger);
        NetworkFaultInjector injector = new NetworkFaultInjector(live, controller)) {
      RunCounters counters = new RunCounters(live, Map.of(), LostFrames::new, logger);
      if (sampling != null) {
        sampling.start();
      }
      FaultPlayer player =
          new FaultPlayer(
              new RoleResolver(live.fabric(), 0, _ -> GroupRoles.NONE), injector::inject, logger);
      player.discount(injector::missed);
      long originNs = System.nanoTime();
      Probed probed =
          probeAround(begin -> {
            begin.run();
            player.play(faults, originNs, durationNs, _ -> false);
          });
      List<History> marks = List.of(MergedHistory.of(List.of(), player.marks(), originNs));
      new LiveTimeline(directory.resolve(TimelineFile.NAME), live.fabric(), null, marks, originNs)
          .close();
      List<SwitchTally> counted = counters.writeFlows(directory);
      Files.copy(
          RunFile.DESCRIPTION.in(live.runDirectory()), directory.resolve(LiveRunDirectory.FABRIC));
      return new LiveNetworkResult(
          live.fabric(),
          durationNs,
          player.injected(),
          faults.faults().size(),
          probed.reachability(),
          probed.violations(),
          controller.takeProblems(),
          sampling == null ? Map.of() : sampling.finish(counted),
          counters.lost());
    } catch (IOException e) {
      throw new TopologyException("cannot write into " + directory + ": " + e.getMessage(), e);
    }
  }

  /**
   * What the probes found.
   *
   * @param reachability after healing
   * @param violations of {@code expect}, one line each
   */
  record Probed(Reachability reachability, List<String> violations) {}

  /**
   * Probes during some work, which must heal its faults, and again afterwards.
   *
   * @param work is given what begins the probes, to call when its counters and samplers are ready
   */
  Probed probeAround(Consumer<Runnable> work) throws IOException {
    Reachability expected = Reachability.expected(live.fabric());
    try (Listeners _ = new Listeners(live)) {
      Set<ReachProbe> earlier = probeDuring(work);
      controller.awaitSynced();
      Reachability found = probeUntil(expected);
      List<String> violations = new ArrayList<>();
      found.differencesFrom(expected).forEach(each -> violations.add(each.toString()));
      expected.results().keySet().stream()
          .filter(each -> earlier.contains(each) && !expected.reached(each) && !found.reached(each))
          .forEach(each ->
              violations.add(each.from() + " reached " + each.destination() + " during the run"));
      return new Probed(found, violations);
    }
  }

  /** Returns the probes that were answered at least once. */
  private Set<ReachProbe> probeDuring(Consumer<Runnable> work) {
    List<ReachProbe> probes = ReachProbe.all(live.fabric());
    Set<ReachProbe> answered = new HashSet<>();
    AtomicBoolean done = new AtomicBoolean();
    Runnable probing =
        () -> {
          do {
            answered.addAll(KernelProber.answered(live, probes, PROBE_TIMEOUT_MS));
            Wait.sleep(PROBE_PAUSE_MS);
          } while (!done.get());
        };
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      CompletableFuture<Boolean> begun = new CompletableFuture<>();
      CompletableFuture<Void> probed = begun.thenRunAsync(probing, thread);
      try {
        work.accept(() -> begun.complete(true));
      } finally {
        done.set(true);
      }
      probed.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
    return answered;
  }

  /** Repeats all unanswered probes, so that forbidden ones are also tried on a working network. */
  private Reachability probeUntil(Reachability expected) {
    SequencedMap<ReachProbe, Boolean> results = new LinkedHashMap<>();
    List<ReachProbe> open = new ArrayList<>(ReachProbe.all(live.fabric()));
    open.forEach(each -> results.put(each, false));
    for (int round = 0; round < ROUNDS_MAX; round++) {
      if (round >= ROUNDS_MIN && open.stream().noneMatch(expected::reached)) {
        break;
      }
      // An ICMP error fails a probe at once, so time-outs alone would leave no time to recover.
      Wait.sleep(round < ROUNDS_MIN ? 0 : (long) round * PROBE_TIMEOUT_MS);
      Set<ReachProbe> answered = KernelProber.answered(live, open, PROBE_TIMEOUT_MS << round);
      answered.forEach(each -> results.put(each, true));
      open.removeAll(answered);
    }
    return new Reachability(results);
  }
}
