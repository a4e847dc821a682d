package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.Service;
import io.quorate.fabric.hosts.driver.HostOutput.Count;
import io.quorate.fabric.hosts.driver.HostSetup;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Note.Vote;
import io.quorate.fabric.hosts.site.Note.Voter;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.votes.Poll.Option;
import io.quorate.fabric.hosts.votes.Poll.Round;
import io.quorate.fabric.stream.StreamEdge;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * At a client's switch, forwards each datagram of a reply once a majority of the voting hosts has
 * sent it, or as many hosts as the setting {@code agree} demands.
 *
 * <ul>
 *   <li>A host that has not reached a request within the reply timeout is left out of the votes,
 *       until it votes in time again.
 *   <li>A majority that consists of restarted hosts waits for the vote of an {@link
 *       Voter#isOriginal original} (a host that has run since the first request), if one takes
 *       part. {@link Disputes} decides what happens to hosts that differ.
 *   <li>If no majority is possible, the client gets the reply of one host. With two competing
 *       replies, the switch first waits one reply timeout, in which the votes of a server that has
 *       restarted are withdrawn. An original is preferred, and then the host whose earlier replies
 *       the clients got.
 * </ul>
 */
public final class ReplyVotes {

  private static final int POLLS_MAX = 1 << 12;
  private static final long BYTES_MAX = 32 << 20;

  /** Gets the segments among the replies; null unless clients of this switch may use TCP. */
  public final @Nullable StreamEdge streams;

  /** Null without deterministic mode. */
  public final @Nullable DatagramGathering datagrams;

  public final AnsweredMark mark;

  private final Site site;
  private final VoteFormat format;
  private final Service service;
  private final Electorate electorate;
  private final Disputes disputes;
  private final ReplyOutlet outlet;
  private final Doubts doubts;

  /** By the request's offset, oldest first. */
  private final LinkedHashMap<Long, Poll> polls = new LinkedHashMap<>();

  /** The polls whose patience has not run out, and that are open or contested; oldest first. */
  private final SequencedSet<Poll> timed =
      new TreeSet<>(
          Comparator.<Poll>comparingLong(each -> each.openedNs)
              .thenComparingLong(each -> each.request));

  private final AnsweredRequests answered = new AnsweredRequests();

  /** No poll from this offset on has been forgotten. */
  private long forgotten;

  private long bytes;

  public ReplyVotes(Site site, int answeredRegister) {
    this.site = site;
    this.format = site.isStepped ? new StepFormat(site) : new DatagramFormat(site);
    this.service = site.fabric.service();
    this.electorate = new Electorate(site.hosts.size());
    this.mark = new AnsweredMark(site, answeredRegister);
    this.doubts = new Doubts(site, electorate, polls.values());
    this.disputes = new Disputes(site, format, electorate, doubts, this::withdraw);
    this.outlet = new ReplyOutlet(site, format, answeredRegister);
    this.streams = outlet.streams;
    HostSetup.Deterministic sources = site.setup.deterministic();
    this.datagrams =
        sources == null ? null : new DatagramGathering(site, sources.wallNs().getAsLong());
  }

  /** Takes a vote on the request with this number, of the client at this socket. */
  public void take(Vote vote, long socket, long number) {
    for (Voter voter : vote.voters()) {
      if (electorate.renews(voter)) {
        withdraw(voter.host());
      }
    }
    Poll poll = polls.get(vote.request());
    if (poll == null
        && (mark.isInherited(vote.request())
            || (vote.request() < forgotten && answered.mayHave(number)))) {
      site.output.count(Count.LATE_REPLY);
      return;
    }
    if (poll == null) {
      poll = new Poll(vote.request(), number, socket, site.nowNs());
      polls.put(poll.request, poll);
      timed.add(poll);
      disputes.opened();
      if (datagrams != null) {
        datagrams.answered(socket);
      }
    } else {
      bytes -= poll.bytes;
    }
    poll.votedNs = site.nowNs();
    poll.number = vote.datagram() == Vote.NO_REPLY ? poll.number : number;
    byte[] payload = poll.complete(vote);
    for (Voter voter : vote.voters()) {
      count(poll, voter, vote, payload);
    }
    bytes += poll.bytes;
    decide(poll);
    for (Voter voter : vote.voters()) {
      if (voter.isOriginal() && electorate.admits(voter)) {
        disputes.confirm(voter.host());
      }
    }
    while (polls.size() > POLLS_MAX || bytes > BYTES_MAX) {
      forget(polls.pollFirstEntry().getValue());
    }
  }

  private void count(Poll poll, Voter voter, Vote vote, byte @Nullable [] payload) {
    if (!electorate.admits(voter)) {
      site.output.count(Count.WITHHELD_REPLY);
      disputes.tell(electorate.verdict(voter));
      return;
    }
    electorate.voted(voter.host(), poll.request, !isOverdue(poll));
    doubts.voted(voter.host());
    if (vote.mayDiffer()) {
      poll.unsure.set(voter.host());
    }
    if (vote.datagram() == Vote.NO_REPLY) {
      poll.abstained.set(voter.host());
    } else if (payload != null) {
      poll.add(voter.host(), vote.datagram(), vote.tos(), payload);
    }
  }

  private boolean isOverdue(Poll poll) {
    return site.nowNs() - poll.openedNs >= site.patienceNs;
  }

  private void forget(Poll poll) {
    bytes -= poll.bytes;
    assert bytes >= 0 : "the polls have lost count of their bytes";
    forgotten = Math.max(forgotten, poll.request + 1);
    if (poll.passed > 0) {
      answered.add(poll.number);
    }
    disputes.close(poll);
    doubts.close(poll);
    if (timed.remove(poll) && poll.isOpen()) {
      site.output.count(Count.UNDECIDED_REPLY);
    }
  }

  public void take(Note.Withdrawn note) {
    var _ = electorate.renews(note.voter());
    if (electorate.admits(note.voter())) {
      electorate.exclude(note.voter().host(), null);
      withdraw(note.voter().host());
    }
  }

  public void take(Note.Paused note) {
    if (electorate.admits(note.voter())) {
      electorate.pause(note.voter().host());
      List.copyOf(timed).forEach(this::decide);
    }
  }

  public void take(Note.Unproven note) {
    Poll poll = polls.get(note.request());
    if (poll != null) {
      disputes.compare(poll, note);
    }
  }

  public void take(Note.Exempt note) {
    Poll poll = polls.get(note.request());
    if (poll != null) {
      poll.isExempt = true;
    }
    doubts.exempt(note.request());
  }

  private void withdraw(int host) {
    polls.values().forEach(poll -> poll.rounds.forEach(round -> round.withdraw(host)));
    List.copyOf(timed).forEach(this::decide);
    disputes.takeStalled().forEach(this::decide);
  }

  /** Ends the polls whose patience has run out; returns when to call again. */
  public long pump() {
    while (!timed.isEmpty() && isOverdue(timed.getFirst())) {
      Poll poll = timed.removeFirst();
      if (poll.isOpen()) {
        electorate.timedOut(poll.request);
        decide(poll);
        List.copyOf(timed).forEach(this::decide);
      }
      if (poll.isOpen() && !(poll.differs && poll.passed > 0)) {
        site.output.count(Count.UNDECIDED_REPLY);
      }
    }
    long dueNs = Math.min(disputes.pump(), Math.min(format.askForVotes(timed), mark.pump()));
    dueNs = Math.min(dueNs, doubts.pump());
    return timed.isEmpty() ? dueNs : Math.min(dueNs, timed.getFirst().openedNs + site.patienceNs);
  }

  // ---------------------------------------------------------------- one poll

  private void decide(Poll poll) {
    if (poll.agreed > 0 && isReopened(poll.rounds.get(poll.agreed - 1))) {
      poll.agreed--;
    }
    while (!poll.differs
        && poll.agreed < poll.rounds.size()
        && agrees(poll, poll.rounds.get(poll.agreed))) {
      poll.agreed++;
    }
    int passedBefore = poll.passed;
    for (Option next = choice(poll); next != null; next = choice(poll)) {
      pass(poll, next);
    }
    if (poll.isTied && poll.passed > passedBefore) {
      disputes.settleTie(poll);
    }
    assert Math.max(poll.agreed, poll.passed) <= poll.rounds.size()
        : "a round without a vote is decided";
    if (!poll.differs && poll.agreed > 0 && disputes.isWorthTelling(poll)) {
      disputes.contest(poll);
    }
    if (!poll.isOpen() && !poll.hasDissent()) {
      timed.remove(poll);
    } else if (!isOverdue(poll)) {
      timed.add(poll);
    }
  }

  /** A silent host has voted after all. What a client has got stands as long as its hosts do. */
  private boolean isReopened(Round round) {
    Option passed = round.passed;
    return round.options.size() > 1
        && (service.agree() != Service.MAJORITY || passed == null || passed.hosts.isEmpty());
  }

  /** True if the round has its reply. Otherwise notes whether it can still get one. */
  private boolean agrees(Poll poll, Round round) {
    Option leading = round.leading();
    if (leading == null || !hasMajority(poll, round)) {
      poll.differs = isHopeless(poll, round);
      if (poll.differs) {
        disputes.report(poll, round);
      }
      return false;
    }
    if (doubts.covers(leading.hosts)) {
      return false;
    }
    if (!electorate.hasOriginal(leading.hosts) && service.agree() == Service.MAJORITY) {
      if (electorate.hasOriginal(poll.sure(round.voted))) {
        disputes.stall(poll);
        return false;
      }
      if (!isOverdue(poll) && electorate.awaitsOriginal(poll, round)) {
        return false;
      }
    }
    poll.agreedNs = leading == round.agreed ? poll.agreedNs : site.nowNs();
    round.agreed = leading;
    return true;
  }

  private boolean hasMajority(Poll poll, Round round) {
    Option leading = round.leading();
    return leading != null && 2 * leading.hosts.cardinality() > electorate.size(poll, round);
  }

  private boolean isHopeless(Poll poll, Round round) {
    Option leading = round.leading();
    int size = electorate.size(poll, round);
    int missing = size - round.voted.cardinality();
    return leading != null
        && 2 * (leading.hosts.cardinality() + missing) <= size
        && (round.options.size() > 2 || isOverdue(poll));
  }

  /** The client's next datagram; null if none is due. */
  private @Nullable Option choice(Poll poll) {
    if (poll.passed == poll.rounds.size()) {
      return null;
    }
    Round round = poll.rounds.get(poll.passed);
    if (poll.passed < poll.agreed && service.agree() == Service.MAJORITY) {
      return round.agreed;
    }
    if (!poll.differs && service.agree() == Service.MAJORITY) {
      return null;
    }
    return round.options.stream()
        .filter(each -> each.hosts.cardinality() >= service.agree() && poll.continues(each))
        .max((one, other) -> compare(one, other, round))
        .orElse(null);
  }

  /** Positive if the client should get the first of two datagrams that both lack a majority. */
  private int compare(Option one, Option other, Round round) {
    int bySize = Integer.compare(one.hosts.cardinality(), other.hosts.cardinality());
    if (service.agree() != Service.MAJORITY) {
      return bySize;
    }
    int byOrigin =
        Boolean.compare(electorate.hasOriginal(one.hosts), electorate.hasOriginal(other.hosts));
    if (byOrigin != 0) {
      return byOrigin;
    }
    boolean isTie = bySize == 0 && round.options.size() == 2;
    return isTie ? breakTie(one.hosts, other.hosts) : bySize;
  }

  /**
   * Finds the latest datagram that a client has got from only one of two groups of hosts. Returns 1
   * if the first group has sent that datagram, -1 if the second has, and 0 if there is none.
   */
  private int breakTie(BitSet one, BitSet other) {
    for (Poll poll : polls.sequencedValues().reversed()) {
      for (Round round : poll.rounds) {
        Option got = round.passed;
        if (got != null && got.senders.intersects(one) != got.senders.intersects(other)) {
          return got.senders.intersects(one) ? 1 : -1;
        }
      }
    }
    return 0;
  }

  private void pass(Poll poll, Option option) {
    boolean isRepeated = format.isRepeated(poll, option, polls.sequencedValues());
    Round round = poll.rounds.get(poll.passed++);
    assert round.passed == null : "a client gets two datagrams of one round";
    assert option == round.agreed || poll.differs || service.agree() != Service.MAJORITY
        : "a datagram passes while its round can still get a majority";
    round.passed = option;
    round.isRepeated = isRepeated;
    if (isRepeated) {
      site.output.count(Count.LATE_REPLY);
      return;
    }
    mark.answered(poll.request);
    outlet.send(poll, option);
  }
}
