package io.quorate.paxos.message;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message.Vote;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The vote of the highest ballot in each slot, and what a new leader may propose because of it.
 *
 * <p>A vote for a range is kept in the range's first slot, and stands for a no-op in each of its
 * slots. Two rules keep anything else from being chosen in a chosen range (compare Lamport, Malkhi
 * and Zhou, "Stoppable Paxos", 2008):
 *
 * <ul>
 *   <li>A leader that proposes a range proposes nothing else in its slots. Votes that lower ballots
 *       have left there were not chosen: the range's first proposer had found those slots free.
 *   <li>A range is not proposed again if one of its slots has a vote of a higher ballot. By the
 *       first rule, the leader of that ballot had not found the range, so the range was not chosen.
 * </ul>
 */
public final class HighestVotes {

  private static final Ballot HIGHEST = new Ballot(Integer.MAX_VALUE, 0xFFFF);

  private final NavigableMap<Long, Vote> bySlot = new TreeMap<>();

  public void add(Vote vote) {
    bySlot.merge(vote.slot(), vote, HighestVotes::higher);
  }

  /** Of two votes for a slot, the one of the higher ballot. */
  public static Vote higher(Vote one, Vote other) {
    return other.ballot().compareTo(one.ballot()) > 0 ? other : one;
  }

  /** Adds a value that is known to be chosen, which no vote replaces. */
  public void addChosen(long slot, Value value) {
    bySlot.put(slot, new Vote(slot, HIGHEST, value));
  }

  /** One more than the highest slot with a vote; 0 if there is none. */
  public long end() {
    return bySlot.isEmpty() ? 0 : bySlot.lastKey() + 1;
  }

  /**
   * The only value that may be proposed for the slot: that of the highest vote, or a no-op if
   * nothing can have been chosen. The caller skips the further slots of a range.
   */
  public Value valueFor(long slot) {
    Vote vote = bySlot.get(slot);
    return vote == null || (vote.value().isRange() && isOutvoted(vote)) ? Value.NOOP : vote.value();
  }

  /** By slot, the values to propose from this slot on, without the no-ops of empty slots. */
  public NavigableMap<Long, Value> from(long first) {
    NavigableMap<Long, Value> values = new TreeMap<>();
    for (Long slot = bySlot.ceilingKey(first); slot != null; ) {
      Value value = valueFor(slot);
      values.put(slot, value);
      slot = bySlot.ceilingKey(slot + value.slots());
    }
    return values;
  }

  private boolean isOutvoted(Vote range) {
    return bySlot.subMap(range.slot(), range.slot() + range.value().slots()).values().stream()
        .anyMatch(vote -> vote.ballot().compareTo(range.ballot()) > 0);
  }
}
