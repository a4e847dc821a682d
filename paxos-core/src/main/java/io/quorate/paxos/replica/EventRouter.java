package io.quorate.paxos.replica;

import io.quorate.paxos.Event;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Client;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Read;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.restart.RecoveringMember;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.MemberIndex;
import io.quorate.paxos.state.Records;
import io.quorate.paxos.store.Recovered;
import org.jspecify.annotations.Nullable;

/**
 * Routes each event to the parts of the replica, and ends the step with the work that it has made
 * possible.
 */
public final class EventRouter {

  private final Components parts;
  private final Member member;
  private final MemberIndex members;
  private final MessageFilter filter;
  private final MessageDispatcher dispatcher;
  private int incarnation;

  /** Non-null while this replica is recovering. */
  private @Nullable RecoveringMember recoveringMember;

  /**
   * False if no read, request or hand-over is waiting. Phase 2 messages never start a wait, so in
   * the common case they can skip the end-of-step work.
   */
  private boolean mayWait = true;

  /** Restores the parts from the records of the store. */
  public EventRouter(Components parts, int incarnation, Recovered recovered) {
    this.parts = parts;
    this.member = parts.member;
    this.members = member.members();
    this.filter = new MessageFilter(parts);
    this.dispatcher = new MessageDispatcher(parts);
    this.incarnation = incarnation;
    this.recoveringMember = hasState(recovered) ? null : parts.recoveringMember(incarnation);
    parts.replay.of(recovered, incarnation);
  }

  /** False if the member must recover its state from the others. */
  private boolean hasState(Recovered recovered) {
    boolean isVolatile = !member.records().areKept();
    return isVolatile
        ? incarnation == 1
        : Records.haveBegun(recovered.records())
            || (isAlone()
                && !members.isOpen()
                && !Records.areLost(recovered.records(), members.self()));
  }

  private boolean isAlone() {
    return members.size() == 1;
  }

  public int incarnation() {
    return recoveringMember == null ? incarnation : recoveringMember.incarnation();
  }

  public boolean isRecovering() {
    return recoveringMember != null;
  }

  public boolean mayWait() {
    return mayWait;
  }

  /** A step with a message. */
  public void receive(Envelope envelope, EffectSink out) {
    dispatch(envelope, out);
    parts.delivery.deliver(out);
    // A former leader concludes every step: recordings fix the step in which it merges old votes.
    if (mayWait || parts.handOver.hasGivenWay()) {
      parts.handOver.proceed(out);
      conclude(out);
    }
  }

  /** A step in which a leader proposes its queued requests and then this one, unchecked. */
  public void proposeAtOnce(@Nullable Value value, EffectSink out) {
    parts.requests.proposeAtOnce(value, out);
    parts.delivery.deliver(out);
    if (mayWait) {
      conclude(out);
    }
  }

  /** True if a client's request waits for a slot. */
  public boolean hasQueued() {
    return parts.requests.hasQueued();
  }

  /** A step with any other event. */
  public void step(Event event, EffectSink out) {
    mayWait = true;
    switch (event) {
      case Event.Booted _ -> boot(out);
      case Event.Ticked _ -> tick(out);
      case Event.Proposed(Value value) -> request(value, out);
      case Event.Asked(Value query) -> parts.reads.ask(query, out);
      case Event.HandOver(int node) -> parts.handOver.begin(node, out);
      case Event.Link(int node, boolean up) -> onLink(node, up, out);
      case Event.Received _ -> throw new AssertionError("a message is not routed here");
    }
    parts.delivery.deliver(out);
    conclude(out);
  }

  /** Ends a step with the work that the step has made possible. */
  public void conclude(EffectSink out) {
    RecoveringMember recovering = recoveringMember;
    boolean isAtWork = parts.copies.isUnderWay() || parts.catchUp.isInstalling();
    if (isAtWork) {
      parts.copies.proceed();
      parts.checkpoints.finish(out);
      parts.catchUp.proceed(out);
      parts.copies.release();
      isAtWork = parts.copies.isUnderWay() || parts.catchUp.isInstalling();
    }
    if (recovering == null) {
      if (!parts.storeCheck.isDisowned()) {
        parts.rejoin.merge(out);
      }
      parts.reads.settle(out);
    } else if (recovering.remembers(out)) {
      incarnation = recovering.incarnation();
      recoveringMember = null;
      recovering.early().forEach(value -> parts.requests.request(value, out));
    }
    if (parts.requests.proposeChange(out)) {
      parts.delivery.deliver(out);
    }
    parts.requests.refuseAbandoned(out);
    mayWait =
        isAtWork
            || recoveringMember != null
            || !(parts.reads.isEmpty() && parts.requests.isServed() && parts.handOver.isIdle());
  }

  private void onLink(int node, boolean up, EffectSink out) {
    if (up) {
      parts.leadership.linkUp(node, out);
    } else if (recoveringMember == null && parts.rejoin.mayElect()) {
      parts.election.linkDown(node, out);
    }
  }

  private void boot(EffectSink out) {
    RecoveringMember recovering = recoveringMember;
    if (recovering != null && member.records().areKept()) {
      member.records().begins(out);
    }
    member.records().started(incarnation, out);
    if (incarnation != 1 && member.records().areKept()) {
      parts.replay.tell(out);
      parts.delivery.tellConfigurations(out);
    }
    if (recovering != null) {
      recovering.boot(out);
    } else if (incarnation == 1 && (isAlone() || !member.records().areKept())) {
      parts.leadership.boot(out);
    } else {
      if (incarnation == 1) {
        // The store may be an early copy, so an unknown leader may hold a lease.
        parts.leadership.leaseGrant().startedAgain();
      } else {
        parts.leadership.forgets(out);
      }
      parts.rejoin.begin(parts.storeCheck.describe(), out);
      // A checkpoint may hold the next decisions. Nobody would be asked for them again.
      parts.delivery.deliverKnown(out);
    }
  }

  private void tick(EffectSink out) {
    if (recoveringMember != null) {
      recoveringMember.tick(out);
      return;
    }
    if (parts.storeCheck.isDisowned()) {
      return;
    }
    parts.leadership.tick();
    parts.rejoin.tick(out);
    Leader leader = parts.leadership.leader();
    if (leader != null) {
      parts.proposer.tick(leader, out);
      parts.requests.tick(leader, out);
      parts.transition.tick(leader, out);
      parts.proposer.checkQuorum(leader, parts.transition.isBlocked(leader), out);
      parts.handOver.tick(out);
      parts.retirement.tick(leader, out);
    } else {
      parts.election.tick(parts.rejoin.mayElect(), out);
    }
    parts.catchUp.tick(out);
    parts.preferredLeader.tick(out);
    parts.checkpoints.beginIfDue(out);
  }

  private void dispatch(Envelope envelope, EffectSink out) {
    if (!filter.isOfGroup(envelope)) {
      return;
    }
    if (envelope.message() instanceof Client client) {
      request(client.value(), out);
    } else if (envelope.message() instanceof Read read) {
      mayWait = true;
      parts.reads.ask(read.query(), out);
    } else {
      receiveFromMember(envelope, out);
    }
  }

  private void request(Value value, EffectSink out) {
    mayWait = true;
    if (recoveringMember != null) {
      recoveringMember.request(value, out);
    } else if (isStoreInDoubt()) {
      parts.requests.refuse(value, Reason.NOT_LEADER, out);
    } else {
      parts.requests.request(value, out);
    }
  }

  /** Its sessions may be another group's, and must not answer a request that looks repeated. */
  private boolean isStoreInDoubt() {
    return parts.leadership.leader() == null
        && (!parts.rejoin.mayVote()
            || parts.storeCheck.isDisowned()
            || (parts.leadership.trusted() == 0 && parts.identity.cluster().isDisputed()));
  }

  /** Phase 2 is nearly all traffic, so it has its own path, small enough to be inlined. */
  private void receiveFromMember(Envelope envelope, EffectSink out) {
    int sender = envelope.sender();
    int index = members.admit(sender);
    if (!filter.admits(index, envelope, recoveringMember, out)) {
      return;
    }
    if (envelope.message() instanceof Learn learn) {
      parts.storeCheck.history(index).voted(learn.slot());
      parts.phase2.onLearn(index, learn);
    } else if (envelope.message() instanceof Accept accept) {
      parts.phase2.onAccept(sender, accept, out);
    } else {
      mayWait = true;
      dispatcher.take(sender, index, filter.withoutEarlyRound(envelope), out);
    }
  }

  /** The number of coming ticks that have no effects, unless another event intervenes. */
  public int quietTicks() {
    return parts.storeCheck.isDisowned()
        ? Integer.MAX_VALUE
        : Math.min(parts.rejoin.quietTicks(), quietTicksOfRoles());
  }

  private int quietTicksOfRoles() {
    boolean waits =
        recoveringMember != null
            || mayWait
            || parts.catchUp.isBehind()
            || parts.catchUp.server().owesAnswers()
            || parts.checkpoints.areDue();
    if (waits || member.config().reads().lease().isOn()) {
      return 0;
    }
    Leader leader = parts.leadership.leader();
    if (leader == null) {
      return parts.election.quietTicks();
    }
    boolean isChanging =
        parts.preferredLeader.isSought()
            || parts.retirement.isDue()
            || parts.requests.hasWaitingChange()
            || !parts.transition.isOver(leader);
    return isChanging ? 0 : parts.proposer.quietTicks(leader);
  }

  /** The most urgent problem that needs an operator; null if none is known. */
  public @Nullable String trouble() {
    @Nullable String[] objections = {
      parts.storeCheck.objection(),
      parts.identity.cluster().objection(),
      parts.rules.objection(),
      recoveringMember == null ? null : recoveringMember.objection(),
      parts.catchUp.isBehind() ? parts.rules.unconfirmed() : null,
      parts.catchUp.objection(),
      parts.copies.objection()
    };
    for (String objection : objections) {
      if (objection != null) {
        return objection;
      }
    }
    return null;
  }
}
