package io.quorate.paxos;

import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Client;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Read;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.role.Leader;
import io.quorate.paxos.store.Recovered;
import org.jspecify.annotations.Nullable;

/**
 * Routes each event to the parts of the replica, and ends the step with the work that it has made
 * possible.
 */
final class EventRouter {

  private final Components parts;
  private final Member member;
  private final Members members;
  private final int group;
  private int incarnation;

  /** Non-null while this replica is recovering. */
  private @Nullable RecoveringMember recoveringMember;

  /**
   * False if no read, request or hand-over is waiting. Phase 2 messages never start a wait, so in
   * the common case they can skip the end-of-step work.
   */
  private boolean mayWait = true;

  EventRouter(Components parts, int incarnation, Recovered recovered) {
    this.parts = parts;
    this.member = parts.member;
    this.members = member.members();
    this.group = member.config().group();
    this.incarnation = incarnation;
    this.recoveringMember = hasState(recovered) ? null : new RecoveringMember(parts, incarnation);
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

  int incarnation() {
    return recoveringMember == null ? incarnation : recoveringMember.incarnation();
  }

  @Nullable RecoveringMember recoveringMember() {
    return recoveringMember;
  }

  /** A step with a message. */
  void receive(Envelope envelope, Effects out) {
    dispatch(envelope, out);
    parts.delivery.deliver(out);
    if (mayWait) {
      parts.handOver.proceed(out);
      conclude(out);
    }
  }

  /** A step with any other event. */
  void step(Event event, Effects out) {
    RecoveringMember recovering = recoveringMember;
    mayWait = true;
    if (event instanceof Event.Proposed(Value value)) {
      request(value, out);
    } else if (event instanceof Event.Booted) {
      boot(out);
    } else if (recovering == null) {
      take(event, out);
    } else {
      recovering.take(event, out);
    }
    parts.delivery.deliver(out);
    conclude(out);
  }

  /** Ends a step with the work that the step has made possible. */
  void conclude(Effects out) {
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
      recovering.early().forEach(value -> parts.proposer.request(value, out));
    }
    if (parts.proposer.proposeChange(out)) {
      parts.delivery.deliver(out);
    }
    parts.proposer.refuseAbandoned(out);
    mayWait =
        isAtWork
            || recoveringMember != null
            || !(parts.reads.isEmpty() && parts.proposer.isServed() && parts.handOver.isIdle());
  }

  private void take(Event event, Effects out) {
    switch (event) {
      case Event.Ticked ticked -> tick(out);
      case Event.HandOver(int node) -> parts.handOver.begin(node, out);
      case Event.Link(int node, boolean up) -> {
        if (up) {
          parts.leadership.linkUp(node, out);
        } else if (parts.rejoin.mayElect()) {
          parts.election.linkDown(node, out);
        }
      }
      case Event.Asked asked -> parts.reads.ask(asked.query(), out);
      case Event.Booted _, Event.Proposed _, Event.Received _ ->
          throw new AssertionError("routed before");
    }
  }

  private void boot(Effects out) {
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
      recovering.take(new Event.Booted(), out);
    } else if (incarnation == 1 && (isAlone() || !member.records().areKept())) {
      parts.leadership.boot(out);
    } else {
      if (incarnation == 1) {
        parts.leadership.bootFirst();
      } else {
        parts.leadership.forgets(out);
      }
      parts.rejoin.begin(parts.storeCheck.describe(), out);
    }
  }

  private void tick(Effects out) {
    if (parts.storeCheck.isDisowned()) {
      return;
    }
    parts.leadership.tick();
    parts.rejoin.tick(out);
    Leader leader = parts.leadership.leader();
    if (leader != null) {
      parts.proposer.tick(leader, out);
      parts.handOver.tick(out);
      parts.retirement.tick(leader, out);
    } else {
      parts.election.tick(parts.rejoin.mayElect(), out);
    }
    parts.catchUp.tick(out);
    parts.preferredLeader.tick(out);
    parts.checkpoints.beginIfDue(out);
  }

  private void dispatch(Envelope envelope, Effects out) {
    if (envelope.group() != group) {
      member.counters().foreign++;
    } else if (envelope.message() instanceof Client client) {
      request(client.value(), out);
    } else if (envelope.message() instanceof Read read) {
      mayWait = true;
      parts.reads.ask(read.query(), out);
    } else {
      receiveFromMember(envelope, out);
    }
  }

  private void request(Value value, Effects out) {
    mayWait = true;
    if (recoveringMember != null) {
      recoveringMember.request(value, out);
    } else if (isStoreInDoubt()) {
      parts.proposer.refuse(value, Reason.NOT_LEADER, out);
    } else {
      parts.proposer.request(value, out);
    }
  }

  /** Its sessions may be another group's, and must not answer a request that looks repeated. */
  private boolean isStoreInDoubt() {
    return parts.leadership.leader() == null
        && (!parts.rejoin.mayVote()
            || parts.storeCheck.isDisowned()
            || (parts.leadership.trusted() == 0 && member.cluster().isDisputed()));
  }

  private void receiveFromMember(Envelope envelope, Effects out) {
    int sender = envelope.sender();
    int index = members.admit(sender);
    if (!parts.peerFilter.admits(index, envelope, recoveringMember, out)) {
      return;
    }
    parts.election.heardMember();
    if (recoveringMember == null) {
      route(sender, index, envelope, out);
    } else {
      recoveringMember.overhear(sender, index, envelope.message(), out);
    }
  }

  /** Phase 2 is nearly all traffic, so it has its own path, small enough to be inlined. */
  private void route(int sender, int index, Envelope envelope, Effects out) {
    if (!parts.rejoin.isOver()) {
      parts.rejoin.heard(index, envelope.message(), out);
      if (parts.rejoin.isTooEarly(envelope.message())) {
        return; // The sender will ask again.
      }
    }
    if (envelope.message() instanceof Learn learn) {
      parts.storeCheck.history(index).voted(learn.slot());
      parts.ordering.onLearn(index, learn);
    } else if (envelope.message() instanceof Accept accept) {
      parts.ordering.onAccept(sender, accept, out);
    } else {
      mayWait = true;
      parts.dispatcher.take(sender, index, parts.rejoin.withoutEarlyRound(envelope), out);
    }
  }

  int quietTicksOfRoles() {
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
    return parts.preferredLeader.isSought() || parts.retirement.isDue()
        ? 0
        : parts.proposer.quietTicks(leader);
  }
}
