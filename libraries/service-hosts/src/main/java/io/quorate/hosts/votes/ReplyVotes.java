package io.quorate.hosts.votes;

import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Note.Vote;
import io.quorate.hosts.site.Note.Voter;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.stream.StreamEdge;
import io.quorate.hosts.votes.Poll.Option;
import io.quorate.hosts.votes.Poll.Round;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * At a client's switch, forwards each datagram of a reply once most hosts of the request's view
 * have sent it, or as many hosts as the setting {@code agree} demands.
 *
 * <p>The switch drops no host. It breaks a tie only over replies that the user lets differ.
 */
public final class ReplyVotes {

  private static final int POLLS_MAX = 1 << 12;
  private static final long BYTES_MAX = 32 << 20;
  private static final int ASKS_PER_PATIENCE = 4;

  /** Gets the segments among the replies; null unless clients of this switch may use TCP. */
  public final @Nullable StreamEdge streams;

  /** Null without deterministic mode. */
  public final @Nullable DatagramGathering datagrams;

  public final AnsweredMark mark;

  private final Site site;
  private final int firstSize;
  private final Disputes disputes;
  private final ReplyOutlet outlet;

  /** By host, the offset of the latest request on which it has voted. */
  private final long[] latest;

  /** The hosts that have not voted since a request was overdue. */
  private final BitSet silent = new BitSet();

  /** When the members were last asked again about an overdue request. */
  private long alarmNs = Long.MIN_VALUE;

  /** By the request's offset, oldest first. */
  private final LinkedHashMap<Long, Poll> polls = new LinkedHashMap<>();

  /** The polls whose patience has not run out, and that are open; oldest first. */
  private final SequencedSet<Poll> timed =
      new TreeSet<>(
          Comparator.<Poll>comparingLong(each -> each.openedNs)
              .thenComparingLong(each -> each.request));

  private final AnsweredRequests answered = new AnsweredRequests();

  /** No poll from this offset on has been forgotten. */
  private long forgotten;

  private long bytes;

  /** The fast path has counted every vote on the requests from this offset on. */
  private long touchedBelow;

  /** True during a vote that the fast path has counted; and if the client has got its reply. */
  private boolean isRepeating;

  private boolean isAnswered;

  private final EqualVotes equal = new EqualVotes(POLLS_MAX);
  private boolean hasCounts;

  public ReplyVotes(Site site, int answeredRegister) {
    this.site = site;
    this.firstSize = site.sizeOf(View.FIRST);
    this.latest = new long[site.hosts.size()];
    Arrays.fill(latest, -1);
    this.mark = new AnsweredMark(site, answeredRegister);
    this.disputes = new Disputes(site);
    this.outlet = new ReplyOutlet(site, answeredRegister);
    this.streams = outlet.streams;
    HostSetup.Deterministic sources = site.setup.deterministic();
    this.datagrams =
        sources == null ? null : new DatagramGathering(site, sources.wallNs().getAsLong());
  }

  /** Takes a vote on the request with this number, of the client at this socket. */
  public void take(Vote vote, long socket, long number) {
    if (isRepeating && !polls.containsKey(vote.request())) {
      countEqual(vote, socket, number);
      return;
    }
    touchedBelow = isRepeating ? touchedBelow : Math.max(touchedBelow, vote.request() + 1);
    if (hasCounts && vote.mayDiffer()) {
      openAll(); // The datagram may be a copy of an earlier reply.
    }
    EqualVotes.Count count = equal.at(number);
    if (count != null && count.first.request() == vote.request()) {
      open(count);
    }
    take(vote, socket, number, site.nowNs());
  }

  private void countEqual(Vote vote, long socket, long number) {
    EqualVotes.Count count = equal.at(number);
    if (count != null && count.first.request() == vote.request()) {
      count.voters.addAll(vote.voters());
    } else {
      if (count != null) {
        forgotten = Math.max(forgotten, count.first.request() + 1);
        if (count.isAnswered) {
          answered.add(count.number);
        }
      }
      count = equal.open(vote, socket, number, site.nowNs());
      hasCounts = true;
      disputes.opened();
    }
    for (Voter voter : vote.voters()) {
      heard(voter, vote.request());
    }
    if (isAnswered) {
      count.isAnswered = true;
      mark.answered(vote.request());
    }
  }

  /** Makes a poll of the fast path's count. */
  private void open(EqualVotes.Count count) {
    boolean wasAnswered = isAnswered;
    equal.remove(count);
    isAnswered = count.isAnswered;
    take(count.joined(), count.socket, count.number, count.openedNs);
    isAnswered = wasAnswered;
  }

  private void openAll() {
    equal.all().forEach(this::open);
    hasCounts = false;
  }

  private void heard(Voter voter, long request) {
    latest[voter.host()] = Math.max(latest[voter.host()], request);
    silent.clear(voter.host());
  }

  private void take(Vote vote, long socket, long number, long openedNs) {
    Poll poll = polls.get(vote.request());
    if (poll == null
        && (mark.isInherited(vote.request())
            || (vote.request() < forgotten && answered.mayHave(number)))) {
      site.output.count(Count.LATE_REPLY);
      return;
    }
    if (poll == null) {
      poll = new Poll(vote.request(), number, socket, openedNs);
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
    while (polls.size() > POLLS_MAX || bytes > BYTES_MAX) {
      forget(polls.pollFirstEntry().getValue());
    }
  }

  /** Runs {@code vote}, which takes a vote that the fast path has counted already. */
  public void repeat(boolean hasAnswered, Runnable vote) {
    isRepeating = true;
    isAnswered = hasAnswered;
    vote.run();
    isRepeating = false;
    isAnswered = false;
  }

  /** The offset from which the fast path may decide polls, since it has seen all their votes. */
  public long untouchedFrom() {
    return Math.max(Math.max(touchedBelow, forgotten), mark.inherited());
  }

  /** True if a majority of equal votes is all that a reply needs. */
  public boolean isRoutine() {
    return site.isByMajority() && !outlet.mayHaveCopies(site.nowNs());
  }

  /** The majority of the first view. */
  public int quorum() {
    return site.quorumOf(firstSize);
  }

  private void count(Poll poll, Voter voter, Vote vote, byte @Nullable [] payload) {
    poll.voters.putIfAbsent(voter.host(), voter);
    poll.isExempt |= vote.isOfStep() && vote.mayDiffer();
    heard(voter, poll.request);
    if (vote.mayDiffer()) {
      poll.unsure.set(voter.host());
    }
    if (vote.datagram() == Vote.NO_REPLY) {
      poll.abstained.set(voter.host());
    } else if (payload != null) {
      poll.viewSize = Math.max(poll.viewSize, vote.viewSize() == 0 ? firstSize : vote.viewSize());
      poll.add(voter.host(), vote, payload);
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
    if (timed.remove(poll)) {
      site.output.count(Count.UNDECIDED_REPLY);
    }
  }

  public void take(Note.Unproven note) {
    if (hasCounts) {
      openAll();
    }
    Poll poll = polls.get(note.request());
    if (poll != null) {
      disputes.compare(poll, note);
    }
  }

  public void take(Note.Exempt note) {
    Poll poll = polls.get(note.request());
    if (poll != null) {
      poll.isExempt = true;
      decide(poll);
    }
  }

  /** Ends the polls whose patience has run out; returns when to call again. */
  public long pump() {
    EqualVotes.Count late = equal.oldestOpen();
    for (;
        late != null && site.nowNs() - late.openedNs >= site.patienceNs;
        late = equal.oldestOpen()) {
      open(late);
    }
    while (!timed.isEmpty() && isOverdue(timed.getFirst())) {
      Poll poll = timed.removeFirst();
      decide(poll);
      if (poll.isOpen()) {
        alarm(poll);
      }
      if (poll.isOpen() && !(poll.differs && poll.passed > 0)) {
        site.output.count(Count.UNDECIDED_REPLY);
      }
    }
    long dueNs = Math.min(disputes.pump(), Math.min(askForVotes(), mark.pump()));
    dueNs = late == null ? dueNs : Math.min(dueNs, late.openedNs + site.patienceNs);
    return timed.isEmpty() ? dueNs : Math.min(dueNs, timed.getFirst().openedNs + site.patienceNs);
  }

  /**
   * In deterministic mode, hosts do not vote here on a step that has nothing for this edge. So the
   * members are asked, or one host's stray datagram would never be contradicted.
   */
  private long askForVotes() {
    long everyNs = site.patienceNs / ASKS_PER_PATIENCE;
    long dueNs = Long.MAX_VALUE;
    for (Poll poll : site.isStepped ? timed : List.<Poll>of()) {
      if (site.nowNs() - poll.askedNs >= everyNs) {
        poll.askedNs = site.nowNs();
        site.toAllMembers(new Note.VotesWanted(poll.request, poll.socket));
      }
      dueNs = Math.min(dueNs, poll.askedNs + everyNs);
      if (site.nowNs() - poll.openedNs < everyNs) {
        break; // The rest are younger still.
      }
    }
    return dueNs;
  }

  /** Asks for the votes again if too few hosts have come to an overdue request. */
  private void alarm(Poll poll) {
    int present = 0;
    for (int host = 0; host < latest.length; host++) {
      silent.set(host, silent.get(host) || latest[host] < poll.request);
      present += latest[host] < poll.request || poll.abstained.get(host) ? 0 : 1;
    }
    long nowNs = site.nowNs();
    if (present < site.quorumOf(Math.max(poll.viewSize, firstSize))
        && nowNs - site.patienceNs / ASKS_PER_PATIENCE >= alarmNs) {
      site.toAllMembers(new Note.VotesWanted(poll.request, poll.socket));
      alarmNs = nowNs;
    }
  }

  // ---------------------------------------------------------------- one poll

  private void decide(Poll poll) {
    for (Option next = choice(poll); next != null; next = choice(poll)) {
      pass(poll, next);
    }
    if (poll.hasDissent) {
      disputes.contested.add(poll);
    }
    if (!poll.isOpen()) {
      timed.remove(poll);
    } else if (!isOverdue(poll)) {
      timed.add(poll);
    }
  }

  /** The client's next datagram; null if none is due. */
  private @Nullable Option choice(Poll poll) {
    if (poll.passed == poll.rounds.size()) {
      return null;
    }
    Round round = poll.rounds.get(poll.passed);
    if (site.isByMajority() && !poll.differs) {
      for (Option each : round.options) {
        if (each.hosts.cardinality() >= site.quorumOf(poll.viewSize)) {
          poll.agreed++;
          return each;
        }
      }
      poll.differs = varies(poll, round);
      if (!poll.differs) {
        return null;
      }
    }
    return round.options.stream()
        .filter(each ->
            each.hosts.cardinality() >= site.fabric.service().agree() && poll.continues(each))
        .max(
            Comparator.<Option, Boolean>comparing(
                    each -> poll.differs && poll.hasOriginal(each, _ -> true))
                .thenComparingInt(each -> each.hosts.cardinality()))
        .orElse(null);
  }

  /**
   * True if no reply can get a majority, or if the user lets these replies differ and the wait is
   * over. The outlet then passes on only what may differ.
   */
  private boolean varies(Poll poll, Round round) {
    if (round.options.size() < 2) {
      return false;
    }
    long awaited = (long) poll.viewSize - round.voted.cardinality();
    if (poll.isExempt) {
      long active =
          IntStream.range(0, latest.length)
              .filter(host -> !silent.get(host) && !round.voted.get(host))
              .count();
      awaited = isOverdue(poll) ? 0 : Math.min(awaited, active);
    }
    int most = round.options.stream().mapToInt(each -> each.hosts.cardinality()).max().orElse(0);
    return most + awaited < site.quorumOf(poll.viewSize);
  }

  private void pass(Poll poll, Option option) {
    // A report of deterministic mode names its step and its place.
    boolean isRepeated =
        !site.isStepped
            && (poll.repeats(option) || outlet.isCopy(poll, option, polls.sequencedValues()));
    Round round = poll.rounds.get(poll.passed++);
    assert round.passed == null : "a client gets two datagrams of one round";
    round.passed = option;

    if (isRepeated) {
      site.output.count(Count.LATE_REPLY);
      return;
    }
    mark.answered(poll.request);
    if (!isAnswered) {
      outlet.send(poll, option);
    }
  }
}
