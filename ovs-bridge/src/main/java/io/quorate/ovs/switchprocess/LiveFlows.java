package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Switch;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.plan.SteeringEdges;
import io.quorate.fabric.switchcontrol.FlowReconciler;
import io.quorate.fabric.switchcontrol.FlowUpdate;
import io.quorate.openflow.Change;
import io.quorate.openflow.Detours;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.SwitchFlow;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.Deployment;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Drives a {@link FlowReconciler} over OpenFlow, on a thread of its own. The differences of each
 * update go out in one bundle. Thread-safe.
 */
final class LiveFlows implements AutoCloseable {

  private static final long PORTS_POLL_MS = 500;

  /** After a restart, a switch that has not answered within this time counts as down. */
  private static final long RESTART_GRACE_NS = 1_000_000_000;

  /** In a new fabric no switch is down, but on a busy machine they answer late. */
  private static final long FIRST_GRACE_NS = 15_000_000_000L;

  private final Deployment live;
  private final Switch of;

  /** True if a leader may claim this switch. */
  private final boolean isClaimed;

  private final FlowBook book;
  private final DesiredTables own;
  private final LinkStates links;
  private final FlowCache cache;
  private final Consumer<String> logger;

  /** Guarded by itself. Nothing waits for a switch under this lock. */
  private final FlowReconciler reconciler;

  private final Redirects redirects;

  private final CountDownLatch ready = new CountDownLatch(1);
  private final long graceEndNs;
  private final ScheduledExecutorService thread;

  /** True while a poll is queued. The first is queued by the constructor. */
  private final AtomicBoolean pollQueued = new AtomicBoolean(true);

  /** The leaders that the installed flows point to; empty before the first installation. */
  private volatile List<Integer> pointed = List.of();

  private final AtomicLong repairs = new AtomicLong();
  private @Nullable Future<?> timer;
  private String trouble = "";

  /** {@code linkChanged} receives a neighbour's name and the state of the link to it. */
  LiveFlows(
      Deployment live,
      HostOptions hosts,
      Switch of,
      Detours detours,
      FlowCache cache,
      BiConsumer<String, Boolean> linkChanged,
      Consumer<String> logger) {
    this.of = of;
    this.live = live;
    this.isClaimed =
        live.fabric().perService().stream()
            .anyMatch(each ->
                each.group().node(of.name()) > 0 || SteeringEdges.of(each).contains(of.name()));
    this.logger = logger;
    boolean isRestart = Files.exists(new SwitchFiles(live, of.name()).ready());
    this.graceEndNs = System.nanoTime() + (isRestart ? RESTART_GRACE_NS : FIRST_GRACE_NS);
    this.book = new FlowBook(live.fabric()).withoutOtherApps();
    this.reconciler =
        new FlowReconciler(book, of.name(), ParticipantsFile.read(live, book.initial()));
    this.thread =
        Executors.newSingleThreadScheduledExecutor(
            task -> Thread.ofPlatform().daemon().name("flows " + of.name()).unstarted(task));
    this.own = new DesiredTables(live, hosts, of, book, detours);
    this.cache = cache;
    this.links =
        new LinkStates(live, of.name(), live::blockedLinks, this::switchReported, linkChanged);
    this.redirects =
        new Redirects(
            live,
            hosts,
            book,
            links,
            (name, change) -> CacheLease.changeAsPeer(live, name, change));
    cache.follow(connection(), this::switchReported);
    var _ = thread.scheduleWithFixedDelay(this::poll, 0, PORTS_POLL_MS, TimeUnit.MILLISECONDS);
  }

  boolean awaitReady(long timeoutMs) throws InterruptedException {
    return ready.await(timeoutMs, TimeUnit.MILLISECONDS);
  }

  /** The switch's replica for a service trusts this node in this round. */
  void leaderChanged(int serviceIndex, int leader, int round) {
    synchronized (reconciler) {
      reconciler.leaderChanged(serviceIndex, leader, round);
    }
    thread.execute(this::reconcile);
  }

  /** Rereads the {@link ParticipantsFile}, and what other machines have said of their links. */
  void reloadParticipants() {
    List<Participants> participants = ParticipantsFile.read(live, book.initial());
    synchronized (reconciler) {
      reconciler.participantsChanged(participants);
    }
    thread.execute(live.part().isWhole() ? this::reconcile : this::poll);
  }

  OpenFlowSwitch connection() {
    return links.connection(of.name());
  }

  /** Cuts or restores the OpenFlow connection; installed flows stay, but not their cache. */
  void cut(boolean on) {
    connection().cut(on);
    if (on) {
      cache.withdraw();
    }
  }

  /** How often flows had to be changed. */
  long repairs() {
    return repairs.get();
  }

  /** True if the switch's flows point to each leader that one of its replicas trusts. */
  boolean arePointed() {
    synchronized (reconciler) {
      List<Integer> trusted = reconciler.leaders();
      List<Integer> now = pointed;
      return !now.isEmpty()
          && IntStream.range(0, now.size())
              .allMatch(i -> trusted.get(i) == 0 || trusted.get(i).equals(now.get(i)));
    }
  }

  /** A switch has connected, or has reported a changed port or a deleted flow. */
  private void switchReported() {
    synchronized (reconciler) {
      reconciler.tablesInDoubt();
    }
    if (pollQueued.compareAndSet(false, true)) {
      thread.execute(this::poll);
    }
  }

  /** Link states are unknown until all switches have answered, so flows stay untouched. */
  private boolean isTooEarly() {
    return ready.getCount() > 0 && !links.areAllKnown() && System.nanoTime() - graceEndNs < 0;
  }

  private void poll() {
    pollQueued.set(false);
    try {
      Set<String> down = links.poll();
      synchronized (reconciler) {
        reconciler.linksChanged(down);
      }
    } catch (RuntimeException e) {
      report(String.valueOf(e.getMessage()));
    }
    reconcile();
  }

  private void reconcile() {
    if (isTooEarly()) {
      return;
    }
    for (FlowUpdate update = next(); update != null; update = next()) {
      try {
        switch (update) {
          case FlowUpdate.Check check -> check(check);
          case FlowUpdate.Redirect redirect -> redirects.apply(new PeerRequest.Redirect(redirect));
          case FlowUpdate.Release release -> redirects.apply(new PeerRequest.Release(release));
        }
      } catch (RuntimeException e) {
        report(String.valueOf(e.getMessage()));
      }
    }
    refreshCache();
    if (timer != null) {
      timer.cancel(false);
    }
    synchronized (reconciler) {
      long waitNs = reconciler.dueNs() - System.nanoTime();
      timer = thread.schedule(this::reconcile, waitNs, TimeUnit.NANOSECONDS);
    }
  }

  /** Comes after the redirects, for which clients are waiting. */
  private void refreshCache() {
    try {
      cache.refresh(connection());
    } catch (RuntimeException e) {
      report(String.valueOf(e.getMessage()));
    }
  }

  private @Nullable FlowUpdate next() {
    synchronized (reconciler) {
      return thread.isShutdown() ? null : reconciler.next(System.nanoTime());
    }
  }

  private void check(FlowUpdate.Check check) {
    List<SwitchFlow> held = isClaimed ? connection().readFlows() : List.of();
    FlowUpdate.Synchronise wanted = check.wanted(index -> own.claims(index).among(held));
    List<Change> changes =
        cache.synchronise(
            connection(),
            own.all(wanted),
            own.scope(),
            isClaimed ? () -> held : connection()::readFlows);
    pointed = wanted.leaders();
    if (!changes.isEmpty()) {
      repairs.incrementAndGet();
    }
    if (!trouble.isEmpty()) {
      trouble = "";
      logger.accept("flows are up to date again");
    }
    ready.countDown();
  }

  /** Logs a problem once. */
  private void report(String problem) {
    if (!problem.equals(trouble)) {
      trouble = problem;
      logger.accept("flows: " + problem);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    links.close();
  }
}
