package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.step.Outgoing;
import io.quorate.fabric.hosts.votes.Poll.Option;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How hosts' replies are encoded for the majority vote outside deterministic mode. Each vote is the
 * payload of one datagram, which the host's switch has matched with a request.
 */
final class DatagramFormat implements VoteFormat {

  private final Site site;

  /** When a client last got a datagram of a minority, and one from a poll with an unsure vote. */
  private long minorityNs = Long.MIN_VALUE;

  private long unsureNs = Long.MIN_VALUE;

  DatagramFormat(Site site) {
    this.site = site;
  }

  @Override
  public @Nullable Outgoing outgoing(Poll poll, byte[] vote) {
    int client = Request.address(poll.socket);
    int port = site.fabric.service().udpPort();
    return new Outgoing(vote, client, client, Request.port(poll.socket), port, 0, true);
  }

  @Override
  public boolean isRepeated(Poll poll, Option option, SequencedCollection<Poll> polls) {
    return poll.repeats(option) || isCopy(poll, option, polls);
  }

  /**
   * True if the client has got this datagram from other hosts, which took it for the reply to
   * another request. That needs an unsure match, or a minority that was enough and a later match.
   * Each host of the option then counts as a sender of the earlier datagram.
   */
  private boolean isCopy(Poll poll, Option option, SequencedCollection<Poll> polls) {
    long nowNs = site.nowNs();
    minorityNs = 2 * option.hosts.cardinality() > site.hosts.size() ? minorityNs : nowNs;
    unsureNs = poll.unsure.isEmpty() ? unsureNs : nowNs;
    long sinceNs = poll.openedNs - site.lateNs; // A poll may get its majority much later.
    if (minorityNs < sinceNs && unsureNs < sinceNs) {
      return false;
    }
    boolean isUnsure = poll.sure(option.hosts).isEmpty();
    Map<Integer, Option> earlier = new TreeMap<>();
    for (Poll each : polls.reversed()) {
      if (each.openedNs < sinceNs || (each == poll && unsureNs < sinceNs)) {
        break;
      }
      if (each.socket != poll.socket) {
        continue;
      }
      boolean mayBeMisplaced = isUnsure || each.request > poll.request;
      for (int host = option.hosts.nextSetBit(0);
          host >= 0;
          host = option.hosts.nextSetBit(host + 1)) {
        Option got = each.passedWithout(host, option.payload, mayBeMisplaced);
        if (got != null) {
          earlier.putIfAbsent(host, got);
        }
      }
      if (!earlier.isEmpty() && earlier.size() == option.hosts.cardinality()) {
        earlier.forEach((host, got) -> got.senders.set(host));
        return true;
      }
    }
    return false;
  }

  @Override
  public long askForVotes(Iterable<Poll> timed) {
    return Long.MAX_VALUE; // Every reply votes at the edge of its request.
  }

  @Override
  public List<Poll.Round> roundsOfFailure(Poll poll) {
    return poll.rounds;
  }

  @Override
  public byte[] shown(byte[] vote, byte[] other) {
    return vote;
  }
}
