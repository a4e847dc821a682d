package io.quorate.node.commands;

import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.ReplicaDriver;
import io.quorate.node.spi.EventLoop;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Message;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The leader's queue: packs the batches of all members into slots. A slot that is not full waits
 * while the previous one is being synced, since it could not leave earlier anyway. A small one also
 * waits until the previous one is chosen, unless that is slow, as between distant sites.
 */
public final class Sequencer {

  private static final int IN_FLIGHT_SLOTS_MAX = 64;
  private static final long QUEUED_BYTES_MAX = 64 << 20;

  /** Heartbeats advance the watermark, so under load they must come well within a window. */
  private static final int HEARTBEAT_SLOTS = 64;

  private static final int HEARTBEAT_BYTES = 1 << 20;

  private static final int PIPELINE_BYTES = 16 << 10;
  private static final long PIPELINE_AFTER_NS = 2_000_000;

  private final EventLoop loop;
  private final ReplicaDriver driver;
  private final Replica replica;
  private final ReplicaSession session;
  private final LeaderClock clock;
  private final Deque<byte[]> queue = new ArrayDeque<>();
  private final long queuedBytesMax;
  private long queuedBytes;
  private long proposedNs;
  private int slotsSinceHeartbeat;
  private long bytesSinceHeartbeat;

  public Sequencer(GroupContext group, ReplicaDriver driver, ReplicatedState state) {
    this.loop = group.node().environment().loop();
    this.proposedNs = loop.nanoTime();
    this.queuedBytesMax = Math.min(QUEUED_BYTES_MAX, group.node().config().bufferBytes());
    this.driver = driver;
    this.replica = driver.replica();
    this.session = new ReplicaSession(group.random());
    this.clock = new LeaderClock(group, state, session.id());
  }

  /** Marks the slots that this start of the member fills. */
  long session() {
    return session.id();
  }

  /** Queues a batch or drops it; its sender repeats it until it is executed. */
  public void add(byte[] batch) {
    if (replica.isLeader() && queuedBytes < queuedBytesMax) {
      queue.add(batch);
      queuedBytes += batch.length;
    }
  }

  public void onAnswer(long id, Message message) {
    session.onAnswer(id, message);
  }

  public boolean isEmpty() {
    return queue.isEmpty();
  }

  public void flush() {
    if (!replica.isLeader()) {
      queue.clear();
      queuedBytes = 0;
    }
    clock.update(replica.isLeader(), this::add);
    while (!queue.isEmpty() && mayPropose()) {
      byte[] value = takeSlot();
      driver.step(session.propose(clock.stamp(value)));
      if (session.isRefused()) {
        queue.addFirst(value);
        return;
      }
      queuedBytes -= value.length;
      proposedNs = loop.nanoTime();
      heartbeatIfDue(value.length);
    }
  }

  private boolean mayPropose() {
    long inFlight = replica.votedBelow() - replica.nextSlot();
    if (inFlight >= IN_FLIGHT_SLOTS_MAX) {
      return false;
    }
    if (driver.hasUnsyncedVotes()) {
      return queuedBytes >= Formats.SHORT_BYTES_MAX;
    }
    return inFlight <= 0
        || queuedBytes >= PIPELINE_BYTES
        || loop.nanoTime() - proposedNs >= PIPELINE_AFTER_NS;
  }

  private byte[] takeSlot() {
    int length = 0;
    for (byte[] batch : queue) {
      if (length > 0 && length + batch.length > Formats.SHORT_BYTES_MAX) {
        break;
      }
      length += batch.length;
    }
    if (length == queue.element().length) {
      return queue.remove();
    }
    ByteBuffer value = ByteBuffer.allocate(length);
    while (value.hasRemaining()) {
      value.put(queue.remove());
    }
    return value.array();
  }

  private void heartbeatIfDue(int proposedBytes) {
    bytesSinceHeartbeat += proposedBytes;
    if (++slotsSinceHeartbeat >= HEARTBEAT_SLOTS || bytesSinceHeartbeat >= HEARTBEAT_BYTES) {
      slotsSinceHeartbeat = 0;
      bytesSinceHeartbeat = 0;
      driver.heartbeat();
    }
  }
}
