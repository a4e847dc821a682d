package io.quorate.node.engine;

import io.quorate.base.disk.FileErrors;
import io.quorate.node.RefusedException;
import io.quorate.node.RefusedException.Reason;
import io.quorate.node.UnknownOutcomeException;
import io.quorate.node.commands.Command;
import io.quorate.node.commands.GroupOperation;
import io.quorate.node.commands.OpenRequests;
import io.quorate.node.commands.Request;
import io.quorate.node.membership.Discovery;
import io.quorate.node.membership.GroupMetadata;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.snapshots.DamagedStateException;
import io.quorate.node.snapshots.Loader;
import io.quorate.node.snapshots.RecentValues;
import io.quorate.node.status.StatusPublisher;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life cycle of one group at a node: {@link Discovery} if the disk does not know it, {@link
 * Loader}, and then a running {@link RunningMember}, until the node closes. An exception from the
 * state machine stops this group alone.
 */
public final class GroupHost {

  private static final Logger LOG = LoggerFactory.getLogger(GroupHost.class);

  /** How long a member may take to finish its requests, and also to hand leadership over. */
  private static final long DRAIN_NS = 500_000_000;

  public static final long STOP_NS = 1_500_000_000;

  private record Stop(Reason reason, String message) {}

  static {
    // Loading a class may take a file descriptor, so it cannot wait until they have run out.
    var _ =
        List.of(
            Stop.class,
            Reason.class,
            RefusedException.class,
            UnknownOutcomeException.class,
            FileErrors.class);
  }

  private final GroupContext group;
  private final List<Integer> founders;
  private final OpenRequests requests;
  private final StatusPublisher status;
  private final RecentValues recent;
  private final CompletableFuture<Void> joined;

  /** Requests that came before the member was running. */
  private final List<Request> early = new ArrayList<>();

  private Consumer<GroupHost> onActive = _ -> {};
  private @Nullable Discovery discovery;
  private @Nullable RunningMember member;
  private @Nullable Stop stop;
  private boolean active;
  private long nextTick;
  private volatile long lagSlots;

  public GroupHost(GroupContext group, List<Integer> founders) {
    this.group = group;
    this.founders = founders;
    this.requests = new OpenRequests(group);
    this.status = new StatusPublisher(group);
    this.recent = new RecentValues(group.node());
    this.joined = new LoopFuture<>(group.node().environment().loop());
  }

  public GroupName name() {
    return group.name();
  }

  public OpenRequests requests() {
    return requests;
  }

  public StatusPublisher status() {
    return status;
  }

  /** Completes when the stored state is loaded. */
  CompletableFuture<Void> joined() {
    return joined;
  }

  /** The slots that are known to be chosen and not yet applied here; any thread may ask. */
  public long lagSlots() {
    return lagSlots;
  }

  /** The nodes that this group needs to reach. */
  Collection<Integer> nodes() {
    return member == null ? founders : member.nodes();
  }

  /** True if the group is running here, and needs to reach the node. */
  public boolean hasMember(int node) {
    return member != null && member.nodes().contains(node);
  }

  public void askForDescription(int peer) {
    run(() -> group.send(peer, new NodeFrame.Describe()));
  }

  public boolean hasBackgroundTasks() {
    return group.hasBackgroundTasks();
  }

  void refuseJoin(String message, @Nullable Throwable cause) {
    if (!joined.isDone()) {
      joined.completeExceptionally(
          new IllegalStateException("cannot join " + group + ": " + message, cause));
    }
  }

  /** Starts the group. It calls the listener whenever it needs a turn. */
  void open(Consumer<GroupHost> listener) {
    onActive = listener;
    group.superviseWith(this::run);
    run(this::start);
  }

  private void start() {
    group.log().onDurable(this::activate);
    byte[] stored = group.log().metadata();
    GroupMetadata metadata =
        stored.length == 0
            ? new GroupMetadata(group.random().nextLong(), null, new TreeMap<>())
            : GroupMetadata.decode(stored);
    if (metadata.identity() == null) {
      discovery = new Discovery(group, founders, metadata, this::load);
      joined.complete(null);
    } else {
      load(metadata, group.log().replay());
    }
  }

  private void load(GroupMetadata metadata, Iterator<StoreRecord> records) {
    discovery = null;
    new Loader(group, metadata, recent, this::loaded).start(records);
  }

  private void loaded(Loader.Loaded loaded) {
    RunningMember started = new RunningMember(group, loaded, requests, status);
    member = started;
    started.start(loaded);
    early.forEach(started::submit);
    early.clear();
    joined.complete(null);
  }

  void submit(Request request) {
    if (stop != null) {
      request.fail(stop.reason(), stop.message());
      return;
    }
    requests.track(request);
    if (member == null) {
      early.add(request);
      if (discovery != null && request.operation() instanceof GroupOperation.Create) {
        request.started();
        discovery.declareNew();
      } else if (discovery != null && request.operation() instanceof Command.Add add) {
        discovery.noteAdd(add);
      }
    } else {
      member.submit(request);
    }
    activate();
  }

  void receive(int peer, int clusterId, NodeFrame frame) {
    if (group.clusterId() != Envelope.NO_CLUSTER_ID) {
      group.peers().checks().shown(peer, clusterId, group.clusterId());
    }
    run(() -> {
      if (member != null) {
        member.receive(peer, clusterId, frame);
      } else if (discovery != null) {
        discovery.receive(peer, clusterId, frame);
      }
    });
  }

  void linkChanged(int peer, boolean up) {
    run(() -> {
      if (member != null) {
        member.linkChanged(peer, up);
      } else if (discovery != null) {
        discovery.linkChanged(peer);
      }
    });
  }

  void tickIfDue(long now) {
    if (now >= nextTick) {
      run(this::tick);
    }
  }

  private void tick() {
    if (member != null) {
      member.tick();
      lagSlots = member.lagSlots();
    } else if (discovery != null && discovery.isOverdue()) {
      status.publish(StatusPublisher.inactive(group.self(), obstacle()));
    }
    List<Request> overdue = requests.overdue();
    if (!overdue.isEmpty()) {
      String message = "no answer by the deadline: " + obstacle();
      overdue.forEach(request -> request.fail(Reason.TIMED_OUT, message));
      early.removeIf(Request::isDone);
      if (member != null) {
        member.dropEndedRequests();
      }
    }
  }

  private String obstacle() {
    return group.node().health().explain(Optional.of(ownObstacle())).orElseThrow();
  }

  private String ownObstacle() {
    if (member != null) {
      return member.obstacle();
    }
    return discovery == null ? "the group is starting" : discovery.obstacle();
  }

  /** The first half of a turn: carries out what no longer waits for the log. */
  void release() {
    if (member != null) {
      guard(member::release);
    }
  }

  /** The second half of a turn: sends and proposes what has accumulated. */
  void flush() {
    active = false;
    if (member != null) {
      guard(member::flush);
    } else if (discovery != null) {
      guard(discovery::flush);
    }
    int quietTicks = member == null ? Ticks.HEARTBEAT : member.quietTicks();
    long due = group.now() + 1 + (requests.isEmpty() ? quietTicks : 0);
    nextTick = nextTick > group.now() ? Math.min(nextTick, due) : due;
  }

  /** Works towards a shutdown, and returns true when nothing is left to wait for. */
  public boolean prepareToStop(long elapsedNs) {
    RunningMember running = member;
    if (running == null) {
      return true;
    }
    if (elapsedNs < DRAIN_NS && !requests.isEmpty()) {
      return false;
    }
    run(running::resign);
    return running.hasResigned();
  }

  public void stop(Reason reason, String message, @Nullable Throwable cause) {
    if (stop != null) {
      return;
    }
    stop = new Stop(reason, message);
    recent.restartAt(0);
    member = null;
    discovery = null;
    early.clear();
    status.publishLast(reason == Reason.CLOSED ? null : message);
    requests.failAll(reason, message);
    refuseJoin(message, cause);
  }

  /** Ends what callers wait for, from another thread, because the loop is blocked. */
  void abandon(String message) {
    requests.abandon(message);
    refuseJoin(message, null);
  }

  private void run(Runnable task) {
    guard(task);
    activate();
  }

  private void guard(Runnable task) {
    try {
      if (stop == null) {
        task.run();
      }
    } catch (Throwable e) { // Other JVM languages throw checked exceptions undeclared.
      Throwable cause = printable(e);
      LOG.error("{} has stopped", group, cause);
      stop(
          Reason.FAILED,
          e instanceof DamagedStateException
              ? String.valueOf(e.getMessage())
              : "stopped by " + cause,
          e);
    }
  }

  /** An exception's message is the user's code too. */
  public static Throwable printable(Throwable thrown) {
    try {
      var _ = thrown.toString();
      return thrown;
    } catch (Throwable _) {
      return new IllegalStateException(thrown.getClass().getName());
    }
  }

  private void activate() {
    if (!active && stop == null) {
      active = true;
      onActive.accept(this);
    }
  }
}
