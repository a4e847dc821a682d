package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.step.Outgoing;
import io.quorate.fabric.hosts.votes.Poll.Option;
import java.util.List;
import java.util.SequencedCollection;
import org.jspecify.annotations.Nullable;

/**
 * How hosts' replies are encoded for the majority vote in deterministic mode. Each vote is one
 * datagram of a server, with its position among the datagrams sent for the same request or tick.
 */
final class StepFormat implements VoteFormat {

  private static final int ASKS_PER_PATIENCE = 4;

  private final Site site;

  StepFormat(Site site) {
    this.site = site;
  }

  @Override
  public @Nullable Outgoing outgoing(Poll poll, byte[] vote) {
    return Outgoing.decode(vote);
  }

  @Override
  public boolean isRepeated(Poll poll, Option option, SequencedCollection<Poll> polls) {
    return false; // A report names its step and its place.
  }

  /**
   * Hosts do not vote here on a step that has nothing for this edge, so the members are asked about
   * the open polls. Otherwise a lone host's datagram would make the others count as silent.
   */
  @Override
  public long askForVotes(Iterable<Poll> timed) {
    long everyNs = site.patienceNs / ASKS_PER_PATIENCE;
    long dueNs = Long.MAX_VALUE;
    for (Poll poll : timed) {
      if (poll.isOpen()) {
        if (site.nowNs() - poll.askedNs >= everyNs) {
          poll.askedNs = site.nowNs();
          site.toAllMembers(new Note.VotesWanted(poll.request, poll.socket));
        }
        dueNs = Math.min(dueNs, poll.askedNs + everyNs);
        if (site.nowNs() - poll.openedNs < everyNs) {
          break; // The rest are younger still.
        }
      }
    }
    return dueNs;
  }

  @Override
  public List<Poll.Round> roundsOfFailure(Poll poll) {
    return poll.rounds.stream().limit(1).toList(); // A failure has the first datagram of its step.
  }

  @Override
  public byte[] shown(byte[] vote, byte[] other) {
    return Outgoing.shown(vote, other);
  }
}
