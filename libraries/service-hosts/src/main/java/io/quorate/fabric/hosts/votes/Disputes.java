package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.Service;
import io.quorate.fabric.hosts.driver.HostEvent;
import io.quorate.fabric.hosts.driver.HostOutput.Count;
import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.log.ReplyDigest.Source;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.site.Difference;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.votes.Poll.Option;
import io.quorate.fabric.hosts.votes.Poll.Round;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * At a client's switch, decides which hosts are wrong when their replies to a request differ.
 *
 * <ul>
 *   <li>A host that contradicts the agreed reply is excluded from later votes; with {@code agree:
 *       1} it is only reported. The decision waits one reply timeout, in which the host's switch
 *       can notice that a server has restarted and withdraw that server's votes.
 *   <li>An {@link Note.Voter#isOriginal original} is a host whose server has run since the first
 *       request. An original is never restarted because other hosts contradict it. Any other host
 *       may be restarted if a majority or an original contradicts it.
 *   <li>An original overrules any majority of restarted hosts, once it is certain that the
 *       original's own server has not just restarted.
 *   <li>A differing datagram that may be a late reply to another request is left to {@link Doubts}.
 * </ul>
 */
final class Disputes {

  /** Further requests with differing replies are only counted. */
  private static final int REPORTS_MAX = 3;

  /** A host that still votes after so many patiences was looked at meanwhile, however slowly. */
  private static final int CONFIRMED_PATIENCES = 5;

  /** Whether most replies have no majority is judged after so many, and by the latest 64. */
  private static final int POLLS_MIN = 4;

  /** A late host gets this part of a patience for its next datagram. */
  private static final int GAPS_PER_PATIENCE = 10;

  private final Site site;
  private final VoteFormat format;
  private final Electorate electorate;
  private final Doubts doubts;
  private final IntConsumer withdraw;

  /** The polls in which a host differs from the agreed reply, or that few hosts know. */
  private final SequencedSet<Poll> contested = new LinkedHashSet<>();

  /** The polls in which an original differs from a majority of other hosts. */
  private final SequencedSet<Poll> stalled = new LinkedHashSet<>();

  private int dissents;
  private int splits;
  private int variations;

  /** A bit for each of the latest polls, set if it had no majority; and how many there were. */
  private long undecided;

  private int polls;
  private boolean hasWarned;

  /** {@code withdraw} takes a host's votes out of all polls. */
  Disputes(
      Site site, VoteFormat format, Electorate electorate, Doubts doubts, IntConsumer withdraw) {
    this.site = site;
    this.format = format;
    this.electorate = electorate;
    this.doubts = doubts;
    this.withdraw = withdraw;
  }

  void opened() {
    undecided <<= 1;
    polls = Math.min(polls + 1, Long.SIZE);
  }

  void contest(Poll poll) {
    contested.add(poll);
  }

  void stall(Poll poll) {
    stalled.add(poll);
  }

  /** The polls that wait for an original's word, which may be withdrawn. */
  List<Poll> takeStalled() {
    List<Poll> all = List.copyOf(stalled);
    stalled.clear();
    return all;
  }

  /** The poll is about to be forgotten. */
  void close(Poll poll) {
    stalled.remove(poll);
    if (contested.remove(poll)) {
      judge(poll);
    }
  }

  /** Judges the polls whose time has come; returns when to call again. */
  long pump() {
    while (!contested.isEmpty() && wholeNs(contested.getFirst()) <= site.nowNs()) {
      judge(contested.removeFirst());
    }
    return contested.isEmpty() ? Long.MAX_VALUE : wholeNs(contested.getFirst());
  }

  /**
   * When a reply is taken to be complete. A long one may take many patiences to arrive, and a host
   * that has lost one of its datagrams sends the following ones a round early.
   */
  private long wholeNs(Poll poll) {
    return poll.rounds.size() > 1
        ? poll.votedNs + site.patienceNs
        : Math.max(
            poll.agreedNs + site.patienceNs, poll.votedNs + site.patienceNs / GAPS_PER_PATIENCE);
  }

  /** An original has voted, and so still stands by its earlier votes. */
  void confirm(int original) {
    if (stalled.isEmpty()
        || site.nowNs() - stalled.getFirst().votedNs < CONFIRMED_PATIENCES * site.patienceNs) {
      return;
    }
    Poll poll = stalled.getFirst();
    if (poll.differs || poll.agreed == poll.rounds.size()) {
      stalled.remove(poll);
      return;
    }
    Round round = poll.rounds.get(poll.agreed);
    for (Option each : List.copyOf(round.options)) {
      if (each.hosts.get(original)) {
        stalled.remove(poll);
        accuse(poll, round, each, host -> !electorate.isOriginal(host));
      }
    }
  }

  /**
   * True if the reply was agreed among a minority of all hosts, because the others were silent.
   * Their members may be away when the others need its digest.
   */
  private boolean isKnownToFew(Poll poll) {
    Option agreed = poll.rounds.getFirst().agreed;
    return agreed != null
        && 2 * agreed.senders.cardinality() <= site.hosts.size()
        && site.fabric.service().agree() == Service.MAJORITY;
  }

  /**
   * True if the members must be told which reply the client got, since their records may differ.
   */
  boolean isWorthTelling(Poll poll) {
    return hadDissent(poll) || isKnownToFew(poll) || hasSurplus(poll);
  }

  /** A withdrawn vote counts too, because the host's member keeps its record of that reply. */
  private boolean hadDissent(Poll poll) {
    return poll.hasDissent() || (poll.hadDissent && isPlainMajority());
  }

  private boolean hasSurplus(Poll poll) {
    return poll.hadSurplus || (poll.isOpen() && isPlainMajority());
  }

  /** True if a majority decides each reply, and the servers are not in deterministic mode. */
  private boolean isPlainMajority() {
    return !site.isStepped && site.fabric.service().agree() == Service.MAJORITY;
  }

  /**
   * Tells the Paxos members which reply the client got after no reply had a majority. Later replays
   * must give that reply.
   */
  void settleTie(Poll poll) {
    settleUnsure(poll, Source.UNSURE_EDGE, poll.passed);
  }

  private void judge(Poll poll) {
    if (!isWorthTelling(poll)) {
      return;
    }
    poll.hadSurplus = hasSurplus(poll);
    for (int index = 0; !poll.differs && index < poll.agreed; index++) {
      Round round = poll.rounds.get(index);
      Option agreed = round.agreed;
      if (agreed != null && !poll.sure(agreed.hosts).isEmpty()) {
        accuse(poll, round, agreed, _ -> true);
      }
      if (agreed != null
          && !poll.unsure.isEmpty()
          && !site.isStepped
          && site.fabric.service().agree() != 1) {
        doubt(poll, round, agreed);
      }
    }
    if (!poll.differs && !witnessesOf(poll).isEmpty()) {
      settle(poll);
    } else if (witnessesOf(poll).isEmpty() && !site.isStepped) {
      settleUnsure(
          poll,
          hadDissent(poll) || poll.hadSurplus ? Source.UNSURE_EDGE : Source.UNSURE_HOST,
          poll.passed);
    }
  }

  /**
   * Tells the Paxos members the hash of the reply that the client got, up to {@code rounds}
   * datagrams. Used when the hosts cannot be certain which request their datagrams answered.
   */
  private void settleUnsure(Poll poll, Source source, int rounds) {
    List<Integer> hashes = new ArrayList<>();
    for (Round round :
        poll.rounds.subList(0, site.fabric.service().agree() == Service.MAJORITY ? rounds : 0)) {
      Option got = round.agreed != null || varies(poll, round) ? round.agreed : round.passed;
      if (got == null && site.isStepped) {
        // In deterministic mode, a reply's hash covers only the datagrams before the first missing
        // one.
        break;
      }
      if (got != null && !round.isRepeated) {
        hashes.add(ReplyDigest.hash(got.payload));
      }
    }
    if (!hashes.isEmpty() || source == Source.UNSURE_EDGE) {
      int first = hashes.isEmpty() ? 0 : hashes.getFirst();
      int sum = hashes.stream().mapToInt(each -> each).sum();
      ReplyDigest digest =
          new ReplyDigest(
              source, first, sum, Math.max(1, hashes.size()), ReplyDigest.OVERLAP_UNKNOWN, false);
      site.toAllMembers(new Note.Settled(poll.number, digest));
    }
  }

  /**
   * True if a reply probably varies by nature, as statistics do, so that no replay need repeat it.
   * The hosts have sent three or more different datagrams. If exactly one of those is sure, the
   * others may only be late.
   */
  private boolean varies(Poll poll, Round round) {
    return round.options.size() > 2 && (site.isStepped || sureOptions(poll, round).size() != 1);
  }

  private static List<Option> sureOptions(Poll poll, Round round) {
    return round.options.stream().filter(each -> !poll.sure(each.hosts).isEmpty()).toList();
  }

  /** The hosts whose word on the reply counts, or else those that have restarted since. */
  private static BitSet witnessesOf(Poll poll) {
    Round first = poll.rounds.getFirst();
    return poll.sure(
        first.voted.isEmpty() && first.passed != null ? first.passed.senders : first.voted);
  }

  private void accuse(Poll poll, Round round, Option right, IntPredicate among) {
    // A host that was outvoted in another poll still counts here, as if this poll had come first.
    int outvoted = electorate.outvotedAmong(right.senders);
    boolean isMajority =
        2 * (right.hosts.cardinality() + outvoted) > round.voted.cardinality() + outvoted;
    boolean hasOriginal = electorate.hasOriginal(poll.sure(right.hosts));
    String others = isMajority ? "a majority" : names(right);
    for (Option each : List.copyOf(round.options)) {
      BitSet wrong = poll.sure(each.hosts);
      if (wrong.isEmpty() || poll.isShifted(each, right)) {
        continue;
      }
      Difference difference = format.difference(each.payload, right.payload);
      for (int host : wrong.stream().filter(among).toArray()) {
        boolean mayRestart = hasOriginal == electorate.isOriginal(host) ? isMajority : hasOriginal;
        if (site.fabric.service().agree() == 1) {
          name(host, poll, difference.text(others));
        } else {
          exclude(
              new Note.Outvoted(
                  electorate.voter(host), poll.request, mayRestart, isMajority, difference));
        }
      }
    }
  }

  /**
   * Puts each host in doubt whose datagram differs from the agreed one, if either datagram may be a
   * late reply to another request. A host that has never restarted is spared unless another such
   * host has sent the agreed datagram.
   */
  private void doubt(Poll poll, Round round, Option right) {
    boolean hasOriginal = electorate.hasOriginal(right.senders);
    boolean isMajorityUnsure = !right.hosts.isEmpty() && poll.sure(right.hosts).isEmpty();
    for (Option each : round.options) {
      for (int host : each.hosts.stream().toArray()) {
        if (each != right
            && (isMajorityUnsure || poll.unsure.get(host))
            && (hasOriginal || !electorate.isOriginal(host))) {
          doubts.raise(host, poll, each, right);
        }
      }
    }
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

  private void exclude(Note.Outvoted verdict) {
    electorate.exclude(verdict.voter().host(), verdict);
    tell(verdict);
    withdraw.accept(verdict.voter().host());
  }

  void tell(Note.@Nullable Outvoted verdict) {
    if (verdict != null) {
      site.toMemberOf(verdict.voter().host(), verdict);
    }
  }

  /** Shows a host that has failed its proof how its datagram differs from the client's. */
  void compare(Poll poll, Note.Unproven note) {
    for (Round round : format.roundsOfFailure(poll)) {
      Option passed = round.passed;
      if (passed != null && !Arrays.equals(passed.payload, note.bytes())) {
        byte[] cut =
            Arrays.copyOf(
                passed.payload,
                Math.min(passed.payload.length, site.noteBytesMax - Note.HEADER_BYTES));
        tell(
            new Note.Outvoted(
                note.voter(), poll.request, false, false, format.difference(note.bytes(), cut)));
        return;
      }
    }
  }

  /** The members have their own hosts' replies, so they are told which one holds. */
  private void settle(Poll poll) {
    int first = 0;
    int sum = 0;
    // The rounds of hosts that have lost different datagrams do not add up to any host's reply.
    BitSet witnesses = witnessesOf(poll);
    BitSet senders = witnessesOf(poll);
    boolean holds = !poll.differs && site.fabric.service().agree() == Service.MAJORITY;
    Option last = poll.agreed == 0 ? null : poll.rounds.get(poll.agreed - 1).agreed;
    if (holds && !format.mayEndWith(last)) {
      return; // The votes on the rest of the step were lost.
    }
    for (int index = poll.agreed - 1; index >= 0; index--) {
      Option agreed = poll.rounds.get(index).agreed;
      witnesses.and(agreed == null ? new BitSet() : agreed.hosts);
      senders.and(agreed == null ? new BitSet() : agreed.senders);
      first = agreed == null ? 0 : ReplyDigest.hash(agreed.payload);
      sum += first;
    }
    Source source =
        holds && poll.agreed > 0 && !witnesses.isEmpty() ? Source.EDGE : Source.UNSURE_EDGE;
    if (holds && witnesses.isEmpty() && !poll.hasDissent()) {
      if (senders.isEmpty() || poll.agreed == 0) {
        return;
      }
      // The witnesses have restarted. Their word still binds, but overrules no member's digest.
      source = poll.unsure.isEmpty() ? Source.HOST : Source.UNSURE_HOST;
    }
    if (source == Source.UNSURE_EDGE || source == Source.UNSURE_HOST) {
      settleUnsure(poll, source, poll.agreed);
      return;
    }
    ReplyDigest digest =
        new ReplyDigest(source, first, sum, poll.agreed, ReplyDigest.OVERLAP_UNKNOWN, false);
    site.toAllMembers(new Note.Settled(poll.number, digest));
  }

  /** A round has no majority, and cannot get one. */
  void report(Poll poll, Round round) {
    List<Option> sure = sureOptions(poll, round);
    if (sure.size() < 2) {
      poll.isTied = sure.size() == 1 && isPlainMajority();
      contest(poll);
      return;
    }
    // A tie between two replies is broken only for a UDP service. A TCP client gets neither reply.
    poll.isTied =
        round.options.size() == 2
            && !site.hasStreams
            && site.fabric.service().agree() == Service.MAJORITY;
    if (!poll.isTied) {
      settle(poll);
    }
    site.output.count(Count.DIFFERING_REPLIES);
    undecided |= Long.lowestOneBit(~undecided);
    boolean isVaried = sure.size() > 2;
    if ((isVaried ? ++variations : ++splits) <= REPORTS_MAX) {
      byte[] one = sure.getFirst().payload;
      byte[] two = sure.getLast().payload;
      int at = Arrays.mismatch(format.shown(one, two), format.shown(two, one));
      String replies =
          sure.stream()
              .limit(REPORTS_MAX)
              .map(
                  each ->
                      names(each)
                          + " "
                          + Request.excerpt(
                              format.shown(
                                  each.payload, Arrays.equals(each.payload, one) ? two : one),
                              at))
              .collect(Collectors.joining(", "));
      site.note(
          isVaried ? HostEvent.Kind.VARIED : HostEvent.Kind.SPLIT,
          "",
          "no majority answered " + poll.describe() + " alike: " + replies);
    }
    if (!hasWarned && polls >= POLLS_MIN && 2 * Long.bitCount(undecided) >= polls) {
      hasWarned = true;
      site.output.noted(
          new HostEvent(
              HostEvent.Kind.UNCHECKED,
              "",
              "most replies have no majority, so nothing checks them: "
                  + site.adviceOnDiffering()
                  + "; see "
                  + HostEvent.HELP,
              format
                  .difference(sure.getFirst().payload, sure.getLast().payload)
                  .dump(firstName(sure.getFirst()), firstName(sure.getLast()))));
    }
  }

  private String firstName(Option option) {
    return site.hosts.get(option.hosts.nextSetBit(0)).name();
  }

  private String names(Option option) {
    return option.hosts.stream()
        .mapToObj(host -> site.hosts.get(host).name())
        .collect(Collectors.joining(" and "));
  }
}
