package io.quorate.ovs.controller;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.EventLoop;
import io.quorate.fabric.controller.ManagedSwitches;
import io.quorate.fabric.controller.Output;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.controller.UpdateOrder;
import io.quorate.fabric.switchapp.Table;
import io.quorate.openflow.OpenFlowException;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.Scope;
import io.quorate.openflow.SwitchPort;
import io.quorate.openflow.SwitchTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs a fabric's apps against real switches. Thread-safe; the apps are called one at a time. */
public final class OpenFlowController implements AutoCloseable {

  /** The entries of apps on a switch that also runs Paxos. */
  public static final Scope APPS =
      Scope.of(
          cookie -> cookie == Table.COOKIE || Table.isLearned(cookie),
          _ -> false,
          Table::isAppMeter);

  private static final long TICK_MS = 20;
  private static final int PROBLEMS_MAX = 20;

  private static final Duration AUDIT_INTERVAL = Duration.ofSeconds(2);

  /** A new switch is read, gets its tables, and then what the {@link UpdateOrder} withheld. */
  private static final int RECONFIGURATION_ROUNDS = 3;

  /** Used only under the lock. */
  final ManagedSwitches switches;

  /** While a reconfiguration waits, why switches have refused its updates. */
  volatile @Nullable Queue<String> refusals;

  private final Controller apps;
  private final Consumer<String> logger;
  private final Function<String, OpenFlowSwitch> dial;

  /** Replaced, never changed, so that it can be read without the lock. */
  private volatile Map<String, RealSwitch> byName = Map.of();

  private final Set<String> problems = new LinkedHashSet<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  /** Stored leases need the wall clock, but a step of it must not fire or stall timers. */
  private final long epochOffsetNs =
      TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime();

  private volatile Fabric fabric;
  private volatile LinkPorts plugs;

  /**
   * Loads the apps and starts to manage the switches.
   *
   * @param dial opens the connection to the named switch; this object closes it
   * @throws io.quorate.base.file.BadFile if the pipeline or the store is invalid
   */
  public OpenFlowController(
      Fabric fabric, Store store, Function<String, OpenFlowSwitch> dial, Consumer<String> logger) {
    this.fabric = fabric;
    this.plugs = new LinkPorts(fabric);
    this.dial = dial;
    this.logger = logger;
    this.apps = Controller.withSamplerEntries(fabric, store, nowNs());
    this.switches = new ManagedSwitches(apps, new Loop(), AUDIT_INTERVAL);
    List<RealSwitch> all = manage(fabric);
    awaitConnected(all);
    all.forEach(this::learnPorts);
    all.forEach(this::start);
    var _ = timer.scheduleWithFixedDelay(this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
  }

  /** Dials the switches that are new, and closes those that have gone; returns the new ones. */
  private List<RealSwitch> manage(Fabric wanted) {
    Map<String, RealSwitch> gone = new LinkedHashMap<>(byName);
    Map<String, RealSwitch> next = new LinkedHashMap<>();
    List<RealSwitch> added = new ArrayList<>();
    for (Switch each : wanted.switches()) {
      RealSwitch real = gone.remove(each.name());
      if (real == null) {
        real = new RealSwitch(each, this, dial.apply(each.name()), wanted.hasPaxos());
        switches.add(each.name(), real);
        added.add(real);
      }
      real.of = each;
      next.put(each.name(), real);
    }
    byName = next;
    plugs = new LinkPorts(wanted);
    gone.keySet().forEach(switches::remove);
    gone.values().forEach(each -> each.channel.close());
    return added;
  }

  private static void awaitConnected(List<RealSwitch> dialled) {
    try {
      dialled.forEach(each -> each.bridge.awaitConnected());
    } catch (OpenFlowException _) {
      // The others have had as long to connect. Each catches up when it does.
    }
  }

  /**
   * Tells the apps the state of the ports before any switch is changed. Otherwise a restarted
   * controller would first install the entries for a network in which every link is up.
   */
  private void learnPorts(RealSwitch real) {
    String name = real.of.name();
    try {
      real.readPorts((port, up) -> report(apps.portStatus(name, port, up, nowNs())));
      switches.expect(name);
    } catch (OpenFlowException e) {
      log(name + ": its ports are assumed to be up until it connects: " + e.getMessage());
    }
  }

  private synchronized void start(RealSwitch real) {
    real.bridge.listen(real);
    if (real.bridge.isConnected()) {
      switches.connected(real.of.name());
    } else {
      switches.disconnected(real.of.name());
    }
  }

  /** Throws {@link BadFile} unless the apps load and OpenFlow 1.3 can encode their entries. */
  public static void check(Fabric fabric) {
    Controller trial = Controller.withSamplerEntries(fabric, Store.inMemory(), 0);
    for (Switch each : fabric.switches()) {
      try {
        SwitchTables.of(trial.desired(each.name())).requireSayable(OpenFlowVersion.V13);
      } catch (OpenFlowException e) {
        throw BadFile.whole(
            "switch " + each.name(),
            String.valueOf(e.getMessage()),
            "see docs/internals/openflow.md");
      }
    }
  }

  /**
   * Switches to a changed configuration, with one bundle for each switch whose entries differ, and
   * a second one if the {@link UpdateOrder} withholds a part. It dials new switches and disconnects
   * from removed ones. Calls must not overlap.
   *
   * @return the number of changes by switch; unreachable switches are absent and catch up later
   * @throws BadFile if the pipeline is invalid or a switch rejects it; the old one is in force
   */
  public Map<String, Integer> reconfigure(Fabric changed) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    List<String> rejections = install(changed, counts);
    if (!rejections.isEmpty()) {
      var _ = install(fabric, counts);
      throw BadFile.whole(
          changed.name(), rejections.getFirst(), "the previous configuration stays in force");
    }
    fabric = changed;
    return counts;
  }

  private List<String> install(Fabric wanted, Map<String, Integer> counts) {
    Queue<String> refused = new ConcurrentLinkedQueue<>();
    Map<String, Long> before = new LinkedHashMap<>();
    List<RealSwitch> added;
    synchronized (this) {
      Output output = apps.reconfigure(wanted, nowNs());
      refusals = refused;
      added = manage(wanted);
      byName.keySet().forEach(name -> before.put(name, switches.changes(name)));
      handle((_, _) -> output);
    }
    awaitConnected(added);
    added.forEach(this::start);
    for (int round = 0; round < RECONFIGURATION_ROUNDS && (round == 0 || !isInStep()); round++) {
      awaitAnswers();
    }
    synchronized (this) {
      refusals = null;
      before.keySet().removeIf(name -> !named(name).bridge.isConnected());
      before.forEach((name, then) -> counts.put(name, (int) (switches.changes(name) - then)));
    }
    return List.copyOf(refused);
  }

  private boolean isInStep() {
    return status().stream().allMatch(each -> each.synced() || !each.connected());
  }

  /** Waits until the switches have answered all calls so far, and the answers were handled. */
  private void awaitAnswers() {
    CompletableFuture.allOf(
            byName.values().stream()
                .map(each -> each.channel.inTurn(() -> {}))
                .toArray(CompletableFuture<?>[]::new))
        .handleAsync((_, _) -> true, timer)
        .join();
  }

  /** Cuts the channel to a switch, or delays each of its messages. */
  public void impair(String switchName, boolean cut, long delayNs) {
    named(switchName).channel.delay(delayNs);
    named(switchName).bridge.cut(cut);
  }

  public synchronized List<SwitchStatus> status() {
    return byName.values().stream().map(this::status).toList();
  }

  private SwitchStatus status(RealSwitch real) {
    String name = real.of.name();
    boolean connected = real.bridge.isConnected();
    boolean synced = connected && switches.isInStep(name);
    return new SwitchStatus(
        name,
        connected,
        synced,
        real.packetIns.get(),
        switches.changes(name),
        synced ? "" : real.error);
  }

  /** The first failures of apps since the last call. */
  public synchronized List<String> takeProblems() {
    List<String> taken = List.copyOf(problems);
    problems.clear();
    return taken;
  }

  /** Runs under the lock, so that every switch gets its updates in the controller's order. */
  synchronized void handle(BiFunction<Controller, Long, Output> event) {
    Output output = event.apply(apps, nowNs());
    switches.send(output);
    report(output);
  }

  /** Handles an event of a switch, unless that has been removed meanwhile. */
  synchronized void runFor(RealSwitch real, Runnable event) {
    if (real.equals(byName.get(real.of.name()))) {
      runLocked(event);
    }
  }

  private synchronized void runLocked(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      log("the controller has failed to handle an event: " + e);
    }
  }

  private void report(Output output) {
    output.warnings().forEach(each -> log("warning: " + each));
    for (String problem : output.problems()) {
      if (!problems.contains(problem)) {
        log(problem);
      }
      if (problems.size() < PROBLEMS_MAX) {
        problems.add(problem);
      }
    }
  }

  private synchronized void tick() {
    if (apps.nextDeadlineNs() <= nowNs()) {
      runLocked(() -> handle(Controller::advance));
    }
  }

  boolean isLive(Switch of, SwitchPort port) {
    return port.isLive(plugs.hasBfd(of.name(), port.number()));
  }

  void log(String line) {
    logger.accept(line);
  }

  private long nowNs() {
    return epochOffsetNs + System.nanoTime();
  }

  private RealSwitch named(String switchName) {
    return Objects.requireNonNull(byName.get(switchName), switchName);
  }

  @Override
  public void close() {
    timer.shutdownNow();
    byName.values().forEach(each -> each.channel.close());
  }

  private final class Loop implements EventLoop {
    @Override
    public void execute(Runnable task) {
      after(Duration.ZERO, task);
    }

    @Override
    public void after(Duration delay, Runnable task) {
      try {
        var _ = timer.schedule(() -> runLocked(task), delay.toNanos(), TimeUnit.NANOSECONDS);
      } catch (RejectedExecutionException _) {
        // The controller is closed.
      }
    }

    @Override
    public long nowNs() {
      return OpenFlowController.this.nowNs();
    }

    @Override
    public void report(String line) {
      log(line);
    }
  }
}
