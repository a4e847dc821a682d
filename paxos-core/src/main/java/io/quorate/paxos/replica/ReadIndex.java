package io.quorate.paxos.replica;

import io.quorate.paxos.Lease;
import io.quorate.paxos.QuorumSystem;
import io.quorate.paxos.ReadRules;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Rounds;
import io.quorate.paxos.consensus.Window;
import io.quorate.paxos.membership.Transition;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.state.AppliedState;
import io.quorate.paxos.state.ClientReplies;
import io.quorate.paxos.state.Counts;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Epochs;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Reads that take no slot: the leader answers them from its own state, once that state is known to
 * hold everything that any client could have seen when the read arrived (the read index of Raft:
 * Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 6.4).
 *
 * <p>Three things make the answer linearizable:
 *
 * <ol>
 *   <li><em>The index.</em> Values are chosen in this leader's ballot, in slots that it gave out;
 *       in lower ballots, in slots below the end of its take-over, because every phase-1 quorum
 *       reports them; or in higher ballots. The first two lie below the slot that it gives out
 *       next, which is noted when the read arrives. A lower index would be wrong: another replica
 *       may deliver a slot before the leader does, and answer for it. A leader that may not give
 *       out its next slot, because a new configuration has still to promise it or votes that it
 *       found there are still to be proposed, does not know what was chosen from there on, and
 *       takes no reads. A change that it has not delivered yet cannot govern the index, which is at
 *       most a window ahead ({@link Epochs}).
 *   <li><em>The round.</em> A round of heartbeats that was begun after the read arrived is answered
 *       by members without whom no later leader can have been elected ({@link Rounds}). So nothing
 *       was chosen in a higher ballot, in the index or above, when the read arrived. All reads that
 *       arrive while a round is under way share the next one. The configuration that counts is that
 *       of the index: the first leader that gets something chosen there or above had not delivered
 *       the index before, so its phase 1 has asked that configuration.
 *   <li><em>The state.</em> The leader has delivered every slot below the index.
 * </ol>
 *
 * <p>With a {@link Lease}, grants that members of that configuration gave in earlier rounds and
 * that still bind them take the place of the round: they delay that phase 1.
 *
 * <p>A waiting read is refused if its leader steps down, or if only removed members could confirm
 * its round. The client retries. It changed nothing, so no session remembers it.
 */
final class ReadIndex {

  /** Marks a read that needs no round. */
  private static final long NO_ROUND = -1;

  /**
   * A read that waits.
   *
   * @param index every slot below it must be delivered
   * @param after a later round than this one must be confirmed
   */
  private record Waiting(Value query, long index, long after) {}

  /** What becomes of a read. */
  private enum Fate {
    WAITS,
    ANSWERED,
    REFUSED
  }

  private final ReadRules rules;
  private final int windowSlots;
  private final Epochs configurations;
  private final Learner learner;
  private final Leadership leadership;
  private final Transition transition;
  private final AppliedState appliedState;
  private final ClientReplies replies;
  private final Counts counts;
  private final Window window;
  private ArrayDeque<Waiting> waiting = new ArrayDeque<>(0);

  /** The leadership that reads wait for; meaningless while none waits. */
  private @Nullable Leader asked;

  /** Some read waits for a later round than this one. */
  private long lastAfter = NO_ROUND;

  ReadIndex(
      Member member,
      Leadership leadership,
      Transition transition,
      AppliedState appliedState,
      ClientReplies replies) {
    this.rules = member.config().reads();
    this.windowSlots = member.config().limits().windowSlots();
    this.configurations = member.configurations();
    this.learner = member.learner();
    this.window = member.window();
    this.counts = member.counts();
    this.leadership = leadership;
    this.transition = transition;
    this.appliedState = appliedState;
    this.replies = replies;
  }

  /** Takes a client's read. Even an immediate answer is sent by {@link #settle}. */
  void ask(Value query, EffectSink out) {
    Leader leader = leadership.leader();
    if (!appliedState.hasMachine()) {
      counts.foreign++;
    } else if (leader == null) {
      replies.refuse(query, Reason.NOT_LEADER, leadership.trusted(), out);
    } else if (waiting.size() >= rules.waitingMax() || !transition.admits(leader)) {
      replies.refuse(query, Reason.BUSY, leadership.trusted(), out);
    } else {
      if (asked != leader) {
        asked = leader;
        lastAfter = NO_ROUND;
      }
      assert leader.nextSlot() <= learner.nextSlot() + windowSlots
          : "a change that is not delivered yet could govern slot " + leader.nextSlot();
      long after = isLeased(leader) ? NO_ROUND : leader.rounds().begun();
      lastAfter = Math.max(lastAfter, after);
      waiting.add(new Waiting(query, leader.nextSlot(), after));
    }
  }

  /** True if enough members have granted leases that no other leader can be elected now. */
  private boolean isLeased(Leader leader) {
    Lease lease = rules.lease();
    long index = leader.nextSlot();
    return lease.isOn()
        && !leader.isLeaseReleased()
        && index < learner.nextSlot() + windowSlots // Else its configuration is not yet known.
        && leader.rounds().areFresh(lease.leaderTicks(), configurations.at(index));
  }

  /** True while no read waits, so that there is nothing to {@link #settle}. */
  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Frees the queue's memory if it is empty. */
  void trim() {
    if (waiting.isEmpty()) {
      waiting = new ArrayDeque<>(0);
      asked = null;
    }
  }

  /** After every step: answers the reads that have what they waited for, in their order. */
  void settle(EffectSink out) {
    if (waiting.isEmpty()) {
      return;
    }
    Leader leader = leadership.leader();
    if (leader == null || leader != asked) {
      abandon(out);
      return;
    }
    beginRoundIfWanted(leader, out);
    Waiting next = waiting.peek();
    for (Fate fate = fate(next, leader); fate != Fate.WAITS; fate = fate(next, leader)) {
      waiting.remove();
      settle(next, fate, out);
      next = waiting.peek();
    }
    leader.rounds().want(next != null || rules.lease().isOn());
  }

  private void settle(Waiting read, Fate fate, EffectSink out) {
    if (fate == Fate.ANSWERED) {
      counts.readsAnswered++;
      counts.readsByLease += read.after() == NO_ROUND ? 1 : 0;
      replies.read(read.query(), leadership.trusted(), out);
    } else {
      counts.readsAbandoned++;
      replies.refuse(read.query(), Reason.READ_ABANDONED, leadership.trusted(), out);
    }
  }

  private Fate fate(@Nullable Waiting read, Leader leader) {
    if (read == null) {
      return Fate.WAITS;
    }
    if (isReady(read, leader)) {
      return Fate.ANSWERED;
    }
    return isOfFormerMembers(read) ? Fate.REFUSED : Fate.WAITS;
  }

  /** True if the members that would confirm the round have been removed, and may never answer. */
  private boolean isOfFormerMembers(Waiting read) {
    return read.index() < configurations.epochAt(window.watermark()).fromSlot();
  }

  private boolean isReady(Waiting read, Leader leader) {
    if (learner.nextSlot() < read.index()) {
      return false;
    }
    return read.after() == NO_ROUND
        || read.after() < leader.rounds().confirmed(configurations.at(read.index()));
  }

  /** A read came after the latest round was begun, and no round is under way. */
  private void beginRoundIfWanted(Leader leader, EffectSink out) {
    Rounds rounds = leader.rounds();
    QuorumSystem quorums = configurations.at(waiting.getLast().index());
    if (lastAfter == rounds.begun() && rounds.isConfirmed(quorums) && rounds.begin()) {
      counts.readRounds++;
      if (!rounds.isConfirmed(quorums)) {
        rounds.want(true);
        leadership.heartbeats().ask(leader, out);
      }
    }
  }

  private void abandon(EffectSink out) {
    for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
      settle(next, Fate.REFUSED, out);
    }
  }
}
