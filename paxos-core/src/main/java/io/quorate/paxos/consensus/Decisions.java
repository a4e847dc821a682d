package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a learner knows of each slot: who voted in the highest ballot it has heard of, as a set of
 * member indexes, and the chosen value once it has it. Memory is bounded; a slot is forgotten when
 * one a ring's length above it comes.
 */
final class Decisions extends Ring {

  private int wordsPerSlot;
  private long[] ballots = {};
  private long[] voters = {};
  private @Nullable Value[] chosen = {};

  /**
   * @param slots the number of consecutive slots to hold
   * @param members size of the group; a member's index is below it
   */
  Decisions(int slots, int members) {
    super(slots);
    wordsPerSlot = (members + Long.SIZE - 1) / Long.SIZE;
  }

  /** Makes room for a group that has grown to this size. */
  void grow(int size) {
    int words = Math.ceilDiv(size, Long.SIZE);
    if (words > wordsPerSlot) {
      long[] wider = new long[ballots.length * words];
      for (int place = 0; place < ballots.length; place++) {
        System.arraycopy(voters, place * wordsPerSlot, wider, place * words, wordsPerSlot);
      }
      voters = wider;
      wordsPerSlot = words;
    }
  }

  /** The chosen value, or null if it is not known here. */
  @Nullable Value chosen(long slot) {
    int place = find(slot);
    return place < 0 ? null : chosen[place];
  }

  /** Packed ballot of the votes counted for the slot, or {@link Ballot#NONE}. */
  long ballot(long slot) {
    int place = find(slot);
    return place < 0 ? Ballot.NONE : ballots[place];
  }

  /** Distinct members counted for the slot in {@link #ballot}. */
  int voters(long slot) {
    int place = find(slot);
    return place < 0 ? 0 : votersAt(place);
  }

  boolean hasCounted(long slot, long ballot, int member) {
    int place = find(slot);
    return place >= 0
        && ballots[place] == ballot
        && (voters[place * wordsPerSlot + member / Long.SIZE] & (1L << (member % Long.SIZE))) != 0;
  }

  private int votersAt(int place) {
    int first = place * wordsPerSlot;
    int count = Long.bitCount(voters[first]);
    for (int word = first + 1; word < first + wordsPerSlot; word++) {
      count += Long.bitCount(voters[word]);
    }
    return count;
  }

  /**
   * Counts a member's vote. A vote of a higher ballot starts the count again, one of a lower ballot
   * is not counted; counting a member twice changes nothing.
   *
   * @return distinct members counted for the slot now
   */
  int count(long slot, long ballot, int member) {
    int place = reach(slot);
    if (ballot < ballots[place]) {
      return votersAt(place);
    }
    int first = place * wordsPerSlot;
    if (ballot > ballots[place]) {
      ballots[place] = ballot;
      clearVoters(place);
    }
    voters[first + member / Long.SIZE] |= 1L << (member % Long.SIZE);
    return votersAt(place);
  }

  /** Takes back what was counted of a member in this slot. */
  void discount(long slot, int member) {
    int place = find(slot);
    if (place >= 0) {
      voters[place * wordsPerSlot + member / Long.SIZE] &= ~(1L << (member % Long.SIZE));
    }
  }

  /** Records the chosen value of a slot; a second, different one would break agreement. */
  void choose(long slot, Value value) {
    int place = reach(slot);
    Value before = chosen[place];
    if (before != null && !before.equals(value)) {
      throw new AssertionError("slot " + slot + " is chosen twice: " + before + " and " + value);
    }
    chosen[place] = value;
  }

  @Override
  void clear(int place) {
    ballots[place] = Ballot.NONE;
    clearVoters(place);
    chosen[place] = null;
  }

  private void clearVoters(int place) {
    if (wordsPerSlot == 1) {
      voters[place] = 0;
    } else {
      Arrays.fill(voters, place * wordsPerSlot, (place + 1) * wordsPerSlot, 0);
    }
  }

  @Override
  void resize(int slots) {
    ballots = copy(ballots, new long[slots], slots, 1);
    voters = copy(voters, new long[slots * wordsPerSlot], slots, wordsPerSlot);
    chosen = copy(chosen, new @Nullable Value[slots], slots, 1);
  }
}
