package io.quorate.hosts.votes;

import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Difference;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Note.Voter;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.Outgoing;
import io.quorate.hosts.votes.Poll.Option;
import io.quorate.hosts.votes.Poll.Round;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;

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

  /** The polls with different datagrams that are still to be judged. */
  final SequencedSet<Poll> contested = new LinkedHashSet<>();

  /** By host, its last server that a majority has contradicted. */
  private final Map<Integer, Voter> outvoted = new TreeMap<>();

  private int dissents;
  private int splits;
  private int variations;

  /** A bit for each of the latest polls, set if it had no majority; and how many there were. */
  private long undecided;

  private int polls;
  private boolean hasWarned;

  Disputes(Site site) {
    this.site = site;
  }

  void opened() {
    undecided <<= 1;
    polls = Math.min(polls + 1, Long.SIZE);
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
      int hosts = Math.max(poll.viewSize, round.voted.cardinality());
      Option right =
          round.options.stream()
              .filter(each -> 2 * each.hosts.cardinality() > hosts)
              .findAny()
              .orElse(null);
      if (right == null) {
        report(poll, round);
        return;
      }
      for (Option each : round.options) {
        if (poll.isSure(right.hosts) && !poll.isShifted(each, right)) {
          Difference replies = difference(each.payload, right.payload);
          each.hosts.stream().forEach(host -> accuse(poll, host, right, replies));
        }
      }
    }
  }

  /** An original keeps its data unless another original, which is not outvoted, contradicts it. */
  private void accuse(Poll poll, int host, Option right, Difference replies) {
    Voter voter = poll.voters.get(host);
    if (voter == null || poll.unsure.get(host)) {
      return;
    }
    if (site.isUnchecked) { // Any host's reply is good, so one that differs keeps its place.
      poll.voters.remove(host);
      site.output.count(Count.DIFFERING_REPLIES);
      if (++dissents <= REPORTS_MAX) {
        String text = " answered " + poll.describe() + " with " + replies.text("a majority");
        site.note(Kind.SPLIT, "", site.hosts.get(host).name() + text);
      }
      return;
    }
    boolean mayRestart =
        !voter.isOriginal() || poll.hasOriginal(right, each -> !outvoted.containsValue(each));
    outvoted.put(host, voter);
    site.toMemberOf(host, new Note.Outvoted(voter, poll.request, mayRestart, true, replies));
  }

  /** Shows a host that has failed its proof how its datagram differs from the client's. */
  void compare(Poll poll, Note.Unproven note) {
    // In deterministic mode, a failure has the first datagram of its step.
    for (Round round : poll.rounds.stream().limit(site.isStepped ? 1 : Long.MAX_VALUE).toList()) {
      Option passed = round.passed;
      if (passed != null && !Arrays.equals(passed.payload, note.bytes())) {
        int length = Math.min(passed.payload.length, site.noteBytesMax - Note.HEADER_BYTES);
        Difference replies = difference(note.bytes(), Arrays.copyOf(passed.payload, length));
        Note answer = new Note.Outvoted(note.voter(), poll.request, false, false, replies);
        site.toMemberOf(note.voter().host(), answer);
        return;
      }
    }
  }

  /** A round has no majority. */
  private void report(Poll poll, Round round) {
    List<Option> sure = round.options.stream().filter(each -> poll.isSure(each.hosts)).toList();
    if (sure.size() < 2 || poll.isReported) {
      return;
    }
    poll.isReported = true;
    site.output.count(Count.DIFFERING_REPLIES);
    undecided |= Long.lowestOneBit(~undecided);
    Option one = sure.getFirst();
    Option two = sure.getLast();
    boolean isVaried = sure.size() > 2;
    if ((isVaried ? ++variations : ++splits) <= REPORTS_MAX) {
      List<String> quotes =
          sure.stream().limit(REPORTS_MAX).map(each -> quote(each, one, two)).toList();
      String text =
          "no majority answered " + poll.describe() + " alike: " + String.join(", ", quotes);
      text += round.passed == null && site.isByMajority() ? WAITS : "";
      text += isVaried ? "; " + site.adviceOnDiffering() : "";
      site.note(isVaried ? Kind.VARIED : Kind.SPLIT, "", text);
    }
    if (!hasWarned && polls >= POLLS_MIN && 2 * Long.bitCount(undecided) >= polls) {
      hasWarned = true;
      String text =
          "most replies have no majority: %s; see %s"
              .formatted(site.adviceOnDiffering(), HostEvent.HELP);
      List<String> dump =
          difference(one.payload, two.payload).dump(names(one).getFirst(), names(two).getFirst());
      site.output.noted(new HostEvent(Kind.UNCHECKED, "", text, dump));
    }
  }

  /** Names the option's hosts, and shows its bytes where the other two options differ. */
  private String quote(Option option, Option one, Option two) {
    int at = Arrays.mismatch(shown(one.payload, two.payload), shown(two.payload, one.payload));
    byte[] bytes = shown(option.payload, (option == one ? two : one).payload);
    return String.join(" and ", names(option)) + " " + Request.excerpt(bytes, at);
  }

  private Difference difference(byte[] own, byte[] other) {
    return Difference.of(shown(own, other), shown(other, own));
  }

  /** What people are shown of one vote, compared with another. */
  private byte[] shown(byte[] vote, byte[] other) {
    return site.isStepped ? Outgoing.shown(vote, other) : vote;
  }

  private List<String> names(Option option) {
    return option.hosts.stream().mapToObj(host -> site.hosts.get(host).name()).toList();
  }
}
