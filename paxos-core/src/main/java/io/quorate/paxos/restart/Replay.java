package io.quorate.paxos.restart;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Acceptor;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Window;
import io.quorate.paxos.membership.SharedRules;
import io.quorate.paxos.state.AppliedState;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Records;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import io.quorate.paxos.store.StoreRecord.Held;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Restores a replica from the records of its store.
 *
 * <p>Why that is safe. The records hold all the state that Paxos asks an acceptor to keep ("Paxos
 * Made Simple", section 2.5: "stable storage, preserved during failures, is used to maintain the
 * information that the acceptor must remember"), and what was delivered. A store may have lost its
 * last records, but only such as were not durable, and nothing that came after them has left the
 * node ({@link Effect}): to the others it looks like a pause. {@link Rejoin} handles a store that
 * has lost more.
 *
 * <p>Nobody relies on what is not stored. Tallies can be rebuilt from the voters. A restarted
 * leader does not know what it proposed, so it no longer leads. It never reuses a ballot, because
 * it stores its own promise before it asks for others. The first leader's ballot, which nobody had
 * to promise, belongs to its first incarnation alone.
 */
public final class Replay {

  private final Member member;
  private final Identity identity;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Window window;
  private final Records records;
  private final AppliedState appliedState;
  private final Consumer<EffectSink> deliverNext;

  /** The deliveries replayed since the last checkpoint. */
  private List<Effect> delivered = new ArrayList<>();

  /** True if the store holds the group's rules. */
  private boolean isJoined;

  private long fromSlot;
  private long fromDigest;

  /**
   * @param deliverNext applies the next chosen slot to the state
   */
  public Replay(
      Member member,
      Identity identity,
      AppliedState appliedState,
      Consumer<EffectSink> deliverNext) {
    this.member = member;
    this.identity = identity;
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.window = member.window();
    this.records = member.records();
    this.appliedState = appliedState;
    this.deliverNext = deliverNext;
  }

  /**
   * Replays the records.
   *
   * @param incarnation of the start now; the records are of earlier ones
   * @throws IllegalArgumentException if no replica of this group can have written it, or one that
   *     was given other rules
   */
  public void of(Recovered recovered, int incarnation) {
    fromDigest = appliedState.stateDigest();
    for (StoreRecord record : recovered.records()) {
      records.replayed(record);
      switch (record) {
        case StoreRecord.Started started -> earlier(started.incarnation(), incarnation);
        case StoreRecord.Promised promised -> promise(promised.ballot());
        case StoreRecord.Voted voted -> vote(voted.ballot(), voted.slot(), voted.value());
        case StoreRecord.Delivered done -> deliver(done);
        case Checkpoint checkpoint -> {
          earlier(checkpoint.incarnation(), incarnation);
          restore(checkpoint);
        }
      }
    }
    window.recall();
    // A delivered slot may lack a vote that an earlier disk had. A candidate must not take it for
    // free.
    acceptor.forgetBelow(learner.nextSlot());
    if (!isJoined && (!recovered.records().isEmpty() || member.members().size() == 1)) {
      records.outdated();
    }
  }

  /** Reports the restored state and the replayed deliveries to the host, once. */
  public void tell(EffectSink out) {
    out.add(new Effect.Restored(fromSlot, fromDigest));
    for (Effect effect : delivered) {
      out.add(new Effect.Redelivered((Effect.Deliver) effect));
    }
    delivered = new ArrayList<>();
  }

  private static void earlier(int before, int incarnation) {
    if (!Incarnations.isLater(before, incarnation)) {
      throw new IllegalArgumentException(
          "incarnation %s must be higher than the store's incarnation %s"
              .formatted(Integer.toUnsignedString(incarnation), Integer.toUnsignedString(before)));
    }
  }

  private void promise(Ballot ballot) {
    if (ballot.equals(Records.NO_PROMISE)) {
      return;
    }
    if (acceptor.refuses(ballot)) {
      throw contradiction("promised " + acceptor.promised() + " and then " + ballot);
    }
    acceptor.promise(ballot);
  }

  private void vote(Ballot ballot, long slot, Value value) {
    if (!acceptor.refuses(ballot)) {
      acceptor.vote(ballot, slot, value);
    } else if (ballot.packed() > acceptor.votedBallot(slot)) {
      acceptor.recall(ballot, slot, value); // Adopted from another node, see Rejoin.
    } else {
      throw contradiction("a vote in slot " + slot + " that is not above the one before");
    }
  }

  private void deliver(StoreRecord.Delivered record) {
    long slot = record.slot();
    Value value = record.value() == null ? acceptor.votedValue(slot) : record.value();
    if (value == null && slot == learner.nextSlot()) {
      throw contradiction("the decision of slot " + slot + " refers to a vote that is not stored");
    }
    if (value == null || slot != learner.nextSlot()) {
      throw contradiction("delivered slot " + slot + " when " + learner.nextSlot() + " was next");
    }
    redeliver(value);
  }

  private void redeliver(Value value) {
    learner.choose(learner.nextSlot(), value);
    deliverNext.accept(new EffectSink(delivered, true));
  }

  private void restore(Checkpoint checkpoint) {
    if (learner.nextSlot() != 0) {
      throw contradiction("a checkpoint that is not the first record");
    }
    join(checkpoint.group());
    if (!checkpoint.isBootstrap()) {
      appliedState.restore(checkpoint.stateBytes());
    }
    fromSlot = checkpoint.stateSlot();
    fromDigest = appliedState.stateDigest();
    promise(checkpoint.promised());
    window.raise(checkpoint.watermark());
    if (fromSlot > 0) {
      learner.skipTo(fromSlot);
    }
    for (Value value : checkpoint.since()) {
      redeliver(value);
    }
    for (Held held : checkpoint.held()) {
      if (held.votedIn() != null && held.voted() != null) {
        acceptor.recall(held.votedIn(), held.slot(), held.voted());
      }
      if (held.chosen() != null) {
        learner.choose(held.slot(), held.chosen());
      }
    }
  }

  /**
   * Restores the cluster id and the participants, and checks the rules. Version 1 has none of them.
   */
  private void join(StoreRecord.Group group) {
    if (group.rules() != 0 && group.rules() != member.rulesHash()) {
      throw new IllegalArgumentException(
          "the store was written with different settings: %s must not change"
              .formatted(SharedRules.WHAT));
    }
    isJoined |= group.rules() != 0;
    identity.cluster().recall(group.clusterId());
    for (StoreRecord.Participant each : group.takenPart()) {
      int index = member.members().admit(each.node());
      if (index >= 0) {
        identity.incarnationTracker().recall(each.node(), index, each.incarnation());
      }
    }
  }

  private static IllegalArgumentException contradiction(String what) {
    return new IllegalArgumentException("the store is inconsistent: " + what);
  }
}
