package io.quorate.paxos.membership;

import io.quorate.paxos.Configurations.Epoch;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Acceptor;
import io.quorate.paxos.consensus.Candidate;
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
 * configuration's slots. It fills idle slots with no-ops, so that the change takes effect soon.
 *
 * <p>Phase 1 is needed because an earlier leader may already have proposed in the new slots. Votes
 * found there are proposed again first ("Paxos Made Simple", section 2.2). Until a quorum has
 * promised, clients get no slot of the new configuration.
 *
 * <p>The old configuration's last slot is proposed only when enough new acceptors have all earlier
 * slots to continue alone. So that holds whenever any member sees the new configuration in force.
 */
public final class Transition {

  /** No-ops are added only while fewer slots than this are in flight. */
  private static final int FILL_SLOTS = 256;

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

  /** The slot before which the followers were last asked for their progress. */
  private long askedAt = -1;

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

  /** True if the leader's next slot may be given out now. */
  public boolean mayGiveOut(Leader leading) {
    return admits(leading) && !isTooEarly(leading, leading.nextSlot());
  }

  /** True if the slot is the last one of a configuration, and the next is not ready yet. */
  private boolean isTooEarly(Leader leading, long slot) {
    Epoch next = configurations.newest();
    return slot == next.fromSlot() - 1
        && next.quorums()
                .reachedInEveryPhase1Quorum(leading.followers().deliveredBelow(learner.nextSlot()))
            < slot;
  }

  /**
   * Asks for the followers' progress once before the last slot, without waiting for a heartbeat.
   */
  private void requestProgress(Leader leading, EffectSink out) {
    long slot = leading.nextSlot();
    if (learner.nextSlot() == slot && askedAt != slot && isTooEarly(leading, slot)) {
      askedAt = slot;
      leadership.heartbeats().ask(leading, out);
    }
  }

  /** True if the leader can give nothing out because it waits for the next configuration. */
  public boolean isBlocked(Leader leading) {
    long slot = leading.nextSlot();
    return slot >= authorityEnd(leading) || isTooEarly(leading, slot);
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
      done = -1;
    }
    if (authorityEnd(leading) != Long.MAX_VALUE && asking == null && found == null) {
      prepare(leading, out);
    }
    fill(leading, out);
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
    leadership
        .heartbeats()
        .send(leading, out); // New members learn who leads, and start to catch up.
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
    Candidate known = found;
    long end = Math.max(configurations.newest().fromSlot(), known == null ? 0 : foundEnd);
    while (leading.nextSlot() < end && mayFill(leading)) {
      long slot = leading.takeSlot();
      Value chosen = learner.chosen(slot);
      Value value = known == null || slot < known.fromSlot() ? Value.NOOP : known.valueFor(slot);
      proposer.proposeAnew(leading, slot, chosen == null ? value : chosen, out);
    }
    requestProgress(leading, out);
    if (leading.nextSlot() >= foundEnd) {
      found = null;
    }
    boolean mayPropose = authorityEnd(leading) == Long.MAX_VALUE;
    if (mayPropose && found == null && leading.nextSlot() >= configurations.newest().fromSlot()) {
      done = configurations.changes();
    }
  }

  private boolean mayFill(Leader leading) {
    return leading == leadership.leader()
        && !leading.isPaused()
        && !isBlocked(leading)
        && window.isOpen(leading.nextSlot())
        && leading.nextSlot() - learner.nextSlot() < fillSlots;
  }
}
