package io.quorate.hosts.feed;

import io.quorate.hosts.audit.DigestFetch;
import io.quorate.hosts.audit.Seat;
import io.quorate.hosts.audit.Tally;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.ReplyDigests;
import io.quorate.hosts.site.Site;
import java.util.Objects;

/** The replies that one host's replay must give, and how carefully the replay must go. */
public final class Demands {

  /** After a failure, the next replay sends so many requests on either side one at a time. */
  private static final int SLOW_REQUESTS = 64;

  /** Brings the digests that a replay must match. */
  public final DigestFetch fetch;

  private final Site site;
  private final int host;
  private final ReplyDigests digests;

  /** When the members are asked again about a request on which hosts have differed. */
  private long againNs = Long.MIN_VALUE;

  private boolean isWaived;

  /** The number of the request at which the last replay has failed, or 0. */
  private long failedAt;

  private int failures;

  /** True if replays have failed at requests that lie far apart. All requests then go alone. */
  private boolean isAllSlow;

  Demands(Seat seat) {
    this.site = seat.site;
    this.host = seat.host;
    this.digests = seat.digests;
    this.fetch = new DigestFetch(site, seat.packets, digests);
  }

  /** While this is on, no reply fails the proof. */
  public void waive(boolean on) {
    isWaived = on;
  }

  public boolean isWaived() {
    return isWaived;
  }

  /** A replay has failed at the request with this number. */
  public void failAt(long number) {
    isAllSlow |= failedAt > 0 && !isSlowAt(number);
    failedAt = number;
    failures++;
  }

  /** How many replays have failed since the host was last in service. */
  public int failures() {
    return failures;
  }

  /** True if a replay must send this request with no other in flight. */
  public boolean isSlowAt(long number) {
    return isAllSlow || (failedAt > 0 && Math.abs(number - failedAt) <= SLOW_REQUESTS);
  }

  /** The host is back in service, which ends the waiver and clears its failures. */
  public void pass() {
    isWaived = false;
    failedAt = 0;
    failures = 0;
    isAllSlow = false;
  }

  /** Returns the present time if the request may be replayed, and otherwise when to ask again. */
  public long knownNs(Request request) {
    long knownNs = fetch.knownNs(request, !isWaived);
    Tally tally = knownNs > site.nowNs() || !checks(request) ? null : tally(request);
    if (tally == null || !tally.isDisputed() || !tally.isOpen()) {
      return knownNs;
    }
    if (site.nowNs() >= againNs) {
      againNs = site.nowNs() + 2 * site.patienceNs;
      fetch.forget();
    }
    return againNs;
  }

  /**
   * The reply that a replay must give, with what all hosts have recorded about its timing. While it
   * is unknown, the host's own record is demanded, because the audit will judge the server by that.
   */
  public ReplyDigest of(Request request) {
    Tally tally = tally(request);
    ReplyDigest reply = tally.isUnknown() ? digests.of(request.number(), host) : tally.demanded();
    return site.isStepped || !reply.hasReply()
        ? reply
        : reply.timedAs(reply.merged(digests.merged(request.number())));
  }

  /** True if no client may have got the demanded reply after all, as an absent host could show. */
  public boolean isOpen(Request request) {
    Tally tally = tally(request);
    return tally.isOpen() || tally.isUnknown();
  }

  /** A later view may have given more of the reply to a retry than the request's own view had. */
  private Tally tally(Request request) {
    Tally most = null;
    for (View view : fetch.viewsOf(request)) {
      Tally tally =
          fetch.tally(view, request.number(), host, each -> each.done() > request.offset());
      most = most == null || tally.addsTo(most) ? tally : most;
    }
    return Objects.requireNonNull(most);
  }

  /** False if the operator has waived the proof, for this host or for such requests. */
  public boolean checks(Request request) {
    return !isWaived && !site.mayDiffer(request);
  }
}
