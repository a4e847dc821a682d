package io.quorate.paxos;

import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decides which messages from other members a replica processes. The sender must be a node of the
 * group with the same cluster id, in its latest incarnation, with the same rules and the same log.
 */
final class PeerFilter {

  private final Member member;
  private final ClusterIdentity cluster;
  private final IncarnationTracker incarnationTracker;
  private final SharedRules rules;
  private final StaleIncarnations staleIncarnations;
  private final StoreCheck storeCheck;
  private final Election election;
  private final Rejoin rejoin;
  private final Checkpoints checkpoints;

  /**
   * By index, the incarnation in which a member's phase 2 message has passed all checks; 0 if none
   * has. Only messages of other kinds can change that outcome, and each of them clears this.
   */
  private int[] checkedIn;

  PeerFilter(
      Member member,
      StaleIncarnations staleIncarnations,
      StoreCheck storeCheck,
      Election election,
      Rejoin rejoin,
      Checkpoints checkpoints) {
    this.member = member;
    this.cluster = member.cluster();
    this.incarnationTracker = member.incarnationTracker();
    this.rules = member.rules();
    this.staleIncarnations = staleIncarnations;
    this.storeCheck = storeCheck;
    this.election = election;
    this.rejoin = rejoin;
    this.checkpoints = checkpoints;
    this.checkedIn = new int[member.members().size()];
    member.members().onGrowth(size -> checkedIn = new int[size]);
  }

  /**
   * Returns true if the message is to be processed, and notes what it says about its sender.
   *
   * @param index the sender's index; negative if it is not a node of the group
   * @param recovering this replica while it recovers; otherwise null
   */
  boolean admits(int index, Envelope envelope, @Nullable RecoveringMember recovering, Effects out) {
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
      Effects out) {
    boolean passes = check(index, envelope, recovering, out);
    if (isRoutine && passes && !rules.differs(index, envelope.incarnation())) {
      checkedIn[index] = envelope.incarnation();
    } else {
      Arrays.fill(checkedIn, 0);
    }
    return passes;
  }

  private boolean check(
      int index, Envelope envelope, @Nullable RecoveringMember recovering, Effects out) {
    if (storeCheck.isDisowned()) {
      return false;
    }
    if (index < 0 || index == member.members().selfIndex() || !isOfCluster(index, envelope, out)) {
      member.counters().foreign++;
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
      member.counters().outdated++;
      if (recovering == null
          && member.records().areKept()
          && !rejoin.isTooEarly(envelope.message())) {
        answerOutdated(index, envelope, out);
      }
      return false;
    }
    staleIncarnations.hear(envelope, index, recovering);
    if (rules.refuse(index, envelope.incarnation(), envelope.message())) {
      member.counters().configuredOtherwise += rules.differs(index, envelope.incarnation()) ? 1 : 0;
      return false;
    }
    if (incarnationTracker.note(index, envelope.message())) {
      member.records().outdated();
    }
    return true;
  }

  private boolean isOfCluster(int index, Envelope envelope, Effects out) {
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
  private void answerOutdated(int index, Envelope envelope, Effects out) {
    if (envelope.message() instanceof Message.Recover recover
        && !rules.agreesWith(recover.rules())) {
      rules.refuse(index, envelope.incarnation(), recover);
      member.counters().configuredOtherwise++;
    } else if (envelope.message() instanceof Message.Recover recover) {
      election.onRecover(envelope.sender(), envelope.incarnation(), recover, out);
    } else if (envelope.message() instanceof Message.Join join && join.nonce() != 0) {
      storeCheck.disown(index, join, out);
    }
  }
}
