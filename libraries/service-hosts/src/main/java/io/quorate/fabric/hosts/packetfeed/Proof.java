package io.quorate.fabric.hosts.packetfeed;

import io.quorate.fabric.Host;
import io.quorate.fabric.hosts.driver.HostEvent;
import io.quorate.fabric.hosts.driver.HostOutput.Count;
import io.quorate.fabric.hosts.feed.Feed.Failure;
import io.quorate.fabric.hosts.feed.HostRegisters;
import io.quorate.fabric.hosts.feed.ProofRange;
import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.site.Site;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a host which gets old requests gives the replies that clients got for them, and lets
 * only those requests overlap that overlapped then.
 *
 * <p>A reply that does not come is a failure, unless the host's kernel has sent more datagrams than
 * have arrived: the link has then lost it.
 */
final class Proof {

  private static final int EXPECTED_MAX = 1 << 10;

  /** An earlier loss must not excuse a reply that is merely under way. */
  private static final long MISSING_NS = 10 * Site.MS;

  private static final class Expected {
    final ReplyDigest digest;
    boolean hasFirst;
    boolean isExcused;
    byte @Nullable [] suspect;

    Expected(ReplyDigest digest) {
      this.digest = digest;
    }
  }

  private final Site site;
  private final Host host;
  private final ProofRange range;
  private final HostRegisters registers;
  private final UnsureReplies unsure = new UnsureReplies();

  /** The requests whose replies are still to be checked, oldest first. */
  private final LinkedHashMap<SentRequest, Expected> expected = new LinkedHashMap<>();

  /**
   * Those of a replay whose replies are wrong or overdue. A restart of the switch must not clear
   * them.
   */
  private final Set<SentRequest> doubted = new LinkedHashSet<>();

  /** True if no datagram has come since one was excused, so that the next need not be awaited. */
  private boolean isLosing;

  /** The host's datagrams that are known not to have come, and that excuse nothing more. */
  private long lost = Long.MAX_VALUE;

  /** When a look last set {@link #lost}. */
  private long countedNs = Long.MIN_VALUE;

  /** When a loss last excused a reply. */
  private long excusedNs = Long.MIN_VALUE;

  /** When a look last left open whether the link has lost a datagram. */
  private long lossNs = Long.MIN_VALUE;

  private boolean hasWarned;
  private boolean lacksDatagram;

  Proof(Site site, Host host, ProofRange range, HostRegisters registers) {
    this.registers = registers;
    this.host = host;
    this.site = site;
    this.range = range;
  }

  void forget() {
    expected.clear();
    doubted.clear();
    registers.setDoubted(false);
    unsure.clear();
    range.forget();
    lacksDatagram = false;
  }

  /**
   * Returns the present time if this request may be sent, and otherwise when to ask again, unless a
   * reply or a look comes first.
   */
  long allowsNs(long number, boolean isWithheld) {
    range.extendFor(number, isWithheld);
    for (Map.Entry<SentRequest, Expected> each : expected.entrySet()) {
      SentRequest earlier = each.getKey();
      if (earlier.isAwaited
          && number - earlier.request.number() > overlap(each.getValue().digest)) {
        return Long.MAX_VALUE;
      }
    }
    if (expected.size() == EXPECTED_MAX) {
      return Long.MAX_VALUE;
    }
    return range.knownNs(number, isWithheld);
  }

  private static int overlap(ReplyDigest digest) {
    return digest.overlap() == ReplyDigest.OVERLAP_UNKNOWN ? 0 : digest.overlap();
  }

  void sent(SentRequest sent) {
    unsure.sent(sent.request);
    ReplyDigest digest = range.agreed(sent.request.number());
    sent.lacksDigest = digest.source() == ReplyDigest.Source.NOBODY;
    if (!sent.lacksDigest) {
      sent.datagramsDue = digest.datagrams();
      expected.put(sent, new Expected(digest));
      sent.isAwaited = !digest.isLate() || overlap(digest) == 0;
    }
  }

  /** The requests from this offset on were lost, and will be sent again. */
  void forgetFrom(long offset) {
    expected.keySet().removeIf(each -> each.request.offset() >= offset);
    doubted.retainAll(expected.keySet());
    registers.setDoubted(!doubted.isEmpty());
  }

  /** Takes a datagram that {@code sent} has counted. */
  void replied(SentRequest sent, byte[] datagram) {
    isLosing = false;
    boolean isSurplus =
        sent.datagrams > sent.datagramsDue && excusedNs > site.nowNs() - site.lateNs;
    if (isSurplus || sent.sentNs < countedNs) {
      cameLate(); // A look may have taken this datagram for lost.
    }
    int hash = ReplyDigest.hash(datagram);
    unsure.add(sent, hash);
    Expected reply = expected.get(sent);
    if (reply == null) {
      return;
    }
    ReplyDigest digest = reply.digest;
    reply.hasFirst |= hash == digest.first();
    // A longer reply must begin with the agreed one, unless that has gaps or this has foreign
    // datagrams.
    boolean mayHaveMore =
        !digest.isGapless() || sent.isUnsure || (sent.isHurried && sent.first != digest.first());
    boolean isRight = sent.datagrams > digest.datagrams() ? mayHaveMore : sent.sum == digest.sum();
    if (isUnsureAndMissing(sent, reply)) {
      sent.isAwaited = false; // The former reply may come with the next request.
      reply.suspect = datagram;
    } else if (sent.datagrams >= digest.datagrams()
        && (!isChecked(sent, reply) || (reply.hasFirst && isRight))) {
      expected.remove(sent);
      sent.isAwaited = false;
      // An unsure digest may be that of a part of the reply.
      sent.isComplete = digest.source() != ReplyDigest.Source.UNSURE_HOST;
    } else if (reply.suspect == null || (reply.hasFirst && sent.datagrams <= digest.datagrams())) {
      reply.suspect = datagram;
    }
    doubt(sent, reply, expected.containsKey(sent));
  }

  private void doubt(SentRequest sent, Expected reply, boolean isOpen) {
    boolean isReplayed = sent.request.offset() < registers.get(HostRegisters.Field.COUNTS_FROM);
    if (isOpen
        && isReplayed
        && !reply.isExcused
        && (isChecked(sent, reply) || isUnsureAndMissing(sent, reply))) {
      doubted.add(sent);
    } else {
      doubted.remove(sent);
    }
    registers.setDoubted(!doubted.isEmpty());
  }

  private boolean isUnsureAndMissing(SentRequest sent, Expected reply) {
    return range.bindsLoosely(sent.request, reply.digest) && unsure.isMissing(sent, reply.digest);
  }

  private void warnOnce() {
    if (!hasWarned) {
      hasWarned = true;
      site.note(
          HostEvent.Kind.UNCHECKED,
          "",
          "%s answers old requests otherwise than before, but missing or late replies hide whether its state is wrong; try --deterministic"
              .formatted(host.name()));
    }
  }

  private boolean isChecked(SentRequest sent, Expected reply) {
    return range.binds(sent.request, reply.digest);
  }

  /** True while the reply to this request, or to an earlier one, is still to be checked. */
  boolean isOpenAt(long offset) {
    return !expected.isEmpty() && expected.firstEntry().getKey().request.offset() <= offset;
  }

  /** True if a client has got a datagram that this server has not sent in its place. */
  boolean lacksDatagram() {
    return lacksDatagram;
  }

  /** The time from which a look may excuse a reply that holds up the feed. */
  long doubtNs() {
    for (SentRequest each : expected.keySet()) {
      if (each.isAwaited) {
        return each.activeNs + MISSING_NS;
      }
    }
    return Long.MAX_VALUE;
  }

  /** A datagram has come that had waited in the host. It must not hide the loss of another. */
  void cameLate() {
    lost -= lost == Long.MAX_VALUE ? 0 : 1;
  }

  /** At most so many datagrams are missing. Some that were taken for lost may have come late. */
  void lostAtMost(long unseen) {
    lossNs = lost == Long.MAX_VALUE || unseen > lost ? site.nowNs() : lossNs;
    lost = lost == Long.MAX_VALUE ? lost : Math.min(lost, unseen);
  }

  /** True if all datagrams have come that the host has sent from this time to the last look. */
  boolean isLosslessSince(long timeNs) {
    return timeNs > lossNs;
  }

  /**
   * Ends the waits that are over, and returns the first failure, if any.
   *
   * @param unseen how many more datagrams the host has ever sent than have arrived
   * @param read the offset below which the server has read all requests
   * @param isQuiet true if no datagram can be under way
   */
  @Nullable Failure looked(long unseen, long askedNs, long read, boolean isQuiet) {
    if (expected.isEmpty()) {
      if (isQuiet || lost == Long.MAX_VALUE) {
        // The switch's former process may have excused any of them.
        excusedNs = lost == Long.MAX_VALUE && unseen > 0 ? site.nowNs() : excusedNs;
        lost = unseen;
        countedNs = site.nowNs();
      }
      return null;
    }
    for (Iterator<Map.Entry<SentRequest, Expected>> all = expected.entrySet().iterator();
        all.hasNext(); ) {
      Map.Entry<SentRequest, Expected> each = all.next();
      SentRequest sent = each.getKey();
      Expected reply = each.getValue();
      if (sent.request.offset() >= read) {
        break;
      }
      boolean isShort = sent.datagrams < reply.digest.datagrams();
      boolean isMissing =
          (isShort || sent.isUnsure) && (isLosing || askedNs - sent.activeNs >= MISSING_NS);
      if (!reply.isExcused && isMissing && unseen > lost) {
        lost++;
        excusedNs = site.nowNs();
        sent.datagramsDue = sent.datagrams;
        reply.isExcused = true;
        isLosing = true;
        sent.isAwaited = false;
      }
      if (isMissing) {
        doubt(sent, reply, !reply.digest.isLate() || reply.suspect != null);
      }
      if (askedNs - sent.activeNs < waitNs(sent, reply)) {
        continue;
      }
      boolean isForgiven =
          isShort && reply.digest.isLate() && (reply.hasFirst || sent.datagrams == 0);
      if (isChecked(sent, reply) && !reply.isExcused && !isForgiven) {
        return new Failure(sent.request, reply.suspect);
      }
      if (!reply.isExcused && isUnsureAndMissing(sent, reply)) {
        if (unsure.countMissing(sent.request)) {
          return new Failure(sent.request, reply.suspect);
        }
        warnOnce();
      }
      site.output.count(Count.UNCHECKED_REPLY);
      // Replies that had waited in a host came at once, and were taken for one long reply.
      boolean wasBacklog =
          sent.datagrams > 0 && reply.digest.isLate() && unsure.isCutElsewhere(sent, reply.digest);
      lacksDatagram |= isShort && !reply.isExcused && !wasBacklog;
      sent.isAwaited = false;
      all.remove();
      doubt(sent, reply, false);
    }
    return null;
  }

  private long waitNs(SentRequest sent, Expected reply) {
    boolean hasAnswered = reply.hasFirst || (sent.datagrams > 0 && !sent.isUnsure);
    return hasAnswered || reply.isExcused || !isChecked(sent, reply)
        ? site.patienceNs
        : site.lateNs;
  }
}
