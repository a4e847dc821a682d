package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.plan.Routes;
import io.quorate.ovs.openflow.Change;
import io.quorate.ovs.openflow.Detours;
import io.quorate.ovs.openflow.OpenFlowException;
import io.quorate.ovs.openflow.OpenFlowSwitch;
import io.quorate.ovs.topology.Deployment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Keeps the flows of one live switch in line with leaders, membership and link states, and restores
 * lost flows. Differences go out in one bundle. Safety never depends on it.
 *
 * <p>Runs on its own thread; {@link #trust} and {@link #reloadParticipants} are thread-safe.
 */
final class FlowReconciler implements AutoCloseable {

  /** Polling interval for the switch's tables and ports. */
  private static final long CHECK_MS = 500;

  /** A switch that has not connected within this time counts as down. */
  private static final long CONNECT_GRACE_NS = 1_000_000_000;

  private final Deployment live;
  private final Switch of;
  private final FlowBook book;
  private final DesiredTables own;
  private final LinkStates links;
  private final List<Link> switchLinks;
  private final BiConsumer<String, Boolean> linkChanged;
  private final Consumer<String> logger;

  /** Tables of the other switches that this one has redirected to itself. */
  private final Map<String, DesiredTables> others = new HashMap<>();

  /** Switches that still have to be redirected. */
  private final Set<Switch> toBePointed = new LinkedHashSet<>();

  private final CountDownLatch ready = new CountDownLatch(1);
  private final AtomicBoolean due = new AtomicBoolean();
  private final long begunNs = System.nanoTime();

  /** Port events can arrive before the constructor has finished. */
  private final CountDownLatch constructed = new CountDownLatch(1);

  private final ScheduledExecutorService thread;

  /** The trusted leader of each group; guarded by itself. */
  private final List<Integer> leaders;

  private volatile List<Participants> participants;

  /** The leaders that the installed flows point to; empty before the first installation. */
  private volatile List<Integer> pointed = List.of();

  private Routes routes;
  private Set<String> up = Set.of();
  private final AtomicLong repairs = new AtomicLong();
  private String trouble = "";

  /** {@code linkChanged} receives a neighbour's name and the state of the link to it. */
  FlowReconciler(
      Deployment live,
      Switch of,
      Detours detours,
      BiConsumer<String, Boolean> linkChanged,
      Consumer<String> logger) {
    this.of = of;
    this.live = live;
    this.book = new FlowBook(live.fabric()).withoutOtherApps();
    this.participants = ParticipantsFile.read(live, book.initial());
    this.linkChanged = linkChanged;
    this.logger = logger;
    this.leaders = new ArrayList<>(book.plans().stream().map(plan -> 0).toList());
    this.thread =
        Executors.newSingleThreadScheduledExecutor(
            task -> Thread.ofPlatform().daemon().name("flows " + of.name()).unstarted(task));
    List<String> names = live.fabric().switches().stream().map(Switch::name).toList();
    this.switchLinks =
        live.fabric().links().stream()
            .filter(link -> names.contains(link.a()) && names.contains(link.b()))
            .toList();
    this.routes = new Routes(live.fabric(), link -> true);
    this.own = tables(of, detours);
    this.links = new LinkStates(live, this::soon);
    constructed.countDown();
    var _ = thread.scheduleWithFixedDelay(this::reconcile, 0, CHECK_MS, TimeUnit.MILLISECONDS);
  }

  private DesiredTables tables(Switch each, Detours itsDetours) {
    return new DesiredTables(live, each, book, itsDetours, new Routes(live.fabric(), link -> true));
  }

  boolean awaitReady(long timeoutMs) throws InterruptedException {
    return ready.await(timeoutMs, TimeUnit.MILLISECONDS);
  }

  /** The switch's replica for a service trusts this node now. */
  void trust(int serviceIndex, int leader) {
    synchronized (leaders) {
      leaders.set(serviceIndex, leader);
    }
    thread.execute(
        () -> {
          synchronise();
          if (leads(serviceIndex, leader)) {
            live.fabric().switches().stream()
                .filter(each -> !each.equals(of))
                .forEach(toBePointed::add);
            pointOthers();
          }
        });
  }

  /** Rereads the {@link ParticipantsFile}. */
  void reloadParticipants() {
    participants = ParticipantsFile.read(live, book.initial());
    thread.execute(this::synchronise);
  }

  /**
   * A new leader redirects every switch to itself, once: a switch whose process is dead would keep
   * sending requests to the old leader. A running process then maintains its own switch.
   */
  private void pointOthers() {
    List<Integer> now = trusted();
    if (IntStream.range(0, now.size())
        .noneMatch(serviceIndex -> leads(serviceIndex, now.get(serviceIndex)))) {
      toBePointed.clear();
    }
    for (Switch each : List.copyOf(toBePointed)) {
      OpenFlowSwitch connection = links.connection(each.name());
      if (connection.isConnected()) {
        DesiredTables tables =
            others.computeIfAbsent(each.name(), _ -> tables(each, new Detours()));
        try {
          connection.synchroniseOnce(tables.wanted(now, routes, participants), tables.scope());
          toBePointed.remove(each);
        } catch (OpenFlowException e) {
          // It is tried again at the next look.
        }
      }
    }
  }

  private boolean leads(int serviceIndex, int leader) {
    List<String> members = book.fabric().perService().get(serviceIndex).group().members();
    return leader > 0 && members.indexOf(of.name()) == leader - 1;
  }

  OpenFlowSwitch connection() {
    return links.connection(of.name());
  }

  /** Cuts or restores the OpenFlow connection; installed flows stay. */
  void cut(boolean on) {
    connection().cut(on);
  }

  /** How often flows had to be changed. */
  long repairs() {
    return repairs.get();
  }

  /** True if the switch's flows point to whom its replicas trust now. */
  boolean arePointed() {
    return pointed.equals(trusted());
  }

  private void soon() {
    if (constructed.getCount() == 0 && due.compareAndSet(false, true)) {
      thread.execute(this::reconcile);
    }
  }

  /** Link states are unknown until all switches have connected, so flows stay untouched. */
  private boolean isTooEarly() {
    return ready.getCount() > 0
        && !links.areAllConnected()
        && System.nanoTime() - begunNs < CONNECT_GRACE_NS;
  }

  private void reconcile() {
    due.set(false);
    if (isTooEarly()) {
      return;
    }
    try {
      links.ask(of);
      Set<String> now = new TreeSet<>();
      switchLinks.stream().filter(links::isUp).forEach(link -> now.add(link.name()));
      if (!now.equals(up)) {
        hint(now);
        up = now;
        routes =
            new Routes(
                book.fabric(), link -> !switchLinks.contains(link) || now.contains(link.name()));
      }
      synchronise();
      pointOthers();
    } catch (RuntimeException e) {
      trouble(String.valueOf(e.getMessage()));
    }
  }

  private void hint(Set<String> now) {
    for (Link link : switchLinks) {
      boolean isUp = now.contains(link.name());
      boolean own = link.a().equals(of.name()) || link.b().equals(of.name());
      if (own && isUp != up.contains(link.name())) {
        linkChanged.accept(link.a().equals(of.name()) ? link.b() : link.a(), isUp);
      }
    }
  }

  private void synchronise() {
    if (isTooEarly()) {
      return;
    }
    try {
      List<Integer> now = trusted();
      List<Change> changes =
          connection().synchronise(own.wanted(now, routes, participants), own.scope());
      pointed = now;
      if (!changes.isEmpty()) {
        repairs.incrementAndGet();
      }
      if (!trouble.isEmpty()) {
        trouble = "";
        logger.accept("flows are kept again");
      }
      ready.countDown();
    } catch (OpenFlowException e) {
      trouble(String.valueOf(e.getMessage()));
    }
  }

  private void trouble(String what) {
    if (!what.equals(trouble)) {
      trouble = what;
      logger.accept("flows: " + what);
    }
  }

  private List<Integer> trusted() {
    synchronized (leaders) {
      return List.copyOf(leaders);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    links.close();
  }
}
