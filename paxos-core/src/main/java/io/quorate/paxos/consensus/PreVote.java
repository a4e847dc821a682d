package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configurations.Epoch;
import java.util.BitSet;
import java.util.List;

/** The members that would support a candidacy. Support is not a promise. */
final class PreVote {

  private final Ballot ballot;
  private final List<Epoch> epochs;
  private final BitSet supporters = new BitSet();

  /**
   * @param ballot that the candidate would use
   * @param epochs the configurations that govern the slots open to the candidate
   */
  PreVote(Ballot ballot, List<Epoch> epochs) {
    this.ballot = ballot;
    this.epochs = List.copyOf(epochs);
  }

  Ballot ballot() {
    return ballot;
  }

  /** The member with this index supports it. */
  void support(int member) {
    supporters.set(member);
  }

  /** True if the member with this index supports it. */
  boolean supports(int member) {
    return supporters.get(member);
  }

  /** True if the supporters are a phase-1 quorum of every configuration. */
  boolean hasQuorum() {
    return epochs.stream().allMatch(each -> each.quorums().isPhase1Quorum(supporters));
  }
}
