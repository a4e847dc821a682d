package io.quorate.paxos.restart;

import io.quorate.paxos.consensus.Member;
import java.util.BitSet;

/**
 * Decides whether a durable member whose store holds no promise may take part. It may be new, or it
 * may have lost its disk. The store's first record ({@code Bootstrap}), the configuration and the
 * other members decide among three cases:
 *
 * <ul>
 *   <li>No member is known to have taken part, and a recovery quorum ({@code
 *       state.ActiveMembers.areEnough}) has empty stores too: the group is new. With three members
 *       this needs all, since one may have a log that the other two lost.
 *   <li>The group is running and the member has never voted: it recovers ({@link Recovery}) and
 *       takes part.
 *   <li>The member has had a vote: it has lost its promises. It only follows the log until it is
 *       removed, and then counts as new.
 * </ul>
 */
final class EmptyStore {

  private final Member member;
  private final Identity identity;

  /** Members whose store was also empty when they were last heard. */
  private final BitSet asking = new BitSet();

  /** Members that have sent an answer or a RECOVER. */
  private final BitSet heard = new BitSet();

  /** Another member has heard from this one before. */
  private boolean isRemembered;

  EmptyStore(Member member, Identity identity) {
    this.member = member;
    this.identity = identity;
  }

  /**
   * Notes that a member also has an empty store.
   *
   * @return true if that was not known
   */
  boolean asks(int index) {
    boolean isNew = !asking.get(index);
    asking.set(index);
    heard.set(index);
    return isNew;
  }

  /** Notes that a member has state, so that only its answer counts. */
  void takesPart(int index) {
    asking.clear(index);
  }

  /** Notes that a member has sent all pages of its answer. */
  void answered(int index) {
    heard.set(index);
  }

  /** True if the member with this index has reported its state, or that it has none. */
  boolean hasHeard(int index) {
    return heard.get(index);
  }

  void remembered() {
    isRemembered = true;
  }

  /** True if enough members have empty stores to prove that the group is new. */
  boolean isFirst() {
    return !isUnderWay() && member.activeMembers().areEnough(asking);
  }

  /** True if this member has lost what it had promised, and its vote still counts. */
  boolean hasLostPromises() {
    return (isRemembered() || !isFounder(member.members().self()))
        && member.activeMembers().mayLead();
  }

  /** Any other node gets its vote only after it has taken part as a learner. */
  private boolean isFounder(int node) {
    return member.config().initial().isAcceptor(node);
  }

  private boolean isRemembered() {
    return isRemembered || identity.incarnationTracker().hasTakenPart();
  }

  /** True if some member has taken part, as any answer shows, and the store may too. */
  private boolean isUnderWay() {
    return identity.incarnationTracker().takenPart().length > 0;
  }

  /**
   * True if the answers cover everything that this member could have said.
   *
   * @param told the indexes of the members that have sent all pages
   */
  boolean isTaught(BitSet told) {
    BitSet counted = stillStarting();
    counted.or(told);
    return !hasLostPromises() && member.activeMembers().areEnough(counted);
  }

  /**
   * The members that have an empty store because they have not begun yet, and so have nothing to
   * report. They exist only in the first configuration of a group created without {@code
   * Bootstrap}. One that has lost its disk looks the same, so they count only once every member has
   * been heard.
   */
  private BitSet stillStarting() {
    BitSet starting = new BitSet();
    if (member.configurations().newest().configuration().version() == 0
        && member.config().initial().acceptors().stream()
            .map(member.members()::indexOf)
            .allMatch(index -> index == member.members().selfIndex() || heard.get(index))) {
      starting.or(asking);
      for (int index : identity.incarnationTracker().takenPart()) {
        starting.clear(index);
      }
    }
    return starting;
  }
}
