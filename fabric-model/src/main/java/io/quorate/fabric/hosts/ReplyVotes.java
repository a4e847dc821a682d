package io.quorate.fabric.hosts;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.hosts.HostOutput.Count;
import io.quorate.fabric.hosts.Note.Vote;
import io.quorate.fabric.hosts.Note.Voter;
import io.quorate.fabric.hosts.Poll.Option;
import io.quorate.fabric.hosts.Poll.Round;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * At a client's edge switch, passes on each datagram of a reply once a majority of the counting
 * hosts has sent it, or as many as {@code agree} says.
 *
 * <ul>
 *   <li>A host that has not come to a request within the switch's patience stops counting, until it
 *       votes in time again.
 *   <li>A host that contradicts a majority is excluded, and its switch is told; with {@code agree:
 *       1} it is only named.
 *   <li>Where no majority is possible, the client gets the reply of one host. Two options wait out
 *       the patience first, in which a switch finds a restarted server and withdraws its votes.
 * </ul>
 */
final class ReplyVotes {

  private static final int POLLS_MAX = 1 << 12;
  private static final long BYTES_MAX = 32 << 20;

  /** Further requests with differing replies are only counted. */
  private static final int REPORTS_MAX = 3;

  private final Site site;
  private final Service service;
  private final Electorate electorate;

  /** The register with the offset below which a client may have got a reply. */
  private final int answeredRegister;

  /** By the request's offset, oldest first. */
  private final LinkedHashMap<Long, Poll> polls = new LinkedHashMap<>();

  /** The polls whose patience has not run out, and that are open or contested; oldest first. */
  private final SequencedSet<Poll> timed =
      new TreeSet<>(
          Comparator.<Poll>comparingLong(each -> each.openedNs)
              .thenComparingLong(each -> each.request));

  /** The polls in which a host differs from a majority. */
  private final SequencedSet<Poll> contested = new LinkedHashSet<>();

  /** Without its poll, a request below this offset may have been answered. */
  private long forgotten;

  private long bytes;

  /** For replies in fragments; it begins where a former process is unlikely to have ended. */
  private long identification;

  private int dissents;
  private int splits;
  private int variations;

  ReplyVotes(Site site, int answeredRegister) {
    this.site = site;
    this.service = site.fabric.service();
    this.electorate = new Electorate(site.hosts.size());
    this.answeredRegister = answeredRegister;
    this.forgotten = site.output.register(answeredRegister);
    this.identification = forgotten;
  }

  /** Takes a vote on the request with this number, of the client at this socket. */
  void take(Vote vote, long socket, long number) {
    for (Voter voter : vote.voters()) {
      if (electorate.renews(voter)) {
        withdraw(voter.host());
      }
    }
    Poll poll = polls.get(vote.request());
    if (poll == null && vote.request() < forgotten) {
      site.output.count(Count.LATE_REPLY);
      return;
    }
    if (poll == null) {
      poll = new Poll(vote.request(), number, socket, site.nowNs());
      polls.put(poll.request, poll);
      timed.add(poll);
    } else {
      bytes -= poll.bytes;
    }
    poll.votedNs = site.nowNs();
    byte[] payload = poll.complete(vote);
    for (Voter voter : vote.voters()) {
      count(poll, voter, vote, payload);
    }
    bytes += poll.bytes;
    decide(poll);
    judgeContested();
    while (polls.size() > POLLS_MAX || bytes > BYTES_MAX) {
      forget(polls.pollFirstEntry().getValue());
    }
  }

  private void count(Poll poll, Voter voter, Vote vote, byte @Nullable [] payload) {
    if (!electorate.admits(voter)) {
      site.output.count(Count.WITHHELD_REPLY);
      tell(electorate.verdict(voter));
      return;
    }
    electorate.voted(voter.host(), poll.request, !isOverdue(poll));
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
    forgotten = Math.max(forgotten, poll.request + 1);
    contested.remove(poll);
    if (timed.remove(poll) && poll.isOpen()) {
      site.output.count(Count.UNDECIDED_REPLY);
    }
  }

  void take(Note.Withdrawn note) {
    var _ = electorate.renews(note.voter());
    if (electorate.admits(note.voter())) {
      electorate.exclude(note.voter().host(), null);
      withdraw(note.voter().host());
    }
  }

  private void withdraw(int host) {
    polls.values().forEach(poll -> poll.rounds.forEach(round -> round.withdraw(host)));
    List.copyOf(timed).forEach(this::decide);
  }

  /** Ends the polls whose patience has run out; returns when to call again. */
  long pump() {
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
    judgeContested();
    long dueNs = timed.isEmpty() ? Long.MAX_VALUE : timed.getFirst().openedNs + site.patienceNs;
    for (Poll poll : contested) {
      dueNs = Math.min(dueNs, wholeNs(poll));
    }
    return dueNs;
  }

  // ---------------------------------------------------------------- one poll

  private void decide(Poll poll) {
    if (poll.agreed > 0 && poll.rounds.get(poll.agreed - 1).options.size() > 1) {
      poll.agreed--; // A host that was silent has voted after all.
    }
    for (; !poll.differs && poll.agreed < poll.rounds.size(); poll.agreed++) {
      Round round = poll.rounds.get(poll.agreed);
      if (!hasMajority(poll, round)) {
        poll.differs = isHopeless(poll, round);
        if (poll.differs) {
          report(poll, round);
        }
        break;
      }
    }
    for (Option next = choice(poll); next != null; next = choice(poll)) {
      pass(poll, next);
    }
    boolean isContested = !poll.differs && hasDissent(poll);
    if (isContested) {
      contested.add(poll);
    }
    if (!poll.isOpen() && !hasDissent(poll)) {
      timed.remove(poll);
    } else if (!isOverdue(poll)) {
      timed.add(poll);
    }
  }

  private static boolean hasDissent(Poll poll) {
    for (Round round : poll.rounds) {
      if (round.options.size() > 1) {
        return true;
      }
    }
    return false;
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
      return round.leading();
    }
    if (!poll.differs && service.agree() == Service.MAJORITY) {
      return null;
    }
    Option best = null;
    for (Option each : round.options) {
      int least = best == null ? service.agree() : best.hosts.cardinality() + 1;
      if (each.hosts.cardinality() >= least && poll.continues(each)) {
        best = each;
      }
    }
    return best;
  }

  private void pass(Poll poll, Option option) {
    boolean isRepeated = poll.repeats(option);
    poll.rounds.get(poll.passed++).passed = option;
    if (isRepeated) {
      site.output.count(Count.LATE_REPLY);
      return;
    }
    long answered = Math.max(poll.request + 1, site.output.register(answeredRegister));
    site.output.setRegister(answeredRegister, answered);
    Host client = Objects.requireNonNull(site.client(Request.address(poll.socket)));
    byte[] frame =
        Udp.frame(
            client.mac(),
            service.mac(),
            service.ipv4(),
            client.ipv4(),
            service.udpPort(),
            Request.port(poll.socket),
            option.payload);
    Ipv4.setTos(frame, Ethernet.HEADER_BYTES, option.tos);
    site.fitted(frame, ++identification).forEach(site.output::toClient);
  }

  // ---------------------------------------------------------------- hosts that differ

  private void judgeContested() {
    if (!contested.isEmpty()) {
      List.copyOf(contested).forEach(this::judge);
    }
  }

  /**
   * Excludes the hosts that have contradicted a majority. It waits for the majority's whole reply,
   * because a host that has lost one datagram sends the following ones a round early.
   */
  private void judge(Poll poll) {
    Option first = poll.rounds.getFirst().leading();
    boolean isWhole = first != null && electorate.arePast(first.hosts, poll.request);
    if (!poll.differs && !isWhole && site.nowNs() < wholeNs(poll)) {
      return;
    }
    contested.remove(poll);
    for (int index = 0; !poll.differs && index < poll.agreed; index++) {
      Round round = poll.rounds.get(index);
      Option majority = round.leading();
      for (Option each : List.copyOf(round.options)) {
        if (majority != null && hasMajority(poll, round) && !poll.wasAgreed(each.payload)) {
          String replies = replies(each, majority);
          for (int host : each.hosts.stream().toArray()) {
            if (service.agree() == 1) {
              name(host, poll, replies);
            } else {
              exclude(host, poll, replies);
            }
          }
        }
      }
    }
  }

  /** When a reply is taken to be complete; a long one may take many patiences to arrive. */
  private long wholeNs(Poll poll) {
    return (poll.rounds.size() > 1 ? poll.votedNs : poll.openedNs) + site.patienceNs;
  }

  private static String replies(Option own, Option majority) {
    int at = Arrays.mismatch(own.payload, majority.payload);
    return "%s where a majority answered %s"
        .formatted(Request.excerpt(own.payload, at), Request.excerpt(majority.payload, at));
  }

  /** With {@code agree: 1} any host's reply is good, so one that differs keeps its place. */
  private void name(int host, Poll poll, String replies) {
    site.output.count(Count.DIFFERING_REPLIES);
    if (++dissents <= REPORTS_MAX) {
      String name = site.hosts.get(host).name();
      site.note(
          HostEvent.Kind.SPLIT, "", name + " answered " + poll.describe() + " with " + replies);
    }
  }

  private void exclude(int host, Poll poll, String replies) {
    String fitting = replies.substring(0, Math.min(replies.length(), site.noteBytesMax / 3));
    Note.Outvoted verdict = new Note.Outvoted(electorate.voter(host), poll.request, fitting);
    electorate.exclude(host, verdict);
    tell(verdict);
    withdraw(host);
  }

  private void tell(Note.@Nullable Outvoted verdict) {
    if (verdict != null) {
      String at = site.hosts.get(verdict.voter().host()).attachedTo();
      site.output.toMember(site.fabric.group().node(at), verdict.encode());
    }
  }

  private void report(Poll poll, Round round) {
    site.output.count(Count.DIFFERING_REPLIES);
    boolean isVaried = round.options.size() > 2;
    if ((isVaried ? ++variations : ++splits) > REPORTS_MAX) {
      return;
    }
    int at = Arrays.mismatch(round.options.getFirst().payload, round.options.getLast().payload);
    String replies =
        round.options.stream()
            .limit(REPORTS_MAX)
            .map(each -> names(each) + " " + Request.excerpt(each.payload, at))
            .collect(Collectors.joining(", "));
    site.note(
        isVaried ? HostEvent.Kind.VARIED : HostEvent.Kind.SPLIT,
        "",
        "no majority answered " + poll.describe() + " alike: " + replies);
  }

  private String names(Option option) {
    return option.hosts.stream()
        .mapToObj(host -> site.hosts.get(host).name())
        .collect(Collectors.joining(" and "));
  }
}
