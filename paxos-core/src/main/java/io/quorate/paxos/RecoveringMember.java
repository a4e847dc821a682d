package io.quorate.paxos;

import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Ack;
import io.quorate.paxos.message.Message.Canvass;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.Client;
import io.quorate.paxos.message.Message.Fetch;
import io.quorate.paxos.message.Message.Join;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Nack;
import io.quorate.paxos.message.Message.Piece;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Read;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.message.Message.Repair;
import io.quorate.paxos.message.Message.Reply;
import io.quorate.paxos.message.Message.Support;
import io.quorate.paxos.message.Message.Trust;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The behaviour of a replica during {@link Recovery}: it learns chosen values and has no other
 * role.
 */
final class RecoveringMember {

  private static final int EARLY_MOST = 1 << 10;

  private final Leadership leadership;
  private final Ordering ordering;
  private final Proposer proposer;
  private final CatchUp catchUp;
  private final Reads reads;
  private final Window window;
  private final Member member;
  private final Checkpoints checkpoints;
  private final Recovery recovery;

  /** Requests that the first leader holds until the group begins. */
  private final ArrayDeque<Value> early = new ArrayDeque<>();

  RecoveringMember(Components parts, int incarnation) {
    this.member = parts.member;
    this.leadership = parts.leadership;
    this.ordering = parts.ordering;
    this.proposer = parts.proposer;
    this.catchUp = parts.catchUp;
    this.reads = parts.reads;
    this.checkpoints = parts.checkpoints;
    this.window = member.window();
    this.recovery = new Recovery(member, catchUp, incarnation);
  }

  /** Handles any event except a message. */
  void take(Event event, Effects out) {
    switch (event) {
      case Event.Booted booted -> {
        if (member.records().areKept()) {
          if (member.learner().nextSlot() == 0) {
            member.cluster().open(isOfAnExistingGroup());
          }
        } else {
          leadership.forgets(out);
        }
        recovery.begin(out);
      }
      case Event.Ticked ticked -> {
        leadership.tick();
        recovery.tick(out);
        catchUp.tick(out);
        checkpoints.beginIfDue(out);
      }
      case Event.Proposed proposed -> request(proposed.value(), out);
      case Event.Asked asked -> reads.ask(asked.query(), out);
      // These concern only leaders and followers.
      case Event.HandOver _, Event.Link _ -> {}
      case Event.Received received -> throw new AssertionError("a message is overheard");
    }
  }

  /** The first leader of a group that has not begun queues the request; others refuse it. */
  void request(Value value, Effects out) {
    ReplicaConfig config = member.config();
    boolean isToLead = config.firstLeader() == config.self() && member.records().areKept();
    if (isToLead && learnsNothing() && early.size() < EARLY_MOST) {
      early.add(value);
    } else {
      proposer.refuse(value, Reason.NOT_LEADER, out);
    }
  }

  /** True if the store began with {@link Bootstrap#existingGroup}, which lists every founder. */
  private boolean isOfAnExistingGroup() {
    return member.config().initial().acceptors().stream()
        .map(member.members()::indexOf)
        .allMatch(member.incarnationTracker()::hasTakenPart);
  }

  private boolean learnsNothing() {
    return member.learner().nextSlot() == 0 && !recovery.hasLostPromises();
  }

  /** Removes and returns the queued requests. */
  List<Value> early() {
    List<Value> taken = List.copyOf(early);
    early.clear();
    return taken;
  }

  /** Why the recovery does not finish, for the operator; null if nothing is wrong. */
  @Nullable String objection() {
    return recovery.hasLostPromises()
        ? "it has lost its disk, and what it had promised: take its vote away, add it as a learner,"
            + " and then give it a vote again"
        : recovery.objection();
  }

  /** Which start of the node this is. */
  int incarnation() {
    return recovery.incarnation();
  }

  /** Discards the answer of a member's earlier incarnation. */
  void voidAnswer(int index) {
    recovery.voidAnswer(index);
  }

  /** Handles answers to its questions, and messages that reveal chosen values. */
  void overhear(int sender, int index, Message message, Effects out) {
    switch (message) {
      case Message.Recover recover -> {
        // A durable member that has its store also asks for later pages.
        if (recover.fromSlot() == 0 || !member.records().areKept()) {
          recovery.asks(index, out);
        }
      }
      case Repair _, Fetch _ -> {}
      case Message.Recovered page -> recovery.onPage(sender, index, page, out);
      case Chosen chosen -> catchUp.onChosen(sender, chosen, out);
      case Piece piece -> catchUp.onPiece(sender, piece, out);
      case Accept accept -> ordering.overhear(sender, accept, out);
      case Learn learn -> ordering.onLearn(index, learn);
      case Trust trust -> {
        if (leadership.owns(sender, trust.ballot())) {
          window.raise(trust.watermark());
          catchUp.chosenBelow(trust.chosenBelow(), index);
          if (recovery.hasLostPromises()) {
            leadership.overhear(trust.ballot(), out);
          }
        }
      }
      case Prepare _, Promise _, Nack _, Join _, Ack _, Canvass _, Support _ -> {}
      case Message.HandOver _, Client _, Read _, Reply _, Refusal _ -> {}
    }
    // A recovering member sends only these requests.
    boolean asks =
        message instanceof Message.Recover || message instanceof Repair || message instanceof Fetch;
    if (!asks) {
      recovery.remembers(index, out);
    }
  }

  /** Ends the recovery if it is complete, and returns whether it was. */
  boolean remembers(Effects out) {
    if (!recovery.isOver()) {
      if (!early.isEmpty() && !learnsNothing()) {
        early().forEach(value -> proposer.refuse(value, Reason.NOT_LEADER, out));
      }
      return false;
    }
    if (!checkpoints.prepare()) {
      return false;
    }
    boolean isFirst = recovery.isFirst();
    recovery.end(out);
    if (member.records().areKept()) {
      begin(out);
    }
    if (isFirst && incarnation() == 1) {
      leadership.boot(out);
    } else {
      leadership.returns(out);
    }
    return true;
  }

  /** Stores the recovered state and the rules, before others can rely on this member. */
  private void begin(Effects out) {
    member.records().begun();
    checkpoints.take(out);
  }
}
