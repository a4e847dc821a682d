package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.driver.HostEvent;
import io.quorate.fabric.hosts.driver.HostOutput.Count;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.site.Difference;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Note.Voter;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.votes.Poll.Option;
import io.quorate.fabric.hosts.votes.Poll.Round;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * At a client's switch, names the hosts whose replies differ, and quotes the replies. That is only
 * quicker and clearer than the members' audits, and no client's reply depends on it.
 */
final class Disputes {
  /** Further requests with differing replies are only counted. */
  private static final int REPORTS_MAX = 3;

  /** Whether most replies have no majority is judged after so many, and by the latest 64. */
  private static final int POLLS_MIN = 4;

  /** A late host gets this part of a patience for its next datagram. */
  private static final int GAPS_PER_PATIENCE = 10;

  private static final String WAITS =
      "; the client waits for another host, or for `quorate live resync` of the wrong one";

  private final Site site;
  private final VoteFormat format;
  private final SequencedSet<Poll> contested = new LinkedHashSet<>();

  /** By host, its last server that a majority has contradicted. */
  private final Map<Integer, Voter> outvoted = new TreeMap<>();

  private int dissents;
  private int splits;
  private int variations;

  /** A bit for each of the latest polls, set if it had no majority; and how many there were. */
  private long undecided;

  private int polls;
  private boolean hasWarned;

  Disputes(Site site, VoteFormat format) {
    this.site = site;
    this.format = format;
  }

  void opened() {
    undecided <<= 1;
    polls = Math.min(polls + 1, Long.SIZE);
  }

  void contest(Poll poll) {
    contested.add(poll);
  }

  /** The poll is about to be forgotten. */
  void close(Poll poll) {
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
            poll.openedNs + site.patienceNs, poll.votedNs + site.patienceNs / GAPS_PER_PATIENCE);
  }

  private void judge(Poll poll) {
    for (Round round : poll.rounds) {
      Option right = round.majority(Math.max(poll.viewSize, round.voted.cardinality()));
      if (right == null) {
        report(poll, round);
        return;
      }
      for (Option each : round.options) {
        if (each != right && !poll.sure(right.hosts).isEmpty() && !poll.isShifted(each, right)) {
          Difference replies = format.difference(each.payload, right.payload);
          poll.sure(each.hosts).stream().forEach(host -> accuse(poll, host, right, replies));
        }
      }
    }
  }

  /** An original keeps its data unless another original, which is not outvoted, contradicts it. */
  private void accuse(Poll poll, int host, Option right, Difference replies) {
    Voter voter = poll.voters.get(host);
    if (voter == null) {
      return;
    }
    if (site.isUnchecked) { // Any host's reply is good, so one that differs keeps its place.
      poll.voters.remove(host);
      site.output.count(Count.DIFFERING_REPLIES);
      if (++dissents <= REPORTS_MAX) {
        String text = " answered " + poll.describe() + " with " + replies.text("a majority");
        site.note(HostEvent.Kind.SPLIT, "", site.hosts.get(host).name() + text);
      }
      return;
    }
    boolean hasOriginal =
        right.hosts.stream()
            .mapToObj(poll.voters::get)
            .anyMatch(each -> each != null && each.isOriginal() && !outvoted.containsValue(each));
    outvoted.put(host, voter);
    site.toMemberOf(
        host,
        new Note.Outvoted(voter, poll.request, hasOriginal || !voter.isOriginal(), true, replies));
  }

  /** Shows a host that has failed its proof how its datagram differs from the client's. */
  void compare(Poll poll, Note.Unproven note) {
    for (Round round : format.roundsOfFailure(poll)) {
      Option passed = round.passed;
      if (passed != null && !Arrays.equals(passed.payload, note.bytes())) {
        int length = Math.min(passed.payload.length, site.noteBytesMax - Note.HEADER_BYTES);
        Difference replies = format.difference(note.bytes(), Arrays.copyOf(passed.payload, length));
        site.toMemberOf(
            note.voter().host(),
            new Note.Outvoted(note.voter(), poll.request, false, false, replies));
        return;
      }
    }
  }

  /** A round has no majority. */
  private void report(Poll poll, Round round) {
    List<Option> sure =
        round.options.stream().filter(each -> !poll.sure(each.hosts).isEmpty()).toList();
    if (sure.size() < 2 || poll.isReported) {
      return;
    }
    poll.isReported = true;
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
          "no majority answered "
              + poll.describe()
              + " alike: "
              + replies
              + (round.passed == null && site.isByMajority() ? WAITS : "")
              + (isVaried ? "; " + site.adviceOnDiffering() : ""));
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
