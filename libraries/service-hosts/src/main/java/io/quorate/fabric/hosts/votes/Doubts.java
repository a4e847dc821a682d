package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.driver.HostOutput.Count;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.votes.Poll.Option;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/**
 * At a client's switch, follows hosts whose reply differs from the client's, but may be a late
 * reply to another request. The votes on the client's other requests can explain such a difference.
 * If none has done so when the latest reply is due, the host must replay the log. Meanwhile the
 * host answers no client without one of the hosts that it has contradicted.
 */
final class Doubts {

  private static final int OPEN_MAX = 64;

  /** The note that demands a replay may be lost, so the host's switch gets it this many times. */
  private static final int REPORTS = 3;

  /** In one poll, a host has sent the datagram {@code own}, and the client has got {@code got}. */
  private final class Doubt {
    final Note.Outvoted verdict;
    final int host;
    final Poll disputed;
    final Option own;
    final Option got;
    long dueNs = site.nowNs() + site.lateNs;
    int reports;

    Doubt(Note.Outvoted verdict, Poll disputed, Option own, Option got) {
      this.verdict = verdict;
      this.host = verdict.voter().host();
      this.disputed = disputed;
      this.own = own;
      this.got = got;
    }

    boolean stands() {
      return electorate.admits(verdict.voter()) && polls.stream().noneMatch(this::isExplainedBy);
    }

    /**
     * True if the votes on a request show that one of the two differing datagrams was only late.
     * Either the other hosts have sent this host's datagram there, or this host has sent theirs.
     */
    boolean isExplainedBy(Poll poll) {
      if (poll == disputed) {
        return poll.isShifted(own, got);
      }
      if (poll.socket != disputed.socket || !electorate.spans(host, poll)) {
        return false;
      }
      List<Integer> others =
          got.senders.stream().filter(each -> electorate.spans(each, poll)).boxed().toList();
      return !others.isEmpty()
          && (others.stream().anyMatch(each -> poll.hasMore(each, host, own.payload))
              || others.stream().allMatch(each -> poll.hasMore(host, each, got.payload)));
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
  void raise(Note.Outvoted verdict, Poll poll, Option own, Option got) {
    Doubt doubt = new Doubt(verdict, poll, own, got);
    if (open.stream().anyMatch(each -> each.own == own && each.host == doubt.host)) {
      return;
    }
    if (open.size() == OPEN_MAX) {
      site.output.count(Count.DIFFERING_REPLIES);
    } else if (doubt.stands()) {
      open.add(doubt);
    }
  }

  /** Takes a last look at the votes on a request, which the switch is about to forget. */
  void close(Poll poll) {
    if (!open.isEmpty()) {
      open.removeIf(each -> each.isExplainedBy(poll));
    }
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
    if (open.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long nowNs = site.nowNs();
    open.removeIf(each -> each.dueNs <= nowNs && (each.reports == REPORTS || !each.stands()));
    long dueNs = Long.MAX_VALUE;
    for (Doubt each : open) {
      if (each.dueNs <= nowNs) {
        site.toMemberOf(each.host, new Note.Doubted(each.verdict));
        each.reports++;
        each.dueNs = nowNs + site.patienceNs;
      }
      dueNs = Math.min(dueNs, each.dueNs);
    }
    return dueNs;
  }
}
