package io.quorate.paxos.membership;

import io.quorate.paxos.Configurations.Epoch;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Acceptor;
import io.quorate.paxos.consensus.Candidate;
import io.quorate.paxos.consensus.Heartbeats;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Proposer;
import io.quorate.paxos.consensus.Window;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.state.Counts;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings the next configuration into force after the leader has delivered the change. The leader
 * runs phase 1 of its ballot with the new acceptors while it keeps ordering in the old
 * configuration's slots. Once they have promised and have delivered the change, it fills the rest
 * of those slots with one range of no-ops. Clients wait about four round trips for that.
 *
 * <p>Phase 1 is needed because an earlier leader may already have proposed in the new slots. Votes
 * found there are proposed again first ("Paxos Made Simple", section 2.2). Until a quorum has
 * promised, clients get no slot of the new configuration.
 *
 * <p>The old configuration's last value is proposed only when enough new acceptors have all earlier
 * slots to continue alone. So that holds whenever any member sees the new configuration in force.
 */
public final class Transition {

  /** Values are proposed here only while fewer slots than this are in flight. */
  private static final int FILL_SLOTS = 256;

  /** A follower may learn a value later than the leader, so each is asked again a few times. */
  private static final int REPEATED_QUESTIONS = 3;

  private static final long NO_GOAL = -1;

  private final ReplicaConfig config;
  private final MemberIndex members;
  private final Epochs configurations;
  private final Acceptor acceptor;
  private final Learner learner;
  private final int fillSlots;
  private final Window window;
  private final Supplier<Incarnations> incarnations;
  private final Counts counts;
  private final int rulesHash;
  private final Leadership leadership;
  private final Proposer proposer;

  /** The leadership that runs this transition; a later one starts over. */
  private @Nullable Leader leader;

  /** Phase 1 for the newest configuration; null before and after. */
  private @Nullable Candidate asking;

  /**
   * What phase 1 has found; null if there was nothing, or all of it is proposed. Until then nothing
   * else may be proposed in its slots, and no other phase 1 takes its place: there may be a change
   * among what was found, which is delivered before the rest is proposed.
   */
  private @Nullable Candidate found;

  private long foundEnd;
  private int repeatIn;

  /** The {@link #goal} for which the followers were last asked for their progress. */
  private long askedFor = NO_GOAL;

  private int questionsLeft;
  private boolean usesRanges = true;

  /** The value of {@link Epochs#changes} for which nothing is left to do. */
  private int done = -1;

  public Transition(Member member, Leadership leadership, Proposer proposer) {
    this.config = member.config();
    this.members = member.members();
    this.configurations = member.configurations();
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.fillSlots = Math.min(FILL_SLOTS, member.config().limits().inFlightSlots());
    this.window = member.window();
    this.incarnations = member.incarnations();
    this.counts = member.counts();
    this.rulesHash = member.rulesHash();
    this.leadership = leadership;
    this.proposer = proposer;
  }

  /** Without ranges, each idle slot gets a no-op of its own. */
  public void useRanges(boolean areUsed) {
    usesRanges = areUsed;
  }

  /** The first slot whose acceptors have not promised yet; beyond all slots if there is none. */
  long authorityEnd(Leader leading) {
    return configurations.endOf(leading.version());
  }

  /** True if the leader may use its next slot for a client's value. */
  public boolean admits(Leader leading) {
    long slot = leading.nextSlot();
    boolean taken = found != null && slot >= found.fromSlot() && slot < foundEnd;
    return !taken && slot < authorityEnd(leading);
  }

  /** True if the leader's next slot may be given to a client now. */
  public boolean mayGiveOut(Leader leading) {
    return admits(leading) && !isBlocked(leading) && !isRangeDue(leading);
  }

  /** True if the leader's next proposal is to fill the rest of the old configuration's slots. */
  private boolean isRangeDue(Leader leading) {
    long end = configurations.newest().fromSlot();
    return leading.nextSlot() < end
        && usesRanges
        && authorityEnd(leading) == Long.MAX_VALUE
        && window.isOpen(end - 1);
  }

  /** True if the next proposal would end a configuration, and the next one is not ready yet. */
  private boolean isTooEarly(Leader leading) {
    Epoch next = configurations.newest();
    long slot = leading.nextSlot();
    return (slot == next.fromSlot() - 1 || isRangeDue(leading))
        && next.quorums()
                .reachedInEveryPhase1Quorum(leading.followers().deliveredBelow(learner.nextSlot()))
            < slot;
  }

  /**
   * The slot that the followers must reach before the change can go on: first the slot after the
   * change, then the slot of the last old value, and then the first new slot.
   */
  private long goal(Leader leading) {
    long end = configurations.newest().fromSlot();
    if (leading.nextSlot() >= end) {
      return window.watermark() < end ? end : NO_GOAL;
    }
    if (!window.isOpen(end - 1)) {
      return end - config.limits().windowSlots();
    }
    return isTooEarly(leading) ? leading.nextSlot() : NO_GOAL;
  }

  /** Asks for the followers' progress without waiting for a heartbeat, once for each goal. */
  private void requestProgress(Leader leading, EffectSink out) {
    long goal = goal(leading);
    if (goal != NO_GOAL && goal != askedFor && learner.nextSlot() >= goal) {
      ask(leading, goal, out);
    }
  }

  private void ask(Leader leading, long goal, EffectSink out) {
    askedFor = goal;
    questionsLeft = REPEATED_QUESTIONS * members.size();
    leadership.heartbeats().send(leading, out);
  }

  /**
   * True if the leader can give nothing out because it waits for the next configuration. Followers
   * have no room for the slots after a range until they have delivered it.
   */
  public boolean isBlocked(Leader leading) {
    return leading.nextSlot() >= authorityEnd(leading)
        || window.watermark() < leading.rangeEnd()
        || isTooEarly(leading);
  }

  /** True if nothing is left to be done for any change of the group that is known. */
  public boolean isOver(Leader leading) {
    return leader == leading && done == configurations.changes();
  }

  /** Does what can be done now; to be called when something was delivered, or time has passed. */
  public void proceed(Leader leading, EffectSink out) {
    if (isOver(leading)) {
      return; // As with nearly every slot.
    }
    if (leader != leading) {
      leader = leading;
      asking = null;
      found = null;
      askedFor = NO_GOAL;
      done = -1;
    }
    if (authorityEnd(leading) != Long.MAX_VALUE && asking == null && found == null) {
      prepare(leading, out);
    }
    fill(leading, out);
  }

  /**
   * Takes the answer of the member with this index to a heartbeat.
   *
   * @return false if nothing was waiting for it
   */
  public boolean onAck(Leader leading, int member, EffectSink out) {
    long goal = isOver(leading) ? NO_GOAL : goal(leading);
    if (goal == NO_GOAL) {
      return false;
    }
    Heartbeats heartbeats = leadership.heartbeats();
    if (window.watermark() < goal && heartbeats.possibleWatermark(leading) >= goal) {
      heartbeats.send(leading, out); // The followers need the watermark too.
    } else if (goal == askedFor
        && questionsLeft > 0
        && leading.followers().deliveredBelow(member) < goal) {
      questionsLeft--;
      heartbeats.sendTo(members.node(member), leading, out);
    }
    proceed(leading, out);
    return true;
  }

  /** One tick of the leader. */
  public void tick(Leader leading, EffectSink out) {
    proceed(leading, out);
    Candidate open = asking;
    if (open != null && --repeatIn <= 0) {
      repeatPrepare(open, out);
    }
  }

  // ---------------------------------------------------------------- phase 1

  private void prepare(Leader leading, EffectSink out) {
    Epoch next = configurations.newest();
    if (next.configuration().version() != leading.version() + 1) {
      leadership.abdicate(out); // A higher ballot has made a further change.
      return;
    }
    Candidate open =
        new Candidate(
            leading.ballot(),
            null,
            next.fromSlot(),
            config.limits().windowSlots(),
            List.of(next),
            rulesHash);

    asking = open;
    leading.followers().expect(next.quorums());
    ask(leading, goal(leading), out); // New members learn who leads, and start to catch up.
    int self = members.selfIndex();
    while (!open.isComplete(self)) {
      open.countPromise(
          self,
          acceptor.page(open.nextPrepare(self).fromSlot(), window.watermark(), incarnations.get()));
    }
    repeatPrepare(open, out);
    finish(leading, open, out);
  }

  private void repeatPrepare(Candidate open, EffectSink out) {
    repeatIn = config.timing().retransmitTicks();
    for (int node : configurations.newest().configuration().acceptors()) {
      int member = members.indexOf(node);
      if (!open.isComplete(member)) {
        out.add(new Effect.Send(node, open.nextPrepare(member)));
      }
    }
  }

  /**
   * Handles a promise for the next configuration.
   *
   * @return the slot that this node must catch up to, if it is too far behind to lead; otherwise 0
   */
  public long onPromise(int sender, int member, Promise promise, EffectSink out) {
    Leader leading = leader;
    Candidate open = asking;
    if (leading == null
        || open == null
        || leading != leadership.leader()
        || !open.countPromise(member, promise)) {
      return 0;
    }
    window.raise(promise.watermark());
    if (open.isTooFarBehind()) {
      asking = null;
      leadership.abdicate(out);
      return open.chosenBelow();
    }
    if (!open.isComplete(member)) {
      out.add(new Effect.Send(sender, open.nextPrepare(member)));
    }
    finish(leading, open, out);
    return 0;
  }

  /** Discards the promise of a member's earlier incarnation. */
  public void voidMessagesOf(int member) {
    if (asking != null) {
      asking.voidPromise(member);
    }
  }

  private void finish(Leader leading, Candidate open, EffectSink out) {
    if (open.hasQuorum()) {
      asking = null;
      leading.promisedUpTo(open.version());
      foundEnd = Math.max(open.votesEnd(), learner.end());
      found = foundEnd > open.fromSlot() ? open : null;
      counts.changeVotesFound += open.votesEnd() - open.fromSlot();
      fill(leading, out);
    }
  }

  // ---------------------------------------------------------------- up to activation

  private void fill(Leader leading, EffectSink out) {
    if (leading != leadership.leader()) {
      return;
    }
    requestProgress(leading, out); // Its heartbeat may open the window.
    long first = configurations.newest().fromSlot();
    long end = Math.max(first, found == null ? 0 : foundEnd);
    while (leading.nextSlot() < end && mayFill(leading)) {
      Value value = valueFor(leading.nextSlot());
      proposer.proposeAnew(leading, leading.takeSlots(value), value, out);
    }
    requestProgress(leading, out);
    if (leading.nextSlot() >= foundEnd) {
      found = null;
    }
    if (authorityEnd(leading) == Long.MAX_VALUE && found == null && window.watermark() >= first) {
      done = configurations.changes();
    }
  }

  private Value valueFor(long slot) {
    Value chosen = learner.chosen(slot);
    if (chosen != null) {
      return chosen;
    }
    if (found != null && slot >= found.fromSlot()) {
      return found.valueFor(slot);
    }
    return usesRanges ? Value.noop(configurations.newest().fromSlot() - slot) : Value.NOOP;
  }

  private boolean mayFill(Leader leading) {
    boolean isFound = found != null && leading.nextSlot() >= found.fromSlot();
    return (isFound || !usesRanges || isRangeDue(leading))
        && !leading.isPaused()
        && !isBlocked(leading)
        && window.isOpen(leading.nextSlot())
        && leading.nextSlot() - learner.nextSlot() < fillSlots;
  }
}
