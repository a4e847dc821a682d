package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Note.Vote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /** The same, with those whose votes were withdrawn. */
    final BitSet senders = new BitSet();

    Option(byte[] payload, int tos) {
      this.payload = payload;
      this.tos = tos;
    }

    void add(int host) {
      hosts.set(host);
      senders.set(host);
    }
  }

  static final class Round {
    final List<Option> options = new ArrayList<>(1);
    final BitSet voted = new BitSet();

    /** The datagram of the first vote, which is kept even if that vote is withdrawn. */
    byte @Nullable [] firstPayload;

    /** The option that had a majority of the hosts that counted then. */
    @Nullable Option agreed;

    /** The option that the client has got. */
    @Nullable Option passed;

    /**
     * True if the datagram that won this vote was withheld as a duplicate of one the client has.
     */
    boolean isRepeated;

    /** The first of those with the most hosts; null if nobody has voted. */
    @Nullable Option leading() {
      Option best = null;
      for (Option each : options) {
        best = best == null || each.hosts.cardinality() > best.hosts.cardinality() ? each : best;
      }
      return best;
    }

    void withdraw(int host) {
      voted.clear(host);
      options.forEach(each -> each.hosts.clear(host));
      options.removeIf(each -> each.hosts.isEmpty());
    }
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

  /** True if no datagram had a majority, and replays must give the one that the client gets. */
  boolean isTied;

  /**
   * True once some hosts are found to have sent more datagrams for this request than the client
   * got.
   */
  boolean hadSurplus;

  /** True once two hosts have differed, even if one of the votes was withdrawn afterwards. */
  boolean hadDissent;

  /** When it was opened, or the members were last asked for their votes. */
  long askedNs;

  /** When the latest vote came. */
  long votedNs;

  /** When the latest round got its majority. */
  long agreedNs;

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

  /** Counts a host's datagram, unless it has sent one for that round before. */
  void add(int host, int datagram, int tos, byte[] payload) {
    for (; rounds.size() <= datagram; bytes += OVERHEAD_BYTES) {
      rounds.add(new Round());
    }
    Round round = rounds.get(datagram);
    if (round.voted.get(host)) {
      return;
    }
    assert round.options.stream().noneMatch(each -> each.hosts.get(host))
        : "a host has two votes in one round";
    round.voted.set(host);
    for (Option each : round.options) {
      if (Arrays.equals(each.payload, payload)) {
        each.add(host);
        return;
      }
    }
    round.firstPayload = round.firstPayload == null ? payload : round.firstPayload;
    hadDissent |= !Arrays.equals(round.firstPayload, payload);
    round.options.add(new Option(payload, tos));
    round.options.getLast().add(host);
    bytes += OVERHEAD_BYTES + payload.length;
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
      if (earlier != null
          && !earlier.hosts.intersects(option.hosts)
          && Arrays.equals(earlier.payload, option.payload)) {
        return true;
      }
    }
    return false;
  }

  /** True if the client has not got all that hosts have sent. */
  boolean isOpen() {
    return passed < rounds.size() || (rounds.isEmpty() && abstained.isEmpty());
  }

  boolean hasDissent() {
    for (Round round : rounds) {
      if (round.options.size() > 1) {
        return true;
      }
    }
    return false;
  }

  /**
   * True if some hosts' datagram may differ from the right one only because a loss has shifted
   * their datagrams' positions in the reply. That is so if one of those hosts has also sent the
   * right datagram, or if their datagram has won the vote at another position.
   */
  boolean isShifted(Option option, Option right) {
    return option.hosts.intersects(senders(right.payload)) || wasAgreed(option.payload);
  }

  /** True if a majority has sent this datagram in some round. */
  private boolean wasAgreed(byte[] payload) {
    return rounds.stream()
        .limit(agreed)
        .map(each -> each.agreed)
        .anyMatch(each -> each != null && Arrays.equals(each.payload, payload));
  }

  /** True if a majority has sent another datagram wherever a host has sent this datagram. */
  boolean wasOutvoted(byte[] payload) {
    for (Round round : rounds) {
      for (Option each : round.options) {
        if ((round.agreed == null || round.agreed == each)
            && Arrays.equals(each.payload, payload)) {
          return false;
        }
      }
    }
    return true;
  }

  /** True if one host has sent more copies of a datagram for this request than another host. */
  boolean hasMore(int host, int other, byte[] payload) {
    return rounds.stream()
            .flatMap(round -> round.options.stream())
            .filter(each -> Arrays.equals(each.payload, payload))
            .mapToInt(each -> Boolean.compare(each.hosts.get(host), each.hosts.get(other)))
            .sum()
        > 0;
  }

  /** Those of these hosts whose votes can be held against them, or against others. */
  BitSet sure(BitSet hosts) {
    BitSet sure = (BitSet) hosts.clone();
    sure.andNot(unsure);
    return sure;
  }

  /** The hosts that have sent this datagram in any round. */
  BitSet senders(byte[] payload) {
    BitSet hosts = new BitSet();
    for (Round round : rounds) {
      round.options.stream()
          .filter(each -> Arrays.equals(each.payload, payload))
          .forEach(each -> hosts.or(each.hosts));
    }
    return hosts;
  }

  /**
   * The equal datagram that the client has got here, if this host has not sent that one and either
   * datagram may be misplaced; otherwise null.
   */
  @Nullable Option passedWithout(int host, byte[] payload, boolean mayBeMisplaced) {
    for (Round round : rounds) {
      Option got = round.passed;
      if (got != null
          && !got.senders.get(host)
          && (mayBeMisplaced || sure(got.senders).isEmpty())
          && Arrays.equals(got.payload, payload)) {
        return got;
      }
    }
    return null;
  }

  String describe() {
    return Request.describe(number, socket);
  }
}
