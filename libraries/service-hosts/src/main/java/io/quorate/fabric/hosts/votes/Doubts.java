package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.driver.HostOutput.Count;
import io.quorate.fabric.hosts.site.Difference;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Note.Voter;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.votes.Poll.Option;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * At a client's switch, follows hosts whose reply differs from the client's, but may be a late
 * reply to another request. The votes on the client's other requests can explain such a difference.
 * If none has done so when the latest reply is due, the host must replay the log. Meanwhile the
 * host answers no client without one of the hosts that it has contradicted.
 */
final class Doubts {

  /** If a host has more unexplained replies than this, no late reply spares the host a replay. */
  private static final int OPEN_PER_HOST_MAX = 64;

  /** In one poll, a host has sent the datagram {@code own}, and the client has got {@code got}. */
  private final class Doubt {
    final Voter voter;
    final int host;
    final Poll disputed;
    final Option own;
    final Option got;

    /** The hosts that have sent the client's datagram, and have not been told to replay since. */
    final List<Voter> witnesses = new ArrayList<>();

    long dueNs = site.nowNs() + site.lateNs;
    long reportedNs;
    boolean isReported;

    /** True once late replies can no longer explain the host's differing reply. */
    boolean isFinal;

    Doubt(int host, Poll disputed, Option own, Option got) {
      this.voter = electorate.voter(host);
      this.host = host;
      this.disputed = disputed;
      this.own = own;
      this.got = got;
      got.senders.stream().mapToObj(electorate::voter).forEach(witnesses::add);
    }

    boolean stands() {
      return electorate.admits(voter)
          && !witnesses.isEmpty()
          && (isFinal || polls.stream().noneMatch(this::isExplainedBy));
    }

    /**
     * True if the votes on a request show that one of the two differing datagrams was only late.
     * Either the other hosts have sent this host's datagram there, or this host has sent theirs.
     */
    boolean isExplainedBy(Poll poll) {
      if (poll == disputed) {
        boolean isAhead =
            !poll.unsure.get(host) && poll.senders(own.payload).intersects(got.senders);
        return isAhead || poll.isShifted(own, got);
      }
      if (poll.socket != disputed.socket
          || Math.abs(poll.openedNs - disputed.openedNs) > site.lateNs
          || !electorate.spans(host, poll)) {
        return false;
      }
      List<Integer> others =
          witnesses.stream()
              .filter(electorate::admits)
              .map(Voter::host)
              .filter(each -> electorate.spans(each, poll))
              .toList();
      // A datagram that was outvoted again explains nothing, since two hosts may fail alike.
      boolean haveOthersSentOwn =
          others.stream().anyMatch(each -> poll.hasMore(each, host, own.payload))
              && !poll.wasOutvoted(own.payload);
      return haveOthersSentOwn
          || (!others.isEmpty()
              && others.stream().allMatch(each -> poll.hasMore(host, each, got.payload)));
    }

    /** A restart must not erase the last copy of the data, so a witness must still have its own. */
    boolean mayRestart() {
      return witnesses.stream()
          .anyMatch(each -> electorate.admits(each) && (each.isOriginal() || !voter.isOriginal()));
    }
  }

  private final Site site;
  private final Electorate electorate;
  private final Collection<Poll> polls;
  private final List<Doubt> open = new ArrayList<>();

  /** {@code polls} is a view of the votes on all requests that the switch remembers. */
  Doubts(Site site, Electorate electorate, Collection<Poll> polls) {
    this.site = site;
    this.electorate = electorate;
    this.polls = polls;
  }

  /** Begins to follow a host that has sent {@code own} where the client has got {@code got}. */
  void raise(int host, Poll poll, Option own, Option got) {
    if (poll.isExempt || about(host).anyMatch(each -> each.own == own)) {
      return;
    }
    if (isFull(host) && !makeRoom(host)) {
      site.output.count(Count.DIFFERING_REPLIES);
      return;
    }
    Doubt doubt = new Doubt(host, poll, own, got);
    if (doubt.stands()) {
      open.add(doubt);
    }
  }

  private Stream<Doubt> about(int host) {
    return open.stream().filter(each -> each.host == host);
  }

  private boolean isFull(int host) {
    return about(host).count() == OPEN_PER_HOST_MAX;
  }

  /**
   * Forgets the doubts about a host that have ended, and returns whether there were any. Otherwise
   * all doubts about the host become final. The replay that follows also checks the replies for
   * which there was no room.
   */
  private boolean makeRoom(int host) {
    if (open.removeIf(each -> each.host == host && !each.stands())) {
      return true;
    }
    about(host).forEach(each -> each.isFinal = true);
    return false;
  }

  /** Ends the doubts about the request at this offset, because the user lets its replies differ. */
  void exempt(long request) {
    open.removeIf(each -> each.disputed.request == request);
  }

  /** A host has voted. If its switch was told to replay the host, that switch is told again. */
  void voted(int host) {
    for (Doubt each : open) {
      if (each.host == host && each.isReported) {
        each.dueNs = each.reportedNs + site.patienceNs;
      }
    }
  }

  /** Takes a last look at the votes on a request, which the switch is about to forget. */
  void close(Poll poll) {
    open.removeIf(each -> !each.isFinal && each.isExplainedBy(poll));
  }

  /** True if each of these hosts is in doubt for contradicting hosts that are not among them. */
  boolean covers(BitSet hosts) {
    return !open.isEmpty() && hosts.stream().allMatch(host -> isAlone(host, hosts));
  }

  private boolean isAlone(int host, BitSet among) {
    return open.stream()
        .anyMatch(
            each -> each.host == host && !each.got.senders.intersects(among) && each.stands());
  }

  /** Demands a replay for each doubt that no late reply has ended. Returns when to call again. */
  long pump() {
    long dueNs = Long.MAX_VALUE;
    for (Doubt each : List.copyOf(open)) {
      if (each.dueNs > site.nowNs()) {
        dueNs = Math.min(dueNs, each.dueNs);
      } else if (each.stands()) {
        report(each);
      } else {
        open.remove(each);
      }
    }
    return dueNs;
  }

  private void report(Doubt doubt) {
    Difference replies = Difference.of(doubt.own.payload, doubt.got.payload);
    Note.Outvoted verdict =
        new Note.Outvoted(doubt.voter, doubt.disputed.request, doubt.mayRestart(), false, replies);
    site.toMemberOf(doubt.host, new Note.Doubted(verdict));
    doubt.isReported = true;
    doubt.isFinal = true;
    doubt.reportedNs = site.nowNs();
    doubt.dueNs = Long.MAX_VALUE;
    // If all hosts contradict each other in turn, the last one stays.
    open.forEach(each -> each.witnesses.remove(doubt.voter));
  }
}
