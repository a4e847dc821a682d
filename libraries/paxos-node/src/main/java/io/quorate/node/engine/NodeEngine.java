package io.quorate.node.engine;

import io.quorate.node.NodeConfig;
import io.quorate.node.RefusedException.Reason;
import io.quorate.node.commands.Request;
import io.quorate.node.log.SharedLog;
import io.quorate.node.membership.Departure;
import io.quorate.node.membership.UnjoinedGroups;
import io.quorate.node.peers.FrameCodec;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.spi.Environment;
import io.quorate.node.spi.EventLoop;
import io.quorate.node.spi.Transport;
import io.quorate.node.status.NodeCounters;
import io.quorate.paxos.message.Envelope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs all groups of a node on one event loop.
 *
 * <p>Frames, ticks and finished syncs only mark their group as active. A <em>turn</em> then lets
 * each active group apply what is chosen, take in new requests and propose them, and ends with one
 * write to each peer and one sync for all groups. So batches grow with the load, and a single
 * caller never waits for another.
 */
public final class NodeEngine implements Transport.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(NodeEngine.class);

  private static final int REQUESTS_PER_TURN = 4096;
  private static final int LINGER_CALLERS_MIN = 4;
  private static final int LINGER_CALLERS_MAX = 256;
  private static final long LINGER_NS = 200_000;
  private static final long UNSYNCED_BYTES_MAX = 1 << 20;
  private static final int SWEEP_TICKS = 60 * Ticks.ELECTION;
  private static final long WARNING_INTERVAL_NS = 60_000_000_000L;
  private static final long SHUTDOWN_POLL_NS = 5_000_000;
  private static final String CLOSED = "the node is closed";

  private record Submission(GroupHost host, Request request) {}

  private final NodeContext node;
  private final EventLoop loop;
  private final long tickNs;
  private final UnjoinedGroups unjoined;
  private final Map<Long, GroupHost> groups = new LinkedHashMap<>();
  private final List<Departure> departures = new ArrayList<>();
  private final Deque<GroupHost> active = new ArrayDeque<>();
  private final Queue<Submission> inbox = new ConcurrentLinkedQueue<>();

  /** What {@link #abandon} must end, including what has not reached the loop. */
  private final Queue<GroupHost> allHosts = new ConcurrentLinkedQueue<>();

  private final Queue<Departure> allDepartures = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean turnScheduled = new AtomicBoolean();
  private final CompletableFuture<Void> terminated;
  private volatile boolean closing;
  private volatile boolean stopped;
  private @Nullable String diskFailure;
  private long nextWarningNs;

  public NodeEngine(NodeConfig config, Environment environment) {
    this.loop = environment.loop();
    this.tickNs = config.electionTimeout().toNanos() / Ticks.ELECTION;
    this.terminated = new LoopFuture<>(loop);
    this.nextWarningNs = loop.nanoTime();
    this.node =
        new NodeContext(config, environment, SharedLog.open(environment.disk(), this::diskFailed));
    this.unjoined = new UnjoinedGroups(node.log(), node.peers());
  }

  // ---------------------------------------------------------------- from any thread

  public NodeContext context() {
    return node;
  }

  /** The groups that are joined or being joined. */
  public List<GroupHost> hosts() {
    return List.copyOf(allHosts);
  }

  public void start() {
    loop.execute(() -> {
      node.environment().transport().start(this);
      loop.schedule(this::tick, tickNs);
    });
  }

  public synchronized CompletableFuture<Void> join(GroupHost host) {
    if (closing) {
      host.refuseJoin(CLOSED, null);
    } else {
      allHosts.add(host);
      var _ =
          host.joined()
              .exceptionally(_ -> {
                allHosts.remove(host);
                return null;
              });
      loop.execute(() -> open(host));
    }
    return host.joined();
  }

  public synchronized CompletableFuture<Void> depart(GroupName name, boolean erases) {
    Departure departure = new Departure(node, name, erases);
    if (closing) {
      departure.fail(CLOSED);
    } else {
      allDepartures.removeIf(Departure::isOver);
      allDepartures.add(departure);
      loop.execute(() -> startDeparture(departure));
    }
    return departure.result();
  }

  public void submit(GroupHost host, Request request) {
    if (closing) {
      request.fail(Reason.CLOSED, CLOSED);
      return;
    }
    inbox.add(new Submission(host, request));
    if (stopped) {
      refuseInbox();
    } else {
      scheduleTurn();
    }
  }

  public synchronized CompletableFuture<Void> shutdown() {
    if (!closing) {
      closing = true;
      long startNs = loop.nanoTime();
      loop.execute(() -> continueShutdown(startNs));
    }
    return terminated.copy();
  }

  /** Stops without waiting for the shutdown to finish. */
  public void abort() {
    refuseInbox();
    loop.execute(this::stop);
  }

  /** Ends every future in place of a loop that is blocked. */
  public void abandon() {
    String message = "the node was closed while its event loop was blocked";
    stopped = true;
    refuseInbox();
    allHosts.forEach(host -> host.abandon(message));
    allDepartures.forEach(departure -> departure.fail(message));
    terminated.complete(null);
  }

  private void refuseInbox() {
    for (Submission next = inbox.poll(); next != null; next = inbox.poll()) {
      next.request().fail(Reason.CLOSED, CLOSED);
    }
  }

  private void scheduleTurn() {
    if (!turnScheduled.get() && turnScheduled.compareAndSet(false, true)) {
      loop.execute(this::turn);
    }
  }

  // ---------------------------------------------------------------- on the loop

  private void open(GroupHost host) {
    GroupHost existing = groups.get(host.name().key());
    Departure departure = departureOf(host.name());
    if (diskFailure != null) {
      host.refuseJoin(diskFailure, null);
    } else if (departure != null) {
      host.refuseJoin("it is being " + departure.participle(), null);
    } else if (existing != null && !existing.joined().isCompletedExceptionally()) {
      host.refuseJoin("it is already joined", null);
    } else {
      groups.put(host.name().key(), host);
      node.groups = groups.size();
      host.open(this::activate);
    }
  }

  private void startDeparture(Departure departure) {
    Departure earlier = departureOf(departure.name());
    if (diskFailure != null) {
      departure.fail(diskFailure);
    } else if (earlier != null) {
      departure.fail("it is already being " + earlier.participle());
    } else {
      departures.add(departure);
      departure.start(groups.get(departure.name().key()), () -> forget(departure));
    }
  }

  private void forget(Departure departure) {
    allHosts.remove(groups.remove(departure.name().key()));
    node.groups = groups.size();
    unjoined.departed(departure.name(), departure.erases());
  }

  private @Nullable Departure departureOf(GroupName name) {
    departures.removeIf(Departure::isOver);
    return departures.stream().filter(each -> each.name().equals(name)).findAny().orElse(null);
  }

  private void activate(GroupHost host) {
    active.add(host);
    scheduleTurn();
  }

  private void turn() {
    // Applying comes first, so that requests made by callbacks are proposed in this same turn.
    long answeredBefore = answered();
    active.forEach(GroupHost::release);
    takeRequestsAfter(answered() - answeredBefore);
    for (int left = active.size(); left > 0; left--) {
      active.remove().flush();
    }
    turnScheduled.set(false);
    if (stopped) {
      return;
    }
    node.environment().transport().flush();
    if (node.syncWanted || node.log().unsyncedBytes() > UNSYNCED_BYTES_MAX) {
      node.syncWanted = false;
      node.log().sync();
    }
    if (!inbox.isEmpty() || !active.isEmpty()) {
      scheduleTurn();
    }
  }

  /**
   * Callers that were just answered tend to come straight back. A short wait lets them share one
   * slot and one sync, where they would otherwise split into two groups that take turns.
   */
  private void takeRequestsAfter(long answered) {
    long expected = answered - takeRequests();
    if (expected >= LINGER_CALLERS_MIN && answered <= LINGER_CALLERS_MAX) {
      node.environment().transport().flush();
      long startNs = loop.nanoTime();
      while (expected > 0 && loop.nanoTime() - startNs < LINGER_NS && loop.pauseBriefly()) {
        expected -= takeRequests();
      }
    }
  }

  private long answered() {
    return node.counters().requests(NodeCounters.Outcome.ANSWERED).sum();
  }

  private int takeRequests() {
    for (int i = 0; i < REQUESTS_PER_TURN; i++) {
      Submission next = inbox.poll();
      if (next == null) {
        return i;
      }
      next.host().submit(next.request());
    }
    return REQUESTS_PER_TURN;
  }

  /** Ticks missed during a pause are not made up for: the pause says nothing about the others. */
  private void tick() {
    if (stopped) {
      return;
    }
    loop.schedule(this::tick, tickNs);
    long now = ++node.ticks;
    node.health().tick();
    node.peers().checks().tick(groups.values());
    for (GroupHost host : groups.values()) {
      host.tickIfDue(now);
    }
    if (now % SWEEP_TICKS == 0) {
      Set<Integer> used = new TreeSet<>();
      groups.values().forEach(host -> used.addAll(host.nodes()));
      node.peers().sweep(used);
    }
  }

  @Override
  public void up(int peer, int format) {
    node.peers().up(peer, format);
    groups.values().forEach(host -> host.linkChanged(peer, true));
  }

  @Override
  public void down(int peer) {
    node.peers().down(peer);
    groups.values().forEach(host -> host.linkChanged(peer, false));
  }

  @Override
  public void received(int peer, byte[] bytes) {
    FrameCodec.Addressed addressed;
    try {
      addressed = FrameCodec.decode(bytes, node.config().format());
    } catch (IllegalArgumentException e) {
      refuseFrame(peer, String.valueOf(e.getMessage()));
      return;
    }
    GroupHost host = groups.get(addressed.groupKey());
    if (addressed.frame() instanceof NodeFrame.Paxos(Envelope envelope)
        && envelope.sender() != peer) {
      refuseFrame(peer, "it claims to come from node " + envelope.sender());
    } else if (host != null) {
      host.receive(peer, addressed.clusterId(), addressed.frame());
    } else {
      node.peers().checks().shown(peer, addressed.clusterId(), Envelope.NO_CLUSTER_ID);
      unjoined.receive(peer, addressed);
      scheduleTurn();
    }
  }

  private void refuseFrame(int peer, String reason) {
    node.counters().framesRefused.increment();
    if (loop.nanoTime() - nextWarningNs >= 0) {
      nextWarningNs = loop.nanoTime() + WARNING_INTERVAL_NS;
      LOG.warn(
          "node {} refused a frame from node {}: {} ({} refused so far)",
          node.config().id(),
          peer,
          reason,
          node.counters().framesRefused.sum());
    }
  }

  private void diskFailed(String reason) {
    String message = "the log cannot be written: " + reason;
    diskFailure = message;
    LOG.error("node {} stops all its groups: {}", node.config().id(), message);
    loop.execute(() -> stopGroups(Reason.FAILED, message));
  }

  private void stopGroups(Reason reason, String message) {
    groups.values().forEach(host -> host.stop(reason, message, null));
    departures.forEach(departure -> departure.fail(message));
  }

  private void continueShutdown(long startNs) {
    long elapsedNs = loop.nanoTime() - startNs;
    boolean ready = inbox.isEmpty();
    for (GroupHost host : groups.values()) {
      ready &= host.prepareToStop(elapsedNs);
    }
    if (ready || elapsedNs >= GroupHost.STOP_NS) {
      stop();
    } else {
      loop.schedule(() -> continueShutdown(startNs), SHUTDOWN_POLL_NS);
    }
  }

  private void stop() {
    stopped = true;
    stopGroups(Reason.CLOSED, CLOSED);
    refuseInbox();
    terminated.complete(null);
  }
}
