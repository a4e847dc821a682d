package io.quorate.node.snapshots;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.commands.Request;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.ReplicaDriver;
import io.quorate.node.engine.Ticks;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.status.FlightEvents;
import io.quorate.paxos.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member's log and memory bounded: decides when to write a snapshot, and installs fetched
 * ones. One snapshot is in progress at a time. The log before a snapshot is released only when the
 * file is durable, so the disk always holds a snapshot and every slot after it.
 */
public final class Compaction {

  private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

  /** Bounds the records that a start must hold in memory, however rare snapshots are. */
  private static final long CHECKPOINT_BYTES = 128 << 20;

  private static final long TRIM_BYTES = 2 << 20;
  private static final long IDLE_BYTES = 4 << 10;
  private static final int IDLE_TICKS = 3 * Ticks.ELECTION;
  private static final int RETRY_TICKS = 5 * Ticks.ELECTION;

  private final GroupContext group;
  private final ReplicaDriver driver;
  private final ReplicatedState state;
  private final RecentValues recent;
  private final List<Request> requested = new ArrayList<>();

  /** The stored snapshot; the slot is 0 if there is none that could be offered. */
  private long slot;

  private long size;
  private long logBytes;
  private long bytesSinceCheckpoint;
  private long bytesSinceTrim = 1;
  private long appliedAt;
  private long notBefore;
  private boolean damaged;
  private @Nullable String problem;

  /** Times the snapshot in progress; null if there is none. */
  private FlightEvents.@Nullable Snapshot inProgress;

  public Compaction(GroupContext group, ReplicaDriver driver, Loader.Loaded loaded) {
    this.group = group;
    this.driver = driver;
    this.state = loaded.state();
    this.recent = loaded.recent();
    this.logBytes = loaded.logBytes();
    this.bytesSinceCheckpoint = loaded.logBytes();
    this.appliedAt = group.now();
    this.slot = loaded.snapshot().map(each -> each.header().slot()).orElse(0L);
    this.size = loaded.snapshot().map(SnapshotFile.Restored::size).orElse(0L);
  }

  public long slot() {
    return slot;
  }

  public long size() {
    return size;
  }

  public boolean isBusy() {
    return inProgress != null;
  }

  /** Why the last snapshot failed; null if it did not. */
  public @Nullable String problem() {
    return problem;
  }

  public void request(Request request) {
    requested.add(request);
  }

  /** Starts no new snapshot before this tick, because a member is fetching the stored one. */
  void keepUntil(long tick) {
    notBefore = Math.max(notBefore, tick);
  }

  public void onApplied(Value value) {
    int bytes = RecentValues.size(value);
    logBytes += bytes;
    bytesSinceCheckpoint += bytes;
    bytesSinceTrim += bytes;
    appliedAt = group.now();
  }

  public void tick() {
    requested.removeIf(Request::isDone);
    if (driver.replica().isDisowned()) {
      // The operator may need this disk as it is.
      String why = "cannot write a snapshot: " + driver.replica().trouble();
      requested.forEach(request -> request.refuse(Reason.FAILED, why, null));
      return;
    }
    long share = group.node().config().snapshotAfterBytes() / group.node().groups;
    if (damaged || !requested.isEmpty() || logBytes > Math.max(share, size)) {
      write();
    }
    if (bytesSinceCheckpoint >= Math.min(CHECKPOINT_BYTES, group.node().config().bufferBytes())) {
      bytesSinceCheckpoint = 0;
      driver.checkpoint();
    }
    if (bytesSinceTrim >= TRIM_BYTES) {
      bytesSinceTrim = 1;
      driver.trim();
    }
  }

  /**
   * An idle group keeps recent values only as far as they are cheaper to send than its snapshot.
   *
   * @return true if the group has just become idle
   */
  public boolean freeMemoryIfIdle() {
    if (group.now() - appliedAt < IDLE_TICKS) {
      return false;
    }
    recent.shrinkTo(
        Math.max(IDLE_BYTES, Math.min(size, group.node().config().snapshotAfterBytes() / 2)));
    if (bytesSinceTrim == 0) {
      return false;
    }
    bytesSinceTrim = 0;
    driver.trim();
    return true;
  }

  // ---------------------------------------------------------------- writing

  /** Starts a snapshot, unless one is in progress or the stored one must be kept for now. */
  void write() {
    if (isBusy() || group.now() < notBefore) {
      return;
    }
    begin(group.self());
    List<Request> waiting = List.copyOf(requested);
    requested.clear();
    waiting.forEach(Request::started);
    bytesSinceCheckpoint = 0;
    ReplicaDriver.Mark mark = driver.checkpoint();
    driver.afterDeliveries(mark.ticket(), () -> freeze(mark, waiting));
  }

  private void freeze(ReplicaDriver.Mark mark, List<Request> waiting) {
    long frozenSlot = state.nextSlot();
    if (frozenSlot != mark.checkpoint().nextSlot()) {
      throw new AssertionError(
          "the state at slot " + frozenSlot + " does not match its checkpoint");
    }
    long coveredBytes = logBytes;
    long ticket = mark.ticket();
    SnapshotJob job =
        new SnapshotJob(
            group,
            fileSize -> {
              group.log().release(ticket);
              logBytes -= coveredBytes;
              group.node().counters().snapshotsWritten.increment();
              finish(frozenSlot, fileSize);
              waiting.forEach(Request::answer);
            },
            cause -> {
              String message = fail("cannot write a snapshot", cause);
              waiting.forEach(request -> request.refuse(Reason.FAILED, message, cause));
            });
    job.start(
        new SnapshotFile.Header(
            group.clusterId(), frozenSlot, mark.checkpoint().state(), state.save()));
  }

  // ---------------------------------------------------------------- installing

  /** Continues from a snapshot that was fetched and stored, unless the log has come first. */
  void install(NodeFrame.SnapshotOffer fetched, Runnable onInstalled) {
    if (fetched.slot() <= state.nextSlot()) {
      finish(fetched.slot(), fetched.size());
      return;
    }
    driver.setPaused(true);
    SnapshotFile.restore(
        group,
        restored -> {
          SnapshotFile.Header header = restored.orElseThrow().header();
          state.restore(header.slot(), header.groupState());
          recent.restartAt(header.slot());
          driver.setPaused(false);
          driver.install(header);
          logBytes = 0;
          group.node().counters().snapshotsInstalled.increment();
          LOG.info(
              "{}: caught up to slot {} with a snapshot of {} bytes",
              group,
              header.slot(),
              fetched.size());
          finish(header.slot(), fetched.size());
          onInstalled.run();
        });
  }

  // ---------------------------------------------------------------- the snapshot in progress

  /** Notes that a snapshot which this node or another has written is on its way to the disk. */
  public void begin(int source) {
    FlightEvents.Snapshot event = new FlightEvents.Snapshot();
    event.source = source;
    event.begin();
    inProgress = event;
  }

  public void cancel() {
    inProgress = null;
  }

  private void finish(long storedSlot, long storedSize) {
    slot = storedSlot;
    size = storedSize;
    problem = null;
    damaged = false;
    FlightEvents.Snapshot event = Objects.requireNonNull(inProgress);
    event.slot = slot;
    event.size = size;
    event.commitFor(group);
    inProgress = null;
  }

  /** Ends the snapshot in progress, and returns the problem that is now reported. */
  String fail(String what, Throwable cause) {
    String message = what + ": " + cause;
    problem = message;
    inProgress = null;
    slot = 0; // A failed commit may or may not have replaced the stored one.
    keepUntil(group.now() + RETRY_TICKS);
    group.node().counters().snapshotsFailed.increment();
    return message;
  }

  /** Stops offering the stored snapshot, and writes a new one soon. */
  void replaceStored() {
    damaged = true;
    slot = 0;
  }
}
