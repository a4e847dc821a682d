package io.quorate.paxos.replica;

import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Acceptor;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Proposer;
import io.quorate.paxos.consensus.Window;
import io.quorate.paxos.machine.Sessions;
import io.quorate.paxos.membership.Reconfiguration;
import io.quorate.paxos.membership.Transition;
import io.quorate.paxos.membership.WaitingChange;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.state.AppliedState;
import io.quorate.paxos.state.ClientReplies;
import io.quorate.paxos.state.Counts;
import io.quorate.paxos.state.EffectSink;
import org.jspecify.annotations.Nullable;

/**
 * The requests of clients, up to the point where the {@link Proposer} gives them a slot. A request
 * is answered from its session, refused, queued or proposed.
 */
final class ClientRequests {

  private final Acceptor acceptor;
  private final Learner learner;
  private final Window window;
  private final Leadership leadership;
  private final Proposer proposer;
  private final Transition transition;
  private final Reconfiguration reconfiguration;
  private final AppliedState appliedState;
  private final ClientReplies replies;
  private final RequestQueue requestQueue;
  private final WaitingChange waitingChange;
  private final Counts counts;
  private final int inFlightSlots;

  ClientRequests(
      Member member,
      Leadership leadership,
      Proposer proposer,
      Transition transition,
      Reconfiguration reconfiguration,
      AppliedState appliedState,
      ClientReplies replies) {
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.window = member.window();
    this.leadership = leadership;
    this.proposer = proposer;
    this.transition = transition;
    this.reconfiguration = reconfiguration;
    this.appliedState = appliedState;
    this.replies = replies;
    this.requestQueue = new RequestQueue(member.config().limits());
    this.waitingChange = new WaitingChange(member, leadership, replies);
    this.counts = member.counts();
    this.inFlightSlots = member.config().limits().inFlightSlots();
  }

  /** Takes a client's request to order a value. */
  void request(Value value, EffectSink out) {
    Sessions.Admission known = appliedState.look(value);
    switch (known) {
      case REPEATED -> replies.reply(value, leadership.trusted(), out);
      case STALE -> refuse(value, Reason.STALE, out);
      case FRESH, EXPIRED -> {
        Leader leader = leadership.leader();
        if (leader == null) {
          refuse(value, Reason.NOT_LEADER, out);
        } else if (known == Sessions.Admission.EXPIRED) {
          // This holds even if this node lags, because the horizon never decreases.
          replies.expired(value, leader.ballot().node(), out);
        } else if (!window.fits(value)) {
          refuse(value, Reason.TOO_LARGE, out);
        } else if (leader.pendingRequests().contains(value)) {
          return; // It has its slot already.
        } else {
          takeIn(leader, value, out);
        }
      }
    }
  }

  /** Proposes the queued requests without waiting for full batches, and then a value, if any. */
  void proposeAtOnce(@Nullable Value value, EffectSink out) {
    Leader leader = leadership.leader();
    while (leader != null && mayProposeQueued(leader, out)) {
      proposer.proposeNext(leader, requestQueue.next(), out);
    }
    if (leader != null && value != null && proposer.opensNextSlot(leader, out)) {
      leader.pendingRequests().add(value);
      proposer.proposeNext(leader, value, out);
    }
  }

  boolean hasQueued() {
    return !requestQueue.isEmpty();
  }

  /** Proposes a request, queues it, or refuses it if the queue is full. */
  private void takeIn(Leader leader, Value value, EffectSink out) {
    proposeChange(leader, out);
    if (value.isChange()) {
      takeInChange(leader, value, out);
    } else if (!leader.isPaused()
        && requestQueue.isEmpty()
        && !gathers(leader)
        && hasRoom(leader, out)) {
      leader.pendingRequests().add(value);
      proposer.proposeNext(leader, value, out);
    } else if (leader.isPaused() || requestQueue.isFull()) {
      refuse(value, Reason.BUSY, out);
    } else {
      leader.pendingRequests().add(value);
      requestQueue.add(leader, value);
      proposeFullBatches(leader, out);
    }
  }

  /** A change overtakes other requests, and waits until the group can go on with it. */
  private void takeInChange(Leader leader, Value change, EffectSink out) {
    Reason reason =
        waitingChange.isAheadOf(change) ? Reason.CHANGING : reconfiguration.refusal(leader, change);
    if (reason == null && !leader.isPaused()) {
      waitingChange.begin(leader, change, out);
      proposeChange(leader, out);
    } else {
      waitingChange.forget(change);
      refuse(change, reason == null ? Reason.BUSY : reason, out);
    }
  }

  /** Proposes the waiting change if it is ready. */
  private void proposeChange(Leader leader, EffectSink out) {
    if (waitingChange.isReady(leader) && !leader.isPaused() && hasRoom(leader, out)) {
      Value change = waitingChange.take();
      Reason reason = reconfiguration.refusal(leader, change);
      if (reason == null) {
        leader.pendingRequests().add(change);
        proposer.proposeNext(leader, change, out);
      } else {
        refuse(change, reason, out);
      }
    }
  }

  /** Proposes queued requests while slots are free. */
  private void proposeWaiting(Leader leader, EffectSink out) {
    proposeChange(leader, out);
    while (!gathers(leader) && mayProposeQueued(leader, out)) {
      proposer.proposeNext(leader, requestQueue.next(), out);
    }
    proposeFullBatches(leader, out);
  }

  /** A full batch gains nothing by waiting. */
  private void proposeFullBatches(Leader leader, EffectSink out) {
    while (requestQueue.hasFullBatch() && gathers(leader) && mayProposeQueued(leader, out)) {
      counts.fullBatches++;
      proposer.proposeNext(leader, requestQueue.next(), out);
    }
  }

  private boolean mayProposeQueued(Leader leader, EffectSink out) {
    return !requestQueue.isEmpty() && !leader.isPaused() && hasRoom(leader, out);
  }

  /** True while requests wait for others to share their slot. */
  private boolean gathers(Leader leader) {
    return requestQueue.gathersBehind(inFlight(leader));
  }

  private long inFlight(Leader leader) {
    return leader.nextSlot() - learner.nextSlot();
  }

  /** True while no request waits for a slot. */
  boolean isServed() {
    return requestQueue.isEmpty() && waitingChange.isEmpty();
  }

  /** Proposes the waiting change if this step has made it ready; returns false if none waits. */
  boolean proposeChange(EffectSink out) {
    Leader leader = leadership.leader();
    if (leader == null || waitingChange.isEmpty()) {
      return false;
    }
    proposeChange(leader, out);
    return true;
  }

  /** Refuses the waiting requests if their leader has stepped down in this step. */
  void refuseAbandoned(EffectSink out) {
    waitingChange.refuseAbandoned(out);
    if (requestQueue.isEmpty()) {
      return;
    }
    for (Value value : requestQueue.abandoned(leadership.leader())) {
      refuse(value, Reason.NOT_LEADER, out);
    }
  }

  void refuse(Value value, Reason reason, EffectSink out) {
    replies.refuse(value, reason, leadership.trusted(), out);
  }

  /** True if the leader may propose another slot. */
  private boolean hasRoom(Leader leader, EffectSink out) {
    return inFlight(leader) < inFlightSlots
        && transition.mayGiveOut(leader)
        && proposer.opensNextSlot(leader, out);
  }

  /** One tick of the leader. It ends the wait of a batch that is not full. */
  void tick(Leader leader, EffectSink out) {
    proposeWaiting(leader, out);
    if (mayProposeQueued(leader, out)) {
      proposer.proposeNext(leader, requestQueue.next(), out);
    }
    waitingChange.tick(leader, out);
  }

  /** True while a configuration change waits to be proposed. */
  boolean hasWaitingChange() {
    return !waitingChange.isEmpty();
  }

  /**
   * Fills the slots that have become free, now that the leader has delivered all below this one.
   */
  void goOn(Leader leader, long slot, EffectSink out) {
    if (proposer.goesOn(leader, slot, out)) {
      transition.proceed(leader, out);
      proposeWaiting(leader, out);
    }
  }

  /** Goes on with a change that has waited for the progress of the member with this index. */
  void onAck(int member, EffectSink out) {
    Leader leader = leadership.leader();
    if (leader != null && transition.onAck(leader, member, out) && leader == leadership.leader()) {
      proposeWaiting(leader, out);
    }
  }

  /** A snapshot has taken this node to the slot. */
  void skippedTo(long slot, EffectSink out) {
    Leader leader = leadership.leader();
    if (leader != null && leader.nextSlot() < slot) {
      leadership.abdicate(out); // Others have chosen slots that it has not given out.
    } else if (leader != null) {
      requestQueue.rebuildPending(leader, slot, acceptor);
    }
  }

  /** Frees what only a busy leader needs. */
  void trim() {
    requestQueue.trim();
    Leader leader = leadership.leader();
    if (leader != null && leader.pendingRequests().size() == 0) {
      leader.pendingRequests().clear();
    }
  }
}
