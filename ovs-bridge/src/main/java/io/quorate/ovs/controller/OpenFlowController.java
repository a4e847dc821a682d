package io.quorate.ovs.controller;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Output;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.controller.UpdateOrder;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.link.LinkPorts;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.Table;
import io.quorate.ovs.openflow.ChangeRefusedException;
import io.quorate.ovs.openflow.InexpressibleException;
import io.quorate.ovs.openflow.OpenFlowException;
import io.quorate.ovs.openflow.OpenFlowSwitch;
import io.quorate.ovs.openflow.OpenFlowVersion;
import io.quorate.ovs.openflow.Scope;
import io.quorate.ovs.openflow.SwitchPort;
import io.quorate.ovs.openflow.SwitchTables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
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

  /**
   * What a switch should hold, and what may be deleted from it.
   *
   * @param sync the step that this stands for, if the switch was not in step before
   */
  record Target(Entries entries, Scope scope, UpdateOrder.@Nullable Step sync) {}

  /** A step on its way; the future gives the number of changes. */
  private record Sent(String switchName, CompletableFuture<Integer> changes) {}

  private final Controller apps;
  private final UpdateOrder order;
  private final Consumer<String> logger;
  private final Function<String, OpenFlowSwitch> dial;

  /** Replaced, never changed, so that it can be read without the lock. */
  private volatile Map<String, ManagedSwitch> switches = Map.of();

  private final Set<String> problems = new LinkedHashSet<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  /** Stored leases need the wall clock, but a step of it must not fire or stall timers. */
  private final long epochOffsetNs =
      TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime();

  private volatile Fabric fabric;
  private volatile LinkPorts plugs;

  /** While a reconfiguration waits, the steps that it has yet to wait for. */
  private @Nullable Queue<Sent> reconfiguring;

  /**
   * Loads the apps and starts to manage the switches.
   *
   * @param dial opens the connection to the named switch; this object closes it
   * @throws io.quorate.fabric.file.BadFile if the pipeline or the store is invalid
   */
  public OpenFlowController(
      Fabric fabric, Store store, Function<String, OpenFlowSwitch> dial, Consumer<String> logger) {
    this.fabric = fabric;
    this.plugs = new LinkPorts(fabric);
    this.dial = dial;
    this.logger = logger;
    this.apps = Controller.withSamplerEntries(fabric, store, nowNs());
    this.order = new UpdateOrder(apps);
    apps.enableCommands();
    manage(fabric);
    learnPorts();
    switches.values().forEach(ManagedSwitch::start);
    var _ = timer.scheduleWithFixedDelay(this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
  }

  /** Dials the switches that are new, and closes those that have gone; returns the new ones. */
  private List<ManagedSwitch> manage(Fabric wanted) {
    Map<String, ManagedSwitch> gone = new LinkedHashMap<>(switches);
    Map<String, ManagedSwitch> next = new LinkedHashMap<>();
    List<ManagedSwitch> added = new ArrayList<>();
    for (Switch each : wanted.switches()) {
      ManagedSwitch managed = gone.remove(each.name());
      if (managed == null) {
        managed = new ManagedSwitch(each, this, dial.apply(each.name()));
        added.add(managed);
      }
      managed.describeAs(each);
      next.put(each.name(), managed);
    }
    switches = next;
    plugs = new LinkPorts(wanted);
    gone.values().forEach(each -> each.channel().close());
    return added;
  }

  /**
   * Tells the apps the state of all ports before any switch is changed. Otherwise a restarted
   * controller would first install the entries for a network in which every link is up. The first
   * audits install the result.
   */
  private void learnPorts() {
    for (ManagedSwitch each : switches.values()) {
      if (!each.awaitConnected()) {
        break; // The others have had as long to connect.
      }
    }
    switches.forEach(
        (name, each) -> {
          try {
            each.readPorts((port, up) -> report(apps.portStatus(name, port, up, nowNs())));
            order.expect(name);
          } catch (OpenFlowException unreachable) {
            log(
                name
                    + ": its ports are assumed to be up until it connects: "
                    + unreachable.getMessage());
          }
        });
  }

  /** Throws {@link BadFile} unless the apps load and OpenFlow 1.3 can encode their entries. */
  public static void check(Fabric fabric) {
    Controller trial = Controller.withSamplerEntries(fabric, Store.inMemory(), 0);
    for (Switch each : fabric.switches()) {
      try {
        SwitchTables.of(trial.desired(each.name())).requireSayable(OpenFlowVersion.V13);
      } catch (OpenFlowException e) {
        throw BadFile.whole(
            "switch " + each.name(), String.valueOf(e.getMessage()), "see docs/openflow.md");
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
    Queue<Sent> sent = new ConcurrentLinkedQueue<>();
    synchronized (this) {
      Output output = apps.reconfigure(wanted, nowNs());
      manage(wanted).forEach(ManagedSwitch::start);
      sent.addAll(dispatch(output));
      reconfiguring = sent;
    }
    switches.keySet().forEach(name -> counts.put(name, 0));
    List<String> rejections = new ArrayList<>();
    for (Sent next = sent.poll(); next != null; next = sent.poll()) {
      try {
        int changes = next.changes().join();
        counts.computeIfPresent(next.switchName(), (_, before) -> before + changes);
      } catch (CompletionException e) {
        counts.remove(next.switchName());
        Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
        if (isRejection(cause)) {
          rejections.add(next.switchName() + ": " + cause.getMessage());
        }
      }
    }
    synchronized (this) {
      reconfiguring = null;
    }
    return rejections;
  }

  static boolean isRejection(Throwable failure) {
    return failure instanceof ChangeRefusedException || failure instanceof InexpressibleException;
  }

  /** Cuts the channel to a switch, or delays each of its messages. */
  public void impair(String switchName, boolean cut, long delayNs) {
    named(switchName).channel().impair(cut, delayNs);
  }

  public List<SwitchStatus> status() {
    return switches.values().stream().map(ManagedSwitch::status).toList();
  }

  synchronized boolean withholdsFrom(String switchName) {
    return !order.withheldKeys(switchName).isEmpty();
  }

  /** The first failures of apps since the last call. */
  public synchronized List<String> takeProblems() {
    List<String> taken = List.copyOf(problems);
    problems.clear();
    return taken;
  }

  synchronized void handle(BiFunction<Controller, Long, Output> event) {
    dispatch(event.apply(apps, nowNs()));
  }

  synchronized Target target(String switchName, Entries installed, boolean synced) {
    UpdateOrder.Step sync =
        synced && !order.needsSync(switchName) ? null : order.sync(switchName, installed);
    Scope scope =
        UpdateTranslator.scope(
            apps.sync(switchName, installed), order.withheldKeys(switchName), fabric.hasPaxos());
    return new Target(order.wanted(switchName), scope, sync);
  }

  synchronized void confirmed(UpdateOrder.Step step) {
    release(order.confirmed(step));
  }

  /** The switch may have missed steps. */
  synchronized void outOfStep(String switchName) {
    release(order.disconnected(switchName));
  }

  private void release(List<UpdateOrder.Step> steps) {
    List<Sent> sent = send(steps);
    if (reconfiguring != null) {
      reconfiguring.addAll(sent);
    }
  }

  /** Runs under the lock, so that every switch gets its updates in the controller's order. */
  private List<Sent> dispatch(Output output) {
    List<Sent> sent = send(order.submit(output.updates()));
    apps.takeCommands().forEach(each -> named(each.switchName()).send(each));
    output.packetOuts().forEach(each -> named(each.switchName()).send(each));
    report(output);
    return sent;
  }

  private List<Sent> send(List<UpdateOrder.Step> steps) {
    List<Sent> sent = new ArrayList<>();
    for (UpdateOrder.Step step : steps) {
      String name = step.update().switchName();
      sent.add(new Sent(name, named(name).install(step)));
    }
    return sent;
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
      handle(Controller::advance);
    }
    switches.values().forEach(ManagedSwitch::auditIfDue);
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

  private ManagedSwitch named(String switchName) {
    return Objects.requireNonNull(switches.get(switchName), switchName);
  }

  @Override
  public void close() {
    timer.shutdownNow();
    switches.values().forEach(each -> each.channel().close());
  }
}
