package io.quorate.paxos.replica;

import io.quorate.paxos.Effect;
import io.quorate.paxos.consensus.Election;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.membership.SharedRules;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.restart.Checkpoints;
import io.quorate.paxos.restart.ClusterIdentity;
import io.quorate.paxos.restart.IncarnationTracker;
import io.quorate.paxos.restart.RecoveringMember;
import io.quorate.paxos.restart.RecoveryServer;
import io.quorate.paxos.restart.Rejoin;
import io.quorate.paxos.restart.StaleIncarnations;
import io.quorate.paxos.restart.StoreCheck;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Records;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decides which messages from other members a replica handles. <b>This is everything that an ACCEPT
 * must pass</b> before {@code Phase2.onAccept} compares its ballot with the promise, and votes:
 *
 * <ol>
 *   <li>It is addressed to this group ({@link #isOfGroup}).
 *   <li>This replica has not stopped because of a wrong store. The sender is another node of the
 *       same cluster, with the same log, in its latest incarnation, and with the same settings
 *       ({@link #check}).
 *   <li>This replica has not lost its promises, and has checked its store against the other members
 *       ({@link #admits}).
 *   <li>The sender owns the ballot, the slot and the value fit the window, and the acceptor has not
 *       forgotten the slot ({@link #isVotable}).
 * </ol>
 */
final class MessageFilter {

  private final Member member;
  private final int group;
  private final ClusterIdentity cluster;
  private final IncarnationTracker incarnationTracker;
  private final SharedRules rules;
  private final StaleIncarnations staleIncarnations;
  private final StoreCheck storeCheck;
  private final Leadership leadership;
  private final Election election;
  private final Rejoin rejoin;
  private final RecoveryServer recoveryServer;
  private final Checkpoints checkpoints;

  /**
   * By index, the incarnation in which a member's phase 2 message has passed all checks; 0 if none
   * has. Only messages of other kinds can change that outcome, and each of them clears this.
   */
  private int[] checkedIn;

  MessageFilter(Components parts) {
    this.member = parts.member;
    this.group = member.config().group();
    this.cluster = parts.identity.cluster();
    this.incarnationTracker = parts.identity.incarnationTracker();
    this.rules = parts.rules;
    this.leadership = parts.leadership;
    this.staleIncarnations =
        new StaleIncarnations(member, parts.identity, leadership, parts.transition);
    this.storeCheck = parts.storeCheck;
    this.election = parts.election;
    this.rejoin = parts.rejoin;
    this.recoveryServer = parts.recoveryServer;
    this.checkpoints = parts.checkpoints;
    this.checkedIn = new int[member.members().size()];
    member.members().onGrowth(size -> checkedIn = new int[size]);
  }

  /** True if the message, of a member or a client, is for this group; others are counted. */
  boolean isOfGroup(Envelope envelope) {
    if (envelope.group() == group) {
      return true;
    }
    member.counts().foreign++;
    return false;
  }

  /**
   * Decides what happens to a member's message, and notes what it says about its sender.
   *
   * @param index the sender's index; negative if it is not a node of the group
   * @param recovering this replica while it recovers; otherwise null
   * @return true if the message is to be handled. While the replica recovers, only {@code
   *     recovering} sees it.
   */
  boolean admits(
      int index, Envelope envelope, @Nullable RecoveringMember recovering, EffectSink out) {
    if (!isFromPeer(index, envelope, recovering, out)) {
      return false;
    }
    election.heardMember();
    Message message = envelope.message();
    if (recovering != null) {
      recovering.overhear(envelope.sender(), index, message, out);
      return false;
    }
    if (!rejoin.isOver()) {
      rejoin.heard(index, message, out);
      if (rejoin.isTooEarly(message)) {
        return false; // The sender will retry.
      }
    }
    return !(message instanceof Message.Accept accept) || isVotable(envelope.sender(), accept);
  }

  /** Removes a heartbeat's read round while the member may not confirm that its sender leads. */
  Envelope withoutEarlyRound(Envelope envelope) {
    return !rejoin.mayVote()
            && envelope.message() instanceof Message.Trust trust
            && trust.round() != 0
        ? new Envelope(
            envelope.group(),
            envelope.clusterId(),
            envelope.sender(),
            envelope.incarnation(),
            new Message.Trust(
                trust.ballot(), trust.chosenBelow(), trust.watermark(), 0, trust.rules()))
        : envelope;
  }

  private boolean isVotable(int sender, Message.Accept accept) {
    return leadership.owns(sender, accept.ballot())
        && member.window().takes(accept.slot(), accept.value())
        && !member.acceptor().hasForgotten(accept.slot());
  }

  /**
   * As {@link #check}, which a phase 2 message skips if an earlier one of its sender has passed.
   */
  private boolean isFromPeer(
      int index, Envelope envelope, @Nullable RecoveringMember recovering, EffectSink out) {
    Message message = envelope.message();
    boolean isRoutine =
        message instanceof Message.Learn learn
            ? learn.known().size() == 0
            : message instanceof Message.Accept;
    if (isRoutine && isChecked(index, envelope)) {
      return message instanceof Message.Learn
          || !rules.refuse(index, envelope.incarnation(), message);
    }
    return checkAndRemember(index, envelope, isRoutine, recovering, out);
  }

  private boolean isChecked(int index, Envelope envelope) {
    return index >= 0
        && checkedIn[index] != 0
        && checkedIn[index] == envelope.incarnation()
        && envelope.clusterId() == cluster.id();
  }

  private boolean checkAndRemember(
      int index,
      Envelope envelope,
      boolean isRoutine,
      @Nullable RecoveringMember recovering,
      EffectSink out) {
    boolean passes = check(index, envelope, recovering, out);
    if (isRoutine && passes && !rules.differs(index, envelope.incarnation())) {
      checkedIn[index] = envelope.incarnation();
    } else {
      Arrays.fill(checkedIn, 0);
    }
    return passes;
  }

  private boolean check(
      int index, Envelope envelope, @Nullable RecoveringMember recovering, EffectSink out) {
    if (storeCheck.isDisowned()) {
      return false;
    }
    if (index < 0 || index == member.members().selfIndex() || !isOfCluster(index, envelope, out)) {
      member.counts().foreign++;
      return false;
    }
    if (!storeCheck.admits(index, envelope.message())) {
      return false;
    }
    if (envelope.message() instanceof Message.Join join && join.nonce() != 0) {
      incarnationTracker.reinstate(index, envelope.incarnation());
    } else {
      incarnationTracker.keepReinstated(index, envelope.incarnation());
    }
    if (incarnationTracker.isOutdated(index, envelope.incarnation())) {
      member.counts().outdated++;
      if (recovering == null
          && member.records().areKept()
          && !rejoin.isTooEarly(envelope.message())) {
        answerOutdated(index, envelope, out);
      }
      return false;
    }
    staleIncarnations.hear(envelope, index, recovering);
    if (rules.refuse(index, envelope.incarnation(), envelope.message())) {
      member.counts().configuredOtherwise += rules.differs(index, envelope.incarnation()) ? 1 : 0;
      return false;
    }
    if (incarnationTracker.note(index, envelope.message())) {
      member.records().outdated();
    }
    return true;
  }

  private boolean isOfCluster(int index, Envelope envelope, EffectSink out) {
    if (cluster.adopt(index, envelope)) {
      checkpoints.take(out);
    }
    if (cluster.admits(index, envelope)) {
      return true;
    }
    if (cluster.shouldRefuse(envelope.message())) {
      out.add(new Effect.Send(envelope.sender(), new Message.Nack(Records.NO_PROMISE)));
    }
    return false;
  }

  /** A member whose store was lost or rolled back has also lost its count of starts. */
  private void answerOutdated(int index, Envelope envelope, EffectSink out) {
    if (envelope.message() instanceof Message.Recover recover
        && !rules.agreesWith(recover.rules())) {
      rules.refuse(index, envelope.incarnation(), recover);
      member.counts().configuredOtherwise++;
    } else if (envelope.message() instanceof Message.Recover recover) {
      recoveryServer.onRecover(envelope.sender(), envelope.incarnation(), recover, out);
    } else if (envelope.message() instanceof Message.Join join && join.nonce() != 0) {
      storeCheck.disown(index, join, out);
    }
  }
}
