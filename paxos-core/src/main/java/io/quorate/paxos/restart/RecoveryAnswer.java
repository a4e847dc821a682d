package io.quorate.paxos.restart;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.state.Records;
import java.util.ArrayList;
import java.util.List;

/** The acceptor state of one other node, collected from its RECOVERED pages. */
final class RecoveryAnswer {

  private final List<Vote> votes = new ArrayList<>();
  private Ballot promised = Records.NO_PROMISE;
  private long lowestPromise = Long.MAX_VALUE;
  private long watermark;
  private long chosenBelow;
  private long nextPage;
  private boolean complete;

  /** Adds the page if it is the next one, and returns whether it was. */
  boolean take(Recovered page, int windowSlots) {
    if (complete || page.fromSlot() != nextPage) {
      return false;
    }
    promised = page.promised().compareTo(promised) > 0 ? page.promised() : promised;
    lowestPromise = Math.min(lowestPromise, page.promised().packed());
    watermark = Math.max(watermark, page.watermark());
    chosenBelow = Math.max(chosenBelow, page.deliveredBelow());
    if (!page.votes().isEmpty()) {
      // A node votes at most a window above what it has delivered.
      chosenBelow = Math.max(chosenBelow, page.votes().getLast().slot() - windowSlots + 1);
    }
    votes.addAll(page.votes());
    complete = page.last();
    nextPage = page.nextSlot();
    return true;
  }

  boolean hasPages() {
    return complete || nextPage > 0;
  }

  boolean isComplete() {
    return complete;
  }

  /** The first slot of the page to ask for next. */
  long nextPage() {
    return nextPage;
  }

  Ballot promised() {
    return promised;
  }

  /** True if the node could still vote in a lower ballot when it sent one of the pages. */
  boolean isBelow(Ballot ballot) {
    return lowestPromise < ballot.packed();
  }

  long watermark() {
    return watermark;
  }

  /** The node has delivered every slot below this one, and need not report votes for them. */
  long chosenBelow() {
    return chosenBelow;
  }

  /** Ascending by slot; read only. */
  List<Vote> votes() {
    return votes;
  }
}
