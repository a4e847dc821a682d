package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message.Nack;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Records;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The acceptor's state: the highest ballot that it has promised, and its vote in each slot.
 *
 * <p>Two rules make Paxos safe ("Paxos Made Simple", section 2.2): an acceptor never votes in a
 * ballot below the one it has promised, and it reports every vote with its promise.
 */
public final class Acceptor {

  private final int windowSlots;
  private final int pageBytesMax;
  private final Votes votes;
  private final Records records;
  private long promised;

  /**
   * @param initial the first leader's ballot: every member boots having promised it, which is why
   *     that leader needs no phase 1
   * @param windowSlots consecutive slots whose votes it holds
   * @param messageBytesMax largest message; a promise that would be longer is cut into pages
   * @param records stores its promises
   */
  Acceptor(Ballot initial, int windowSlots, int messageBytesMax, Records records) {
    this.records = records;
    this.promised = initial.packed();
    this.windowSlots = windowSlots;
    this.votes = new Votes(windowSlots);
    this.pageBytesMax = MessageSizes.pageBytes(messageBytesMax);
  }

  /** The highest ballot promised; never falls. */
  public Ballot promised() {
    return Ballot.ofPacked(promised);
  }

  /** True if this is the highest ballot promised. */
  boolean hasPromised(Ballot ballot) {
    return promised == ballot.packed();
  }

  /** True if the ballot is below what was promised, so that its owner is to be refused. */
  public boolean refuses(Ballot ballot) {
    return ballot.packed() < promised;
  }

  /** Tells the sender of a refused ballot which higher one is promised. */
  void refuse(int sender, EffectSink out) {
    out.add(new Effect.Send(sender, new Nack(promised())));
  }

  /**
   * Promises a ballot that it does not refuse, and stores the promise ahead of any reply ("Paxos
   * Made Simple", section 2.5).
   *
   * @return false if it had already promised this ballot
   */
  public boolean promiseAndStore(Ballot ballot, EffectSink out) {
    if (hasPromised(ballot)) {
      return false;
    }
    promise(ballot);
    records.promised(ballot, out);
    return true;
  }

  /** Raises the promise in memory only. The ballot must not be one that it refuses. */
  public void promise(Ballot ballot) {
    if (refuses(ballot)) {
      throw new AssertionError("promised " + promised() + ", asked to fall back to " + ballot);
    }
    promised = ballot.packed();
  }

  /**
   * Votes for the value, unless it has voted for the slot in this very ballot already: the owner
   * proposes one value a slot and ballot, so a repeat changes nothing.
   *
   * @return true if the vote is new
   */
  public boolean vote(Ballot ballot, long slot, Value value) {
    promise(ballot);
    if (votes.ballot(slot) == ballot.packed()) {
      return false;
    }
    votes.put(slot, ballot.packed(), value);
    return true;
  }

  /** Restores a stored vote, or adopts another node's, without raising the promise. */
  public void recall(Ballot ballot, long slot, Value value) {
    votes.put(slot, ballot.packed(), value);
  }

  /** One more than the highest slot with a vote; 0 if there is none. */
  public long votesEnd() {
    return votes.end();
  }

  /** Packed ballot of the vote for the slot, or {@link Ballot#NONE}. */
  public long votedBallot(long slot) {
    return votes.ballot(slot);
  }

  /** The value voted for, or null. */
  public @Nullable Value votedValue(long slot) {
    return votes.value(slot);
  }

  /**
   * Stops reporting votes below this slot, all of which must be delivered. A candidate that is
   * behind the slot learns that it must catch up before it can lead.
   */
  public void forgetBelow(long slot) {
    votes.forgetBelow(slot);
  }

  /** As {@link #forgetBelow}, and frees the memory of those votes. */
  void discardBelow(long slot) {
    votes.discardBelow(slot);
  }

  /**
   * True if the votes for the slot were forgotten. What this member has promised for it may be
   * forgotten, too, so it must not vote there again; the slot is long delivered.
   */
  public boolean hasForgotten(long slot) {
    return slot < votes.heldFrom();
  }

  /**
   * True if this member's promise would show a candidate that it is too far behind to lead ({@link
   * Candidate#isTooFarBehind}).
   *
   * @param fromSlot the first slot that the candidate has not delivered
   */
  boolean outruns(long fromSlot) {
    Value last = votes.value(votes.end() - 1);
    long filledEnd = last == null ? votes.end() : votes.end() - 1 + last.slots();
    return votes.heldFrom() > fromSlot || filledEnd > fromSlot + windowSlots;
  }

  /**
   * The promise of the current ballot, with as many votes from {@code fromSlot} on as fit. Votes
   * that were forgotten are not among them; the asker learns below which slot that may be so.
   *
   * @param watermark as this replica knows it
   * @param known what goes with the last page
   */
  public Promise page(long fromSlot, long watermark, Incarnations known) {
    Page page = votesFrom(fromSlot, Long.MAX_VALUE, known);
    return new Promise(
        promised(),
        fromSlot,
        page.votes(),
        page.nextSlot(),
        page.last(),
        watermark,
        votes.heldFrom(),
        page.last() ? known : Incarnations.FIRST);
  }

  /**
   * A page for a recovering or rejoining member: the promise, and the votes for undelivered slots.
   *
   * @param incarnation the asker's incarnation or nonce
   * @param fromSlot as asked for
   * @param endSlot votes from there on are left out
   * @param watermark as this replica knows it
   * @param deliveredBelow every slot below it is delivered here
   * @param known what goes with the last page
   */
  public Recovered recoveryPage(
      int incarnation,
      long fromSlot,
      long endSlot,
      long watermark,
      long deliveredBelow,
      Incarnations known) {
    Page page = votesFrom(Math.max(fromSlot, deliveredBelow), endSlot, known);
    return new Recovered(
        incarnation,
        promised(),
        fromSlot,
        page.votes(),
        page.last(),
        watermark,
        deliveredBelow,
        page.last() ? known : Incarnations.FIRST);
  }

  /**
   * Merges the state recovered from others with the proposals kept during the recovery.
   *
   * @param highest ballot that any of them has promised
   * @param told ascending by slot, within a window from {@code heldFrom} on
   * @param heldFrom votes below it are not held; everything below it is delivered
   */
  public void remember(Ballot highest, Collection<Vote> told, long heldFrom) {
    promise(highest);
    for (Vote vote : told) {
      long ballot = vote.ballot().packed();
      if (!hasForgotten(vote.slot()) && ballot > votes.ballot(vote.slot())) {
        votes.put(vote.slot(), ballot, vote.value());
      }
    }
    forgetBelow(heldFrom);
  }

  private record Page(List<Vote> votes, long nextSlot, boolean last) {}

  /**
   * As many votes as fit, or one long vote alone. It is the last page only if the incarnation
   * vector fits too.
   */
  private Page votesFrom(long fromSlot, long endSlot, Incarnations known) {
    long end = Math.min(endSlot, votes.end());
    List<Vote> page = new ArrayList<>();
    int room = pageBytesMax;
    for (long slot = Math.max(fromSlot, votes.heldFrom()); slot < end; slot++) {
      Value value = votes.value(slot);
      if (value == null) {
        continue;
      }
      room -= MessageSizes.VOTE + value.length();
      if (room < 0 && !page.isEmpty()) {
        return new Page(page, slot, false);
      }
      page.add(new Vote(slot, Ballot.ofPacked(votes.ballot(slot)), value));
    }
    long nextSlot = Math.max(fromSlot, votes.end());
    return new Page(page, nextSlot, Math.max(room, 0) >= MessageSizes.of(known));
  }
}
