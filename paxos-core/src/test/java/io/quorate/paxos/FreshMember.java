package io.quorate.paxos;

import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;

/** Makes the state of a member for tests in other packages, which cannot make its quorums. */
public final class FreshMember {

  private FreshMember() {}

  public static Member of(ReplicaConfig config) {
    MemberIndex members = new MemberIndex(config, false);
    Epochs epochs = new Epochs(config, members, QuorumSystem::new);
    return Member.fresh(config, members, epochs, 0, () -> Incarnations.FIRST);
  }
}
