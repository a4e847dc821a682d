package io.quorate.node.commands;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.RequestId;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.Ticks;
import io.quorate.node.peers.BulkLane;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.peers.RetransmissionFilter;
import io.quorate.node.peers.Transfers;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The commands of this node's callers. They are numbered, batched, and sent to the leader until
 * they appear in the log. Every member executes the log, so the results come from this node's own
 * state machine. A command can be refused until it gets its number, and never after that.
 */
public final class Proposals implements ReplicatedState.Observer {

  private static final int IN_FLIGHT_BATCHES_MAX = 64;
  private static final int IN_FLIGHT_BYTES_MAX = 4 << 20;
  private static final int RESEND_TICKS_MIN = 2 * Ticks.HEARTBEAT;
  private static final int RESEND_TICKS_MAX = 2 * Ticks.ELECTION;
  private static final int BULK_TICKS_MAX = 120 * Ticks.ELECTION;

  /** Long batches get the time that a slow link needs for them, before they count as lost. */
  private static final int SLOW_BYTES_PER_TICK = 32 << 10;

  private record Sent(RequestId first, NodeFrame.Forward frame, List<Request> requests) {}

  private final GroupContext group;
  private final ReplicatedState state;
  private final Sequencer sequencer;
  private final Transfers transfers;
  private final BiConsumer<Request, byte[]> onResult;
  private final Deque<Sent> inFlight = new ArrayDeque<>();
  private final List<Long> answered = new ArrayList<>();
  private Deque<Request> queue = new ArrayDeque<>();
  private RequestId next;
  private int inFlightBytes;
  private int resendTicks = RESEND_TICKS_MIN;
  private long startedAt;

  /** The first undelivered slot, and when it was first seen to be that. */
  private long openSlot;

  private long openedAt;

  /** One more than the last slot for which another member has proposed a long value. */
  private long longBelow;

  private long resendAt;
  private boolean resendNow;

  public Proposals(
      GroupContext group,
      ReplicatedState state,
      Sequencer sequencer,
      BiConsumer<Request, byte[]> onResult) {
    this.group = group;
    this.state = state;
    this.sequencer = sequencer;
    this.transfers = new Transfers(group);
    this.onResult = onResult;
    this.next = newSession();
  }

  private RequestId newSession() {
    return new RequestId(group.random().nextLong(), state.nextSlot(), 0);
  }

  public void add(Request request) {
    queue.add(request);
  }

  /** Also frees the room that a burst has left in the queue. */
  public void dropEnded() {
    queue.removeIf(Request::isDone);
    queue = new ArrayDeque<>(queue);
  }

  /** Notes that what was sent may be lost, because the leader or the connection has changed. */
  public void resend() {
    resendNow = true;
  }

  public void onAccept(Message.Accept accept) {
    if (accept.value().length() >= RetransmissionFilter.LONG_BYTES) {
      longBelow = Math.max(longBelow, accept.slot() + 1);
    }
  }

  public void flush(int leader, Replica replica) {
    if (state.sessions().isExpired(next)) {
      while (!inFlight.isEmpty()) {
        finishFromCache();
      }
      answered.clear();
      next = newSession();
    }
    if (inFlight.isEmpty()) {
      restartTimer(RESEND_TICKS_MIN);
    } else if (!resendNow && isBehindBulkData(leader, replica)) {
      resendAt = group.now() + resendTicks;
    } else if (resendNow || group.now() >= resendAt + inFlightBytes / SLOW_BYTES_PER_TICK) {
      inFlight.forEach(sent -> send(sent, leader));
      restartTimer(resendNow ? RESEND_TICKS_MIN : Math.min(2 * resendTicks, RESEND_TICKS_MAX));
    }
    resendNow = false;
    while (!queue.isEmpty()
        && inFlight.size() < IN_FLIGHT_BATCHES_MAX
        && inFlightBytes < IN_FLIGHT_BYTES_MAX) {
      sendBatch(leader);
    }
  }

  /**
   * True if the batches may be crossing a link, or waiting for long values that do. The values of
   * other callers may never end, so they are an excuse only for a while.
   */
  private boolean isBehindBulkData(int leader, Replica replica) {
    if (transfers.isSending(leader, BulkLane.COMMANDS)) {
      startedAt = group.now();
      return true;
    }
    if (replica.nextSlot() != openSlot) {
      openSlot = replica.nextSlot();
      openedAt = group.now();
    }
    boolean awaitsQuorum =
        (leader == group.self() || openSlot < longBelow)
            && group.now() - openedAt > 1
            && replica.votedBallot(openSlot) == replica.promised().packed();
    return group.now() - startedAt < BULK_TICKS_MAX
        && (awaitsQuorum || transfers.isReceiving(leader, BulkLane.VALUES));
  }

  private void restartTimer(int ticks) {
    startedAt = group.now();
    resendTicks = ticks;
    resendAt = group.now() + ticks;
  }

  private void sendBatch(int leader) {
    List<Request> requests = takeBatch();
    if (requests.isEmpty()) {
      return;
    }
    List<Command> commands = new ArrayList<>(requests.size());
    for (Request request : requests) {
      request.sent(Batch.after(next, commands.size()));
      commands.add(command(request));
    }
    byte[] encoded = new Batch(next, answered, commands).encode();
    Sent sent = new Sent(next, new NodeFrame.Forward(encoded), requests);
    answered.clear();
    next = Batch.after(next, commands.size());
    inFlight.add(sent);
    inFlightBytes += encoded.length;
    send(sent, leader);
  }

  private List<Request> takeBatch() {
    List<Request> requests = new ArrayList<>();
    int limit = Formats.commandBytesMax(state.format());
    int length = 0;
    while (!queue.isEmpty()) {
      length += Batch.length((Command) queue.element().operation());
      if (length > Formats.SHORT_BYTES_MAX && !requests.isEmpty()) {
        break;
      }
      Request request = queue.remove();
      if (request.bytes() > limit) {
        request.fail(
            Reason.TOO_LARGE,
            "commands are limited to %s bytes until all members support format %s"
                .formatted(limit, Formats.SECOND));
      } else if (!request.isDone()) {
        requests.add(request);
      }
    }
    return requests;
  }

  private Command command(Request request) {
    if (request.operation() instanceof Command.Claim) {
      return new Command.Claim(sequencer.session());
    }
    return request.operation() instanceof Command.Add add
        ? add.at(group.peers().superseding(add.node(), add.address().address()))
        : (Command) request.operation();
  }

  private void send(Sent sent, int leader) {
    if (leader == group.self()) {
      sequencer.add(sent.frame().batch());
    } else {
      group.forward(leader, sent.first(), sent.frame());
    }
  }

  @Override
  public void executed(RequestId first, List<byte @Nullable []> results) {
    if (!inFlight.isEmpty() && inFlight.element().first().equals(first)) {
      finish(results);
    }
  }

  /** A batch is lost if a later one has overtaken it, so bulk data is no excuse any more. */
  @Override
  public void skipped(RequestId first) {
    if (first.session() == next.session()) {
      startedAt = group.now() - BULK_TICKS_MAX;
    }
  }

  /** Answers the batches that were executed in slots which a snapshot has skipped. */
  public void snapshotInstalled() {
    while (!inFlight.isEmpty() && state.sessions().hasExecuted(inFlight.element().first())) {
      finishFromCache();
    }
  }

  private void finishFromCache() {
    Sent sent = inFlight.element();
    List<byte @Nullable []> results = new ArrayList<>();
    for (int i = 0; i < sent.requests().size(); i++) {
      results.add(state.results().find(Batch.after(sent.first(), i)));
    }
    finish(results);
  }

  private void finish(List<byte @Nullable []> results) {
    Sent sent = inFlight.remove();
    inFlightBytes -= sent.frame().batch().length;
    restartTimer(RESEND_TICKS_MIN);
    boolean mayBeRetried = false;
    for (int i = 0; i < results.size(); i++) {
      Request request = sent.requests().get(i);
      byte[] result = results.get(i);
      if (request.isDone()) {
        mayBeRetried = true;
      } else if (result == null) {
        request.forgotten();
      } else {
        onResult.accept(request, result);
      }
    }
    if (!mayBeRetried) {
      answered.add(sent.first().sequence());
    }
  }
}
