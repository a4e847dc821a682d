package io.quorate.paxos.consensus;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.message.Message.Ack;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.state.ActiveMembers;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The leader's heartbeats, and the watermark that it derives from their acknowledgements. */
public final class Heartbeats {

  private final MemberIndex members;
  private final Learner learner;
  private final Window window;
  private final Epochs configurations;
  private final ActiveMembers activeMembers;
  private final Supplier<Incarnations> incarnations;
  private final int rulesHash;
  private final boolean hasLeases;

  /** The recipients of the last heartbeat. */
  private List<Integer> audience = List.of();

  Heartbeats(Member member) {
    this.members = member.members();
    this.learner = member.learner();
    this.window = member.window();
    this.configurations = member.configurations();
    this.activeMembers = member.activeMembers();
    this.incarnations = member.incarnations();
    this.rulesHash = member.rulesHash();
    this.hasLeases = member.config().reads().lease().isOn();
  }

  /** Sends the first heartbeat of a new leader. */
  void begin(Leader leading, EffectSink out) {
    audience = activeMembers.audience();
    send(leading, out);
  }

  public void send(Leader leading, EffectSink out) {
    if (hasLeases) {
      leading.rounds().begin();
      leading.rounds().want(true);
    }
    raiseWatermark(leading);
    out.add(new Effect.Broadcast(trust(leading)));
    tellInvited(leading, out);
    farewell(leading, out);
  }

  /** Sends heartbeats also to these nodes, which have no role yet, so that they catch up. */
  public void invite(Leader leading, List<Integer> nodes, EffectSink out) {
    leading.invite(nodes);
    tellInvited(leading, out);
  }

  private void tellInvited(Leader leading, EffectSink out) {
    for (int node : leading.invited()) {
      sendTo(node, leading, out);
    }
  }

  /**
   * Sends a last heartbeat to removed members. Its watermark tells them not to become candidates.
   */
  private void farewell(Leader leading, EffectSink out) {
    List<Integer> now = activeMembers.audience();
    if (now.size() < audience.size()) {
      for (int node : audience) {
        if (!now.contains(node)) {
          sendTo(node, leading, out);
        }
      }
    }
    audience = now;
  }

  /** Sends an extra heartbeat to all, for a round that has just begun. */
  public void ask(Leader leading, EffectSink out) {
    out.add(new Effect.Broadcast(trust(leading)));
  }

  /** Sends one node a heartbeat out of turn. */
  public void sendTo(int node, Leader leading, EffectSink out) {
    out.add(new Effect.Send(node, trust(leading)));
  }

  private Trust trust(Leader leading) {
    long round = leading.rounds().wanted();
    return new Trust(leading.ballot(), learner.nextSlot(), window.watermark(), round, rulesHash);
  }

  /**
   * Recomputes the watermark from the followers' progress ({@link Epochs#reached}). It never passes
   * the leader's own progress, because the leader knows configurations only a window ahead.
   *
   * @return true if the watermark rose
   */
  boolean raiseWatermark(Leader leading) {
    long before = window.watermark();
    window.raise(possibleWatermark(leading));
    return window.watermark() > before;
  }

  /** The watermark that the followers' progress allows. */
  public long possibleWatermark(Leader leading) {
    long own = learner.nextSlot();
    long[] progress = leading.followers().deliveredBelow(own);
    return Math.min(own, configurations.reached(window.watermark(), progress));
  }

  /**
   * Notes a follower's progress. Its round counts only if it knows this node's present incarnation.
   */
  public void onAck(@Nullable Leader leader, int member, Ack ack) {
    if (leader != null && leader.ballot().equals(ack.ballot())) {
      leader.followers().heard(member, ack.deliveredBelow());
      leader.followers().consent(member, ack.lean());
      if (ack.known().of(members.self()) == incarnations.get().of(members.self())) {
        leader.rounds().echo(member, ack.round(), ack.pledged());
      }
    }
  }
}
