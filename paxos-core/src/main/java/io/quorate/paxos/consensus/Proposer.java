package io.quorate.paxos.consensus;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.state.Counts;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Epochs;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The leader as the distinguished proposer ("Paxos Made Simple", section 3): decides which value to
 * propose in which slot, repeats lost proposals, and steps down when it has lost its quorum.
 */
public final class Proposer {

  private final Epochs configurations;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Window window;
  private final LeanVotes leanVotes;
  private final Counts counts;
  private final Leadership leadership;
  private final Phase2 phase2;

  /** How long a lease granted to another leader can keep a member from promising. */
  private final int boundTicks;

  public Proposer(Member member, Leadership leadership, Phase2 phase2) {
    this.configurations = member.configurations();
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.window = member.window();
    this.leanVotes = member.leanVotes();
    this.counts = member.counts();
    this.leadership = leadership;
    this.phase2 = phase2;
    this.boundTicks = member.config().reads().lease().endedAfter();
  }

  /**
   * Begins to lead in the ballot that a quorum has promised. It proposes again every value that may
   * have been chosen, and fills the gaps with no-ops, because nothing is delivered above a gap.
   *
   * @return null if this node cannot lead after all
   */
  @Nullable Leader takeOver(Candidate elected, EffectSink out) {
    assert acceptor.hasPromised(elected.ballot())
        : "a candidate takes over although it has promised " + acceptor.promised();
    long end =
        Math.min(
            Math.max(elected.votesEnd(), learner.end()), configurations.endOf(elected.version()));
    if (end < learner.nextSlot()) {
      leadership.abdicate(out); // A configuration that phase 1 did not ask is in force by now.
      return null;
    }
    Map<Long, Value> found = new LinkedHashMap<>();
    long next = learner.nextSlot();
    while (next < end) {
      // A higher ballot may have chosen a value meanwhile; any other would then be refused.
      Value known = learner.chosen(next);
      Value value = known == null ? elected.valueFor(next) : known;
      found.put(next, value);
      next += value.slots();
    }
    Leader leader = leadership.lead(elected.ballot(), next, out);
    leader.promisedUpTo(elected.version());
    found.forEach((slot, value) -> proposeAnew(leader, slot, value, out));
    return leader;
  }

  /** Proposes what an earlier ballot may have chosen, or a no-op. */
  public void proposeAnew(Leader leader, long slot, Value value, EffectSink out) {
    leader.pendingRequests().addParts(value);
    propose(leader, slot, value, out);
  }

  /** Proposes a new value in the next free slot, which {@link #opensNextSlot} must have opened. */
  public void proposeNext(Leader leader, Value value, EffectSink out) {
    assert window.isOpen(leader.nextSlot()) : "the window has no room for a new slot";
    propose(leader, leader.takeSlots(value), value, out);
  }

  private void propose(Leader leader, long slot, Value value, EffectSink out) {
    assert slot + value.slots() <= configurations.endOf(leader.version())
        : "the acceptors of slot " + slot + " have not promised " + leader.ballot();
    if (value.isChange()) {
      leader.proposesChange(slot);
    } else if (value.isRange()) {
      leader.proposesRange(slot, value);
    }
    boolean isLean = leanVotes.areAgreed(leader.followers());
    phase2.propose(leader.ballot(), slot, value, isLean, out);
  }

  /**
   * True if the window has room for the leader's next slot. If that needs a higher watermark, it
   * first sends a heartbeat, so that the slot is open at the followers too.
   */
  public boolean opensNextSlot(Leader leader, EffectSink out) {
    if (window.isOpen(leader.nextSlot())) {
      return true;
    }
    if (leadership.heartbeats().raiseWatermark(leader)) {
      leadership.heartbeats().send(leader, out);
    }
    return window.isOpen(leader.nextSlot());
  }

  /**
   * Notes that every slot below this one is delivered.
   *
   * @return false if the leader has stepped down
   */
  public boolean goesOn(Leader leader, long slot, EffectSink out) {
    if (leader.nextSlot() < slot) {
      leadership.abdicate(out); // Others have chosen slots that it has not given out.
      return false;
    }
    if (leader.retransmission().isUnderWay()) {
      leader.retransmission().goOn(open -> repeat(leader, open, out));
    }
    return true;
  }

  /** Sends the heartbeat and the retransmissions that are due in this tick. */
  public void tick(Leader leader, EffectSink out) {
    if (leader.heartbeatDue()) {
      leadership.heartbeats().send(leader, out);
    }
    leader.retransmission().tick(leader.proposedBelow(), slot -> repeat(leader, slot, out));
  }

  /** Takes the pre-vote of the member with this index, which may be waiting for a lost message. */
  public void onPreVote(Leader leader, int member, EffectSink out) {
    leader.retransmission().onPreVote(member, leader.nextSlot(), slot -> repeat(leader, slot, out));
  }

  /** Sends the ACCEPT of an open slot again, and returns its weight. */
  private int repeat(Leader leader, long slot, EffectSink out) {
    if (leader.isInsideRange(slot)) {
      return 0;
    }
    Value value = acceptor.votedValue(slot);
    assert value != null
        : "a leader must propose in every open slot below %s, but has no proposal to repeat in slot %s"
            .formatted(leader.nextSlot(), slot);
    out.add(new Effect.Broadcast(new Accept(leader.ballot(), slot, value)));
    counts.acceptsRepeated++;
    return MessageSizes.weight(value.length());
  }

  /**
   * Steps down if too few members follow, or nothing gets chosen; called once in each tick.
   *
   * @param isBlocked true if the leader waits for the acceptors of the next configuration
   */
  public void checkQuorum(Leader leader, boolean isBlocked, EffectSink out) {
    long nextSlot = learner.nextSlot();
    boolean followed = leader.followers().areQuorum(configurations.at(nextSlot));
    if (!followed || leader.isStuck(nextSlot, isBlocked, boundTicks)) {
      leadership.abdicate(out);
    }
  }

  /** The number of coming ticks that have no effect, unless a message arrives. */
  public int quietTicks(Leader leader) {
    int ticks = leader.ticksToHeartbeat();
    boolean isIdle = learner.nextSlot() >= leader.nextSlot();
    boolean isFollowed =
        leader.followers().wouldBeQuorum(configurations.at(learner.nextSlot()), ticks);
    return isIdle && isFollowed ? ticks : 0;
  }
}
