package io.quorate.fabric.hosts.feed;

import io.quorate.fabric.hosts.log.OrderedPackets;
import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.site.DigestFetch;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.ReplyDigests;
import io.quorate.fabric.hosts.site.Site;
import org.jspecify.annotations.Nullable;

/**
 * The requests for which one host must repeat the agreed replies. These are the requests that other
 * hosts served before this host began, and all that it gets while it is far behind. The edges may
 * have forgotten such requests, so no vote would check the replies.
 */
public final class ProofRange {

  /**
   * When a replay fails at a request, the next replay sends this many requests on either side of
   * that request one at a time.
   */
  private static final int SLOW_REQUESTS = 64;

  private final Site site;
  private final OrderedPackets packets;
  private final ReplyDigests digests;
  private DigestFetch fetch;
  private @Nullable AnsweredElsewhere elsewhere;

  /** The number of the last request to check. */
  private long last;

  /** Since when the feed has neither reached the end of the log nor extended the range. */
  private long behindNs = Long.MAX_VALUE;

  private boolean isWaived;

  /**
   * The number of the request whose reply was wrong or missing in the last replay. Reset to 0 when
   * the host is back in service.
   */
  private long failedAt;

  private int failures;

  /**
   * True if this host's replays have failed at requests that lie far apart in the log. The next
   * replay then sends all requests one at a time.
   */
  private boolean isAllSlow;

  ProofRange(Site site, OrderedPackets packets, ReplyDigests digests) {
    this.site = site;
    this.packets = packets;
    this.digests = digests;
    this.fetch = new DigestFetch(site);
  }

  /** While this is on, no reply fails the proof. */
  public void waive(boolean on) {
    isWaived = on;
  }

  public boolean isWaived() {
    return isWaived;
  }

  /**
   * Records that a replay has failed at this request. The next replay sends the nearby requests one
   * at a time.
   */
  public void failAt(long number) {
    isAllSlow |= failedAt > 0 && !isSlowAt(number);
    failedAt = number;
    failures++;
  }

  /** How many replays have failed since the host was last in service. */
  public int failures() {
    return failures;
  }

  /**
   * True if a replay must send this request with no other in flight, because of an earlier failure.
   */
  public boolean isSlowAt(long number) {
    return isAllSlow || (failedAt > 0 && Math.abs(number - failedAt) <= SLOW_REQUESTS);
  }

  /**
   * Forgets the host's failed replays, and ends the operator's permission to skip the check of its
   * replies. Call when the host is back in service.
   */
  public void pass() {
    isWaived = false;
    failedAt = 0;
    failures = 0;
    isAllSlow = false;
  }

  public boolean covers(long number) {
    return number <= last;
  }

  public void forget() {
    last = 0;
    behindNs = Long.MAX_VALUE;
    fetch = new DigestFetch(site);
    elsewhere = null;
  }

  /** Begins to ask the other members how far the host's replay must reach. */
  public void beginReplay() {
    elsewhere = new AnsweredElsewhere(site, packets.log, digests);
  }

  /**
   * Returns the present time if the switch knows at which request the host's replay ends. Otherwise
   * returns the time at which to call again.
   */
  public long replayKnownNs() {
    return elsewhere == null || isWaived ? site.nowNs() : elsewhere.knownNs();
  }

  /** True if the replay is known to go on after the request with this number. */
  public boolean replaysAfter(long number) {
    return elsewhere != null && number < elsewhere.last();
  }

  /** The host may have been away for any time. */
  public void fallBehind() {
    behindNs = Long.MIN_VALUE;
  }

  /** The log has a request that the feed has not sent. */
  public void lag() {
    behindNs = Math.min(behindNs, site.nowNs());
  }

  /** The feed has sent all entries that its member has. */
  public void reachedEnd() {
    behindNs = packets.hasGap() ? Math.min(behindNs, site.nowNs()) : Long.MAX_VALUE;
  }

  public void received(int node, Note.DigestsPart part) {
    fetch.received(node, part);
    if (elsewhere != null) {
      elsewhere.received(node, part);
    }
  }

  /** Call before a request is sent. An old request extends the range to the end of the log. */
  public void extendFor(long number, boolean isWithheld) {
    lag();
    long requests = packets.log.requests();
    boolean isFarBehind =
        behindNs <= site.nowNs() - site.patienceNs || requests - number > Feed.BEHIND_MAX;
    if ((isWithheld || isFarBehind) && number > last) {
      last = requests;
      behindNs = isWithheld ? behindNs : site.nowNs();
    }
  }

  /**
   * Returns the present time if the request awaits no digest, and otherwise when to ask again.
   *
   * @param mayDiffer true if the user lets the replies differ, so that no majority is needed
   */
  public long knownNs(long number, boolean isWithheld, boolean mayDiffer) {
    if (!covers(number)) {
      return site.nowNs();
    }
    int dissenters = mayDiffer ? 0 : digests.testimony(number).dissenters(site.hosts.size());
    return fetch.knownNs(number, last, isWithheld && !isWaived, dissenters);
  }

  /** The digest of a request's reply; {@link ReplyDigest#NONE} outside the range. */
  public ReplyDigest agreed(long number) {
    return number <= last ? digests.of(number) : ReplyDigest.NONE;
  }

  /**
   * If equally many hosts gave two different replies to this request, returns the second reply's
   * digest. A replay may give either reply.
   */
  public ReplyDigest tied(long number) {
    return digests.testimony(number).tied();
  }

  /**
   * True if the replayed reply to this request must match the recorded reply. The operator can
   * waive that check for a host, or for requests whose replies may differ.
   */
  public boolean checks(Request request) {
    return !isWaived && !site.mayDiffer(request);
  }
}
