package io.quorate.paxos.restart;

import io.quorate.paxos.Incarnations;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.membership.Transition;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.state.MemberIndex;
import org.jspecify.annotations.Nullable;

/**
 * Learns of restarts from every message. In a volatile group it then discards what was counted from
 * the earlier incarnation; {@link Recovery} explains why.
 */
public final class StaleIncarnations {

  private final MemberIndex members;
  private final IncarnationTracker incarnationTracker;
  private final Member member;
  private final Leadership leadership;
  private final Transition transition;

  public StaleIncarnations(
      Member member, Identity identity, Leadership leadership, Transition transition) {
    this.members = member.members();
    this.incarnationTracker = identity.incarnationTracker();
    this.member = member;
    this.leadership = leadership;
    this.transition = transition;
  }

  /**
   * To be called before anything that the message says is counted.
   *
   * @param index of the sender
   * @param recovering this replica while it has lost its memory; null else
   */
  public void hear(Envelope envelope, int index, @Nullable RecoveringMember recovering) {
    hear(envelope.sender(), index, envelope.incarnation(), recovering);
    Incarnations known = IncarnationTracker.toldBy(envelope.message());
    for (int place = 0; place < known.size(); place++) {
      int node = known.node(place);
      hear(node, members.indexOf(node), known.incarnation(place), recovering);
    }
  }

  private void hear(int node, int index, int incarnation, @Nullable RecoveringMember recovering) {
    if (incarnationTracker.hear(node, index, incarnation)) {
      member.learner().voidVotes(index);
      leadership.voidMessagesOf(index);
      transition.voidMessagesOf(index);
      if (recovering != null) {
        recovering.voidAnswer(index);
      }
    }
  }
}
