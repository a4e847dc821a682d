package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configurations.Epoch;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.HighestVotes;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Vote;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The proposer's state in phase 1 of one ballot: collects promises, each in pages, and for every
 * slot the vote of the highest ballot.
 *
 * <p>A page is requested only when the previous one has arrived, so a long history never floods a
 * link, and a lost page costs one repetition.
 */
public final class Candidate {

  private static final long COMPLETE = -1;

  private final Ballot ballot;
  private final @Nullable Ballot handedOver;
  private final long fromSlot;
  private final long slotsEnd;
  private final List<Epoch> epochs;
  private final int rulesHash;
  private final Map<Integer, Long> nextPages = new TreeMap<>();
  private final HighestVotes highest = new HighestVotes();
  private final BitSet complete = new BitSet();
  private long chosenBelow;

  /**
   * @param ballot owned by this node, higher than any it has seen
   * @param handedOver the ballot of the leader that has handed over to this node, or null
   * @param fromSlot every slot below it is known to be chosen here
   * @param windowSlots slots above {@code fromSlot} that a vote may be for
   * @param epochs the configurations that govern these slots, as far as it is known; a quorum of
   *     each must promise
   * @param rulesHash sent with every PREPARE
   */
  public Candidate(
      Ballot ballot,
      @Nullable Ballot handedOver,
      long fromSlot,
      int windowSlots,
      List<Epoch> epochs,
      int rulesHash) {
    this.rulesHash = rulesHash;
    this.ballot = ballot;
    this.handedOver = handedOver;
    this.fromSlot = fromSlot;
    this.slotsEnd = fromSlot + windowSlots;
    this.epochs = List.copyOf(epochs);
  }

  Ballot ballot() {
    return ballot;
  }

  /** True if the previous leader has handed over to this node. */
  boolean isSuccessor() {
    return handedOver != null;
  }

  /** The first slot that the take-over is about. */
  public long fromSlot() {
    return fromSlot;
  }

  /** True if the member with this index has sent all its votes. */
  public boolean isComplete(int member) {
    return nextPage(member) == COMPLETE;
  }

  /** The PREPARE that requests the member's next page. */
  public Prepare nextPrepare(int member) {
    assert !isComplete(member) : "the member's promise is already complete";
    return new Prepare(ballot, nextPage(member), handedOver, rulesHash);
  }

  private long nextPage(int member) {
    return nextPages.getOrDefault(member, fromSlot);
  }

  /**
   * Adds a page of the member's promise.
   *
   * @return true if it was the requested page; a repeated or foreign one changes nothing
   */
  public boolean countPromise(int member, Promise page) {
    if (!page.ballot().equals(ballot) || page.fromSlot() != nextPage(member)) {
      return false;
    }
    if (!page.last() && page.nextSlot() <= page.fromSlot()) {
      return false;
    }
    chosenBelow = Math.max(chosenBelow, page.heldFrom());
    for (Vote vote : page.votes()) {
      if (vote.lastSlot() >= slotsEnd) {
        // A member votes at most a window above what it has delivered.
        chosenBelow = Math.max(chosenBelow, vote.lastSlot() - (slotsEnd - fromSlot) + 1);
      } else if (vote.slot() >= fromSlot) {
        highest.add(vote);
      }
    }
    if (page.last()) {
      nextPages.put(member, COMPLETE);
      complete.set(member);
    } else {
      nextPages.put(member, page.nextSlot());
    }
    return true;
  }

  /**
   * Discards the promise of a member's earlier incarnation, so that it is asked again. Its reported
   * votes remain valid.
   */
  public void voidPromise(int member) {
    complete.clear(member);
    nextPages.put(member, fromSlot);
  }

  /**
   * True if this node has fallen too far behind to lead. A member may have forgotten a vote for a
   * slot that is open here, since it has delivered that slot; or has voted for one beyond the
   * window, which this node could not propose again. In either case it must not propose another
   * value in its place.
   */
  public boolean isTooFarBehind() {
    return chosenBelow > fromSlot;
  }

  /** Every slot below this one is chosen, according to the promises. */
  public long chosenBelow() {
    return chosenBelow;
  }

  /** True if a phase-1 quorum of every configuration has sent all its votes. */
  public boolean hasQuorum() {
    return !isTooFarBehind()
        && epochs.stream().allMatch(each -> each.quorums().isPhase1Quorum(complete));
  }

  /** The version of the newest configuration of which a quorum is asked. */
  public long version() {
    return epochs.getLast().configuration().version();
  }

  /** One more than the highest slot that any vote was reported for; {@code fromSlot} if none. */
  public long votesEnd() {
    return Math.max(fromSlot, highest.end());
  }

  /** The only value that may be proposed for the slot ({@link HighestVotes#valueFor}). */
  public Value valueFor(long slot) {
    assert slot >= fromSlot : "phase 1 has not asked about slot " + slot;
    return highest.valueFor(slot);
  }
}
