package io.quorate.paxos.catchup;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.Fetch;
import io.quorate.paxos.message.Message.Repair;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.state.EffectSink;
import org.jspecify.annotations.Nullable;

/** Sends chosen values and snapshots to members that catch up. */
public final class RepairServer {

  private final Learner learner;
  private final RepairQueue repairQueue = new RepairQueue();
  private final Snapshots snapshots;

  RepairServer(Member member, StateCopies copies) {
    this.learner = member.learner();
    this.snapshots = new Snapshots(member, copies, repairQueue);
  }

  void tick(EffectSink out) {
    repairQueue.tick(out);
    snapshots.tick();
  }

  /** Sends a requested snapshot once the state is copied. */
  void proceed(EffectSink out) {
    snapshots.finish(out);
  }

  /** True if other members wait for repair messages from this one. */
  public boolean owesAnswers() {
    return !repairQueue.isEmpty();
  }

  /** Frees the snapshot that is kept for others, once nobody asks for it. */
  public void trim() {
    snapshots.trim();
  }

  public void onFetch(int sender, Fetch fetch, EffectSink out) {
    snapshots.onFetch(sender, fetch, out);
  }

  /** Sends the requested values, or offers a snapshot if they are discarded. */
  public void onRepair(int sender, Repair repair, EffectSink out) {
    boolean forgotten =
        known(repair.fromSlot()) == null && !learner.isInsideRange(repair.fromSlot());
    if (forgotten && repair.fromSlot() < learner.nextSlot()) {
      snapshots.offer(sender, repair.fromSlot(), out);
      return;
    }
    repairQueue.add(sender, repair, new Values(repair, sender), out);
  }

  /** What is known of a batch of slots. */
  private final class Values implements RepairQueue.Answer {
    private final int to;
    private final long end;
    private long next;

    Values(Repair repair, int to) {
      this.to = to;
      this.next = repair.fromSlot();
      this.end = next + Math.min(repair.count(), FlowControl.BATCH);
    }

    @Override
    public int sendNext(EffectSink out) {
      for (; next < end; next++) {
        Value value = known(next);
        if (value != null) {
          out.add(new Effect.Send(to, new Chosen(next, value)));
          next++;
          return MessageSizes.weight(value.length());
        }
      }
      return 0;
    }
  }

  private @Nullable Value known(long slot) {
    Value value = learner.chosen(slot);
    return value == null && slot < learner.nextSlot() ? snapshots.following(slot) : value;
  }
}
