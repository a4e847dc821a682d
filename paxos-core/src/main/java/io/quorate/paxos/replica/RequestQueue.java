package io.quorate.paxos.replica;

import io.quorate.paxos.BatchFormat;
import io.quorate.paxos.Limits;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Acceptor;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.PendingRequests;
import io.quorate.paxos.message.MessageSizes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests that wait for a slot. A slot takes as many of them as fit.
 *
 * <p>Batches follow Nagle's algorithm (RFC 896). While two slots are in flight, requests gather
 * until they fill a batch, or until the next tick. So batches grow with the load, and neither a
 * lone request nor a full batch waits. Any request waits while the limit of slots in flight is
 * reached.
 *
 * <p>When their leader steps down they are refused, and their clients retry.
 */
final class RequestQueue {

  /** With one slot, a request would wait whenever it overlaps another. */
  private static final int GATHERING_SLOTS = 2;

  /** The log keeps a window of values, and batches of short requests must not make it huge. */
  private static final int WINDOW_BYTES_MAX = 128 << 20;

  private final int batchValues;
  private final int batchBytesMax;
  private final int waitingMax;
  private ArrayDeque<Value> waiting = new ArrayDeque<>(0);

  /** What the requests would take in a batch. */
  private long waitingBytes;

  /** The leader that queued them. */
  private @Nullable Leader taker;

  RequestQueue(Limits limits) {
    this.batchValues = limits.batchValues();
    this.batchBytesMax = MessageSizes.pageBytes(batchMessageBytes(limits)) - MessageSizes.VOTE;
    this.waitingMax = limits.waitingMax();
  }

  /** A group with long values has its own limit, in {@code catchup.LogRetention}. */
  private static int batchMessageBytes(Limits limits) {
    int bytes = limits.messageBytesMax();
    int share = Math.max(Limits.DEFAULT.messageBytesMax(), WINDOW_BYTES_MAX / limits.windowSlots());
    return bytes > Limits.MESSAGE_BYTES_MOST ? bytes : Math.min(bytes, share);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Frees the queue's memory if it is empty. */
  void trim() {
    if (waiting.isEmpty()) {
      waiting = new ArrayDeque<>(0);
      taker = null;
    }
  }

  boolean isFull() {
    return waiting.size() >= waitingMax;
  }

  /** True if a batch that is not full should wait behind this many slots in flight. */
  boolean gathersBehind(long slots) {
    return batchValues > 1 && waitingMax > 0 && slots >= GATHERING_SLOTS;
  }

  /** True if no further request could join the next batch. */
  boolean hasFullBatch() {
    return waiting.size() >= batchValues || waitingBytes + BatchFormat.ENTRY > batchBytesMax;
  }

  void add(Leader leader, Value value) {
    assert isEmpty() || taker == leader
        : "a new leader finds " + waiting.size() + " requests waiting from an earlier term";
    taker = leader;
    waiting.add(value);
    waitingBytes += BatchFormat.ENTRY + value.length();
  }

  /** Removes and returns the requests, unless the given leader is the one that queued them. */
  List<Value> abandoned(@Nullable Leader leads) {
    if (waiting.isEmpty() || taker == leads) {
      return List.of();
    }
    List<Value> left = List.copyOf(waiting);
    waiting.clear();
    waitingBytes = 0;
    return left;
  }

  /** Rebuilds the leader's pending requests from the queue and its proposals from this slot on. */
  void rebuildPending(Leader leader, long fromSlot, Acceptor acceptor) {
    PendingRequests pendingRequests = leader.pendingRequests();
    pendingRequests.clear();
    for (long slot = fromSlot; slot < leader.nextSlot(); slot++) {
      Value value = acceptor.votedValue(slot);
      if (value != null && !leader.isInsideRange(slot)) {
        pendingRequests.addParts(value);
      }
    }
    waiting.forEach(pendingRequests::add);
  }

  /** The value for the next slot: the first request, batched with others that fit. */
  Value next() {
    Value first = waiting.remove();
    int bytes = BatchFormat.ENTRY + first.length();
    if (batchValues == 1 || !fits(bytes)) {
      waitingBytes -= bytes;
      return first;
    }
    List<Value> batch = new ArrayList<>(Math.min(batchValues, 1 + waiting.size()));
    batch.add(first);
    while (batch.size() < batchValues && fits(bytes)) {
      bytes += BatchFormat.ENTRY + waiting.element().length();
      batch.add(waiting.remove());
    }
    waitingBytes -= bytes;
    return batch.size() == 1 ? first : Value.batch(batch);
  }

  /** True if another request waits, and fits after this many bytes. */
  private boolean fits(int bytes) {
    Value more = waiting.peek();
    return more != null && bytes + BatchFormat.ENTRY + more.length() <= batchBytesMax;
  }
}
