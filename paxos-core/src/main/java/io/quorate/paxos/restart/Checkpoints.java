package io.quorate.paxos.restart;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.catchup.StateCopies;
import io.quorate.paxos.catchup.StateCopy;
import io.quorate.paxos.consensus.Acceptor;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Window;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.state.AppliedState;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Records;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import io.quorate.paxos.store.StoreRecord.Held;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes checkpoints, so that a store can discard old records.
 *
 * <p>A checkpoint omits only slots that are both applied to its state and below the watermark. It
 * keeps every vote from the watermark on. A candidate that needs an omitted vote learns from {@code
 * heldFrom} that it must catch up first.
 */
public final class Checkpoints {

  private final Member member;
  private final Identity identity;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Window window;
  private final Records records;
  private final AppliedState appliedState;
  private final StateCopies copies;
  private final int windowSlots;

  /** True if the host decides when the log is long. Every checkpoint then takes one step. */
  private final boolean isHostDriven;

  /** The state for the next checkpoint; null if none is in progress. */
  private @Nullable StateCopy copy;

  /** The state for the checkpoint that ends a recovery; null if none is wanted. */
  private @Nullable StateCopy prepared;

  public Checkpoints(
      Member member,
      Identity identity,
      AppliedState appliedState,
      StateCopies copies,
      boolean isHostDriven) {
    this.isHostDriven = isHostDriven;
    this.member = member;
    this.identity = identity;
    this.copies = copies;
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.window = member.window();
    this.records = member.records();
    this.appliedState = appliedState;
    this.windowSlots = member.config().limits().windowSlots();
  }

  /** True if the log has become long. */
  public boolean areDue() {
    return isHostDriven ? records.isOutdated() : records.areMany();
  }

  /** Begins one if the log has become long; called once a tick, between messages. */
  public void beginIfDue(EffectSink out) {
    if (isHostDriven && areDue()) {
      takeCurrent(out);
    } else if (copy == null && areDue()) {
      copy = copies.begin();
      finish(out);
    }
  }

  /** Stores the checkpoint in progress once its state is copied; called between messages. */
  public void finish(EffectSink out) {
    StateCopy done = copy;
    if (done == null || !done.isOver()) {
      return;
    }
    assert isCurrent(done) : "a checkpoint lacks values that were delivered after " + done.slot();
    copy = null;
    Checkpoint next = done.isTooLarge() ? null : checkpoint(done.bytes(), done.since());
    if (next != null && RecordCodec.fits(next)) {
      records.checkpoint(next, out);
    } else {
      records.putOff();
      done.refuse();
    }
  }

  /**
   * Copies the state over as many steps as that takes, for a checkpoint that cannot wait once it is
   * due. Returns true when a {@link #take} in this step has no copying left to do.
   */
  boolean prepare() {
    if (isHostDriven || !records.areKept()) {
      return true;
    }
    StateCopy ready = prepared;
    if (ready == null || !isCurrent(ready)) {
      ready = copies.begin();
      prepared = ready;
    }
    return ready.isOver() && !ready.isTooLarge();
  }

  /** True if the copy is finished, and has all values that were delivered since it was begun. */
  private boolean isCurrent(StateCopy done) {
    return done.isOver() && done.nextSlot() == learner.nextSlot();
  }

  /** Takes a checkpoint in one step, whatever the state's size, unless it was prepared. */
  public void take(EffectSink out) {
    if (records.areKept()) {
      StateCopy whole = prepared != null && isCurrent(prepared) ? prepared : copies.begin();
      prepared = null;
      while (!whole.isOver()) {
        whole.proceed();
      }
      copy = whole;
      finish(out);
    }
  }

  /** As {@link #take}, but never continues a copy that was begun at an earlier slot. */
  public void takeCurrent(EffectSink out) {
    copies.restart();
    take(out);
  }

  /** Stores an installed snapshot as a checkpoint. */
  public void installed(SnapshotBytes state, EffectSink out) {
    copy = null;
    copies.giveUp();
    if (records.areKept()) {
      records.checkpoint(checkpoint(state, List.of()), out);
    }
  }

  private Checkpoint checkpoint(SnapshotBytes state, List<Value> since) {
    return new Checkpoint(
        records.incarnation(),
        records.haveBegun() ? acceptor.promised() : Records.NO_PROMISE,
        learner.nextSlot(),
        window.watermark(),
        state,
        since,
        held(),
        group());
  }

  private StoreRecord.Group group() {
    List<StoreRecord.Participant> takenPart = new ArrayList<>();
    for (int index : identity.incarnationTracker().takenPart()) {
      int latest = identity.incarnationTracker().lastParticipation(index);
      takenPart.add(new StoreRecord.Participant(member.members().node(index), latest));
    }
    // A member that has neither taken part nor executed anything may have its settings corrected.
    boolean isBound = records.haveBegun() || learner.nextSlot() > 0;
    return new StoreRecord.Group(
        isBound ? member.rulesHash() : 0, takenPart, identity.cluster().id());
  }

  private List<Held> held() {
    List<Held> held = new ArrayList<>();
    long end = Math.max(acceptor.votesEnd(), learner.end());
    for (long slot = heldFrom(end); slot < end; slot++) {
      Value voted = acceptor.votedValue(slot);
      Value chosen = learner.chosen(slot);
      if (voted != null || chosen != null) {
        held.add(new Held(slot, votedIn(slot), voted, chosen));
      }
    }
    return held;
  }

  /**
   * The first slot to keep. Everything from the watermark on is required. With packet delivery a
   * lagging member cannot use a snapshot, so all values in memory are kept.
   */
  private long heldFrom(long end) {
    long needed = Math.min(window.watermark(), learner.nextSlot());
    return appliedState.hasMachine() ? needed : Math.min(needed, Math.max(0, end - windowSlots));
  }

  private @Nullable Ballot votedIn(long slot) {
    long packed = acceptor.votedBallot(slot);
    return packed == Ballot.NONE ? null : Ballot.ofPacked(packed);
  }
}
