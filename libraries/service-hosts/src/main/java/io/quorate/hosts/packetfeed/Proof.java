package io.quorate.hosts.packetfeed;

import static io.quorate.hosts.site.HostRegisters.Field.HAS_LONG_REPLIES;

import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.feed.Demands;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.feed.Feed.Failure;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Site;
import java.util.ArrayDeque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a host which is sent old requests repeats every reply that clients got for them. Two
 * requests are in flight together only if they overlapped when the clients sent them. If replies
 * have ids, a distant host gets further ones at a {@link ReplayPace}.
 *
 * <p>Every missing reply is a failure, whatever the cause.
 */
final class Proof {
  private static final int EXPECTED_MAX = 1 << 10;

  /** When a failed replay is retried, a reply that was slow originally gets this many timeouts. */
  private static final int SLOW_WAITS = 10;

  /** A recorded reply that the server has yet to repeat. */
  private static final class Expected {
    final SentRequest sent;
    final ReplyDigest digest;

    /** When the switch sent the latest request that could trigger the expected reply. */
    long causedNs;

    /** A datagram from the server that the error message quotes if the replayed reply is wrong. */
    byte @Nullable [] suspect;

    Expected(SentRequest sent, ReplyDigest digest) {
      this.sent = sent;
      this.digest = digest;
      this.causedNs = sent.sentNs;
    }

    /**
     * True if the later request with this number was already in the log when the original reply
     * came. The reply may then depend on that request.
     */
    boolean overlaps(long number) {
      return digest.overlap() != ReplyDigest.OVERLAP_UNKNOWN
          && number - sent.request.number() <= digest.overlap();
    }

    boolean isShort() {
      return sent.datagrams < digest.datagrams();
    }
  }

  private final Site site;
  private final Demands demands;
  private final Feed feed;
  private final LostDatagrams losses;
  private final SentDatagrams datagrams;

  /** Oldest first. */
  private final ArrayDeque<Expected> expected = new ArrayDeque<>();

  private ReplayPace pace = new ReplayPace();

  Proof(Feed feed, LostDatagrams losses) {
    this.site = feed.site;
    this.demands = feed.demands;
    this.feed = feed;
    this.losses = losses;
    this.datagrams = new SentDatagrams(site.hosts.size());
  }

  void forget() {
    expected.clear();
    pace = new ReplayPace();
    datagrams.clear();
    demands.fetch.forget();
  }

  /** The requests from this offset on were lost, and will be sent again. */
  void forgetFrom(long offset) {
    expected.removeIf(each -> each.sent.request.offset() >= offset);
  }

  /**
   * Returns the present time if this request may be replayed, and otherwise when to ask again,
   * unless a reply or a look comes first.
   */
  long allowsNs(Request request, boolean hasIds) {
    long number = request.number();
    boolean isSlow = demands.isSlowAt(number);
    long gapNs = hasIds ? pace.gapNs() : ReplayPace.IN_TURN;
    boolean isPaced = gapNs == ReplayPace.IN_TURN;
    long spacedNs = site.nowNs();
    for (Expected each : expected) {
      boolean setsPace = isSlow || (each.digest.isLate() ? each.digest.overlap() == 0 : isPaced);
      if (each.sent.isAwaited && setsPace && !each.overlaps(number)) {
        return Long.MAX_VALUE;
      }
      if (each.sent.isAwaited && !isPaced && !each.overlaps(number)) {
        spacedNs = Math.max(spacedNs, each.sent.sentNs + gapNs);
      }
      if (isSlow && site.nowNs() < each.sent.sentNs + site.patienceNs) {
        return each.sent.sentNs + site.patienceNs;
      }
    }
    return expected.size() == EXPECTED_MAX
        ? Long.MAX_VALUE
        : Math.max(spacedNs, demands.knownNs(request));
  }

  void sent(SentRequest sent) {
    long number = sent.request.number();
    assert expected.isEmpty() || expected.getLast().sent.request.number() < number
        : "a request is proved twice";
    for (Expected each : expected) {
      each.causedNs = each.overlaps(number) ? sent.sentNs : each.causedNs;
    }
    ReplyDigest digest = demands.of(sent.request);
    sent.lacksDigest = digest.datagrams() == 0;
    if (!sent.lacksDigest) {
      expected.add(new Expected(sent, digest));
      sent.isAwaited = true;
    }
  }

  /** Checks a datagram, which seems to answer {@code sent}, against the expected replies. */
  void replied(SentRequest sent, byte[] datagram) {
    int hash = ReplyDigest.hash(datagram);
    if (sent.datagrams == 1 && site.nowNs() - sent.sentNs < SentRequest.LATE_NS) {
      pace.replied(sent.sentNs, site.nowNs());
    }
    datagrams.add(sent, hash, feed.lastSent(), oldestOpen());
    for (Iterator<Expected> all = expected.iterator(); all.hasNext(); ) {
      Expected each = all.next();
      if (each.sent.request.socket() == sent.request.socket()
          && each.sent.datagrams > 0
          && tryToFind(each)) {
        all.remove();
      } else if (each.sent == sent) {
        each.suspect = hash == each.digest.first() ? each.suspect : datagram;
      }
    }
  }

  /** The offset of the first request whose reply is still to be checked; otherwise the longest. */
  long openFrom() {
    return expected.isEmpty() ? Long.MAX_VALUE : expected.element().sent.request.offset();
  }

  private long oldestOpen() {
    return expected.isEmpty() ? Long.MAX_VALUE : expected.element().sent.request.number();
  }

  private boolean tryToFind(Expected reply) {
    boolean isChecked = demands.checks(reply.sent.request);
    boolean isFound =
        isChecked ? datagrams.take(reply.sent, reply.digest, oldestOpen()) : !reply.isShort();
    if (isFound && isChecked) {
      feed.seat.replayed(reply.sent.request.number(), reply.digest);
    }
    reply.sent.isAwaited &= !isFound;
    // In a replay, an earlier request may have had the same reply as this request, and that reply
    // may have passed the check. This request's own reply is then still on its way. So the request
    // is complete only if its recorded match was sure, and its own datagrams have all arrived.
    reply.sent.isComplete = isFound && reply.digest.isBinding() && !reply.isShort();
    return isFound;
  }

  /** True while a reply is still to be checked. */
  boolean isOpen() {
    return !expected.isEmpty();
  }

  /** When to inspect the host, because a missing reply holds up further requests. */
  long doubtNs() {
    for (Expected each : expected) {
      if (each.sent.isAwaited) {
        return each.sent.activeNs + Feed.SUSPECT_NS;
      }
    }
    return Long.MAX_VALUE;
  }

  /** Takes a look that was asked for at this time. Returns the first wrong or overdue reply. */
  @Nullable Failure looked(long askedNs) {
    for (Iterator<Expected> all = expected.iterator(); all.hasNext(); ) {
      Expected reply = all.next();
      SentRequest sent = reply.sent;
      long waitedNs = askedNs - sent.activeNs;
      if (sent.request.offset() >= feed.readAt() || waitedNs < Feed.SUSPECT_NS) {
        continue;
      }
      if (tryToFind(reply)) {
        all.remove();
        continue;
      }
      if (sent.datagrams > 0 && reply.isShort() && !reply.digest.isBinding()) {
        // The server has sent fewer datagrams than were recorded for this request, but the missing
        // ones may belong to an earlier request. So do not hold up later requests for them, unless
        // an earlier replay has failed here.
        sent.isAwaited &= demands.isSlowAt(sent.request.number());
      }
      if (waitedNs < site.patienceNs) {
        continue;
      }
      if (!demands.checks(sent.request)) {
        site.output.count(Count.UNCHECKED_REPLY);
        sent.isAwaited = false;
        all.remove();
      } else if (isContradicted(reply)) {
        return new Failure(Failure.Kind.WRONG, sent.request, reply.suspect);
      } else if (Math.min(waitedNs, askedNs - reply.causedNs) >= waitNs(reply)) {
        return new Failure(kindOfMissing(reply), sent.request, reply.suspect);
      }
    }
    return null;
  }

  /** True if neither a loss nor a late datagram can explain why the server's reply differs. */
  private boolean isContradicted(Expected reply) {
    boolean mayLackPart = feed.registers.get(HAS_LONG_REPLIES) != 0 && losses.recent() > 0;
    return reply.digest.isBinding() && !reply.sent.isUnsure && !reply.isShort() && !mayLackPart;
  }

  /** How long a replaying server gets for a reply. The time grows with each failed replay. */
  private long waitNs(Expected reply) {
    boolean isRepeated = demands.isSlowAt(reply.sent.request.number());
    boolean isAnswered = !reply.isShort() && !reply.sent.followsSilence();
    long longestNs =
        site.lateNs * (isRepeated && reply.digest.isLate() && reply.isShort() ? SLOW_WAITS : 1);
    return losses.recent() > 0 || (isAnswered && !isRepeated)
        ? Math.min(longestNs, (2L + demands.failures()) * site.patienceNs)
        : longestNs;
  }

  private Failure.Kind kindOfMissing(Expected reply) {
    if (losses.recent() > 0) {
      return Failure.Kind.LOST;
    }
    return losses.total() > 0 || reply.digest.isLate() || !reply.digest.isBinding()
        ? Failure.Kind.MISSING
        : Failure.Kind.WRONG;
  }
}
