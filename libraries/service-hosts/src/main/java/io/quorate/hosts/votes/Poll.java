package io.quorate.hosts.votes;

import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Note.Vote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The votes of the hosts on one request: a round for each datagram of the reply. */
final class Poll {

  /** Counted for each poll, round and option beside the payloads. */
  private static final int OVERHEAD_BYTES = 128;

  /** A datagram is compared with so many before it. */
  private static final int LOST_MAX = 256;

  /** A datagram, and the hosts that have sent it. */
  static final class Option {
    final byte[] payload;
    final int tos;
    final BitSet hosts = new BitSet();

    /** The same, with those that have sent the datagram for another request. */
    final BitSet senders = new BitSet();

    Option(byte[] payload, int tos) {
      this.payload = payload;
      this.tos = tos;
    }

    boolean is(Option other) {
      return Arrays.equals(payload, other.payload);
    }
  }

  static final class Round {
    final List<Option> options = new ArrayList<>(1);
    final BitSet voted = new BitSet();

    /** The option that the client has got. */
    @Nullable Option passed;
  }

  /** Tells the frames of one long vote from those of others. */
  private record Source(int datagram, List<Note.Voter> voters, int length) {}

  /** A long vote's payload so far, and which of its bytes have come. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Partial(byte[] payload, BitSet known) {}

  final long request;

  /** For a retry, the number of the request that it repeats, which an abstention does not know. */
  long number;

  final long socket;
  final long openedNs;
  final List<Round> rounds = new ArrayList<>(1);

  /** How many hosts vote on the request; 0 before the first vote. */
  int viewSize;

  /** The servers that have voted, by their host. */
  final Map<Integer, Note.Voter> voters = new TreeMap<>();

  /** Hosts that do not know the reply. */
  final BitSet abstained = new BitSet(0);

  /** Hosts whose votes say that they may differ. */
  final BitSet unsure = new BitSet(0);

  /** True if the user lets the replies to this request differ between hosts. */
  boolean isExempt;

  /** The client has got the rounds below this one. */
  int passed;

  /** The rounds below this one had a majority. */
  int agreed;

  /** True once a round has had no majority, and cannot get one. */
  boolean differs;

  /** True once a round has different datagrams. */
  boolean hasDissent;

  /** When it was opened, or the members were last asked for their votes. */
  long askedNs;

  /** When the latest vote came. */
  long votedNs;

  /** True once the hosts' lack of a majority has been reported. */
  boolean isReported;

  long bytes = OVERHEAD_BYTES;
  private @Nullable Map<Source, Partial> partials;

  Poll(long request, long number, long socket, long openedNs) {
    this.request = request;
    this.number = number;
    this.socket = socket;
    this.openedNs = openedNs;
    this.askedNs = openedNs;
  }

  /** The vote's whole payload; null while parts of it are missing. */
  byte @Nullable [] complete(Vote vote) {
    if (vote.bytes().length == vote.length()) {
      return vote.bytes();
    }
    Map<Source, Partial> all = partials == null ? new LinkedHashMap<>() : partials;
    partials = all;
    Source source = new Source(vote.datagram(), vote.voters(), vote.length());
    Partial partial = all.get(source);
    if (partial == null) {
      partial = new Partial(new byte[vote.length()], new BitSet());
      all.put(source, partial);
      bytes += OVERHEAD_BYTES + vote.length();
    }
    System.arraycopy(vote.bytes(), 0, partial.payload(), vote.from(), vote.bytes().length);
    partial.known().set(vote.from(), vote.from() + vote.bytes().length);
    if (partial.known().nextClearBit(0) < vote.length()) {
      return null;
    }
    all.remove(source);
    bytes -= OVERHEAD_BYTES + vote.length();
    return partial.payload();
  }

  /** Counts a host's datagram, unless it has sent another for that round before. */
  void add(int host, Vote vote, byte[] payload) {
    for (; rounds.size() <= vote.datagram(); bytes += OVERHEAD_BYTES) {
      rounds.add(new Round());
    }
    Round round = rounds.get(vote.datagram());
    Option option = null;
    for (Option each : round.options) {
      option = Arrays.equals(each.payload, payload) ? each : option;
    }
    if (round.voted.get(host) && (option == null || !option.hosts.get(host))) {
      return;
    }
    if (option == null) {
      option = new Option(payload, vote.tos());
      round.options.add(option);
      hasDissent |= round.options.size() > 1;
      bytes += OVERHEAD_BYTES + payload.length;
    }
    round.voted.set(host);
    option.hosts.set(host);
    option.senders.set(host);
  }

  /** True if one of the option's hosts has also sent all that the client has got so far. */
  boolean continues(Option option) {
    BitSet hosts = (BitSet) option.hosts.clone();
    for (int index = 0; index < passed; index++) {
      Round round = rounds.get(index);
      if (round.passed != null && (round.options.size() > 1 || index == passed - 1)) {
        hosts.and(round.passed.hosts);
      }
    }
    return !hosts.isEmpty();
  }

  /**
   * True if the client has got this datagram from other hosts, which had lost one before it and so
   * sent it a round early.
   */
  boolean repeats(Option option) {
    for (int index = Math.max(0, passed - LOST_MAX); index < passed; index++) {
      Option earlier = rounds.get(index).passed;
      if (earlier != null && !earlier.hosts.intersects(option.hosts) && earlier.is(option)) {
        return true;
      }
    }
    return false;
  }

  /** True if the client has not got all that hosts have sent. */
  boolean isOpen() {
    return passed < rounds.size() || (rounds.isEmpty() && abstained.isEmpty());
  }

  /** True if one of the option's servers is an original, and is trusted. */
  boolean hasOriginal(Option option, Predicate<Note.Voter> isTrusted) {
    return voters.values().stream()
        .anyMatch(
            each -> option.hosts.get(each.host()) && each.isOriginal() && isTrusted.test(each));
  }

  /**
   * True if some hosts' datagram may differ from the right one only because a loss has shifted
   * their datagrams' positions in the reply. That is so if one of those hosts has also sent the
   * right datagram, or if their datagram has won the vote at another position.
   */
  boolean isShifted(Option option, Option right) {
    return rounds.stream()
            .flatMap(each -> each.options.stream())
            .anyMatch(each -> each.is(right) && each.hosts.intersects(option.hosts))
        || rounds.stream()
            .limit(agreed)
            .anyMatch(each -> each.passed != null && each.passed.is(option));
  }

  /** True if one of these hosts has a vote that can be held against it, or against others. */
  boolean isSure(BitSet hosts) {
    return hosts.stream().anyMatch(host -> !unsure.get(host));
  }

  /**
   * The equal datagram that the client has got here, if this host has not sent that one and either
   * datagram may be misplaced; otherwise null.
   */
  @Nullable Option passedWithout(int host, Option option, boolean mayBeMisplaced) {
    return rounds.stream()
        .map(each -> each.passed)
        .filter(got -> got != null && got.is(option) && !got.senders.get(host))
        .filter(got -> mayBeMisplaced || !isSure(got.senders))
        .findFirst()
        .orElse(null);
  }

  String describe() {
    return Request.describe(number, socket);
  }
}
