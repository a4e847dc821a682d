package io.quorate.fabric.hosts.feed;

import io.quorate.fabric.hosts.log.OrderedPackets;
import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.site.DigestFetch;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.ReplyDigests;
import io.quorate.fabric.hosts.site.Site;

/**
 * The requests for which one host must repeat the agreed replies. These are the requests that other
 * hosts served before this host began, and all that it gets while it is far behind. The edges may
 * have forgotten such requests, so no vote would check the replies.
 */
public final class ProofRange {

  private final Site site;
  private final OrderedPackets packets;
  private final ReplyDigests digests;
  private DigestFetch fetch;

  /** The number of the last request to check. */
  private long last;

  /** Since when the feed has neither reached the end of the log nor extended the range. */
  private long behindNs = Long.MAX_VALUE;

  private boolean isWaived;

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

  public void forget() {
    last = 0;
    behindNs = Long.MAX_VALUE;
    fetch = new DigestFetch(site);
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

  /** Returns the present time if the request awaits no digest, and otherwise when to ask again. */
  public long knownNs(long number, boolean isWithheld) {
    return number <= last ? fetch.knownNs(number, last, isWithheld && !isWaived) : site.nowNs();
  }

  /** The digest of a request's reply; {@link ReplyDigest#NONE} outside the range. */
  public ReplyDigest agreed(long number) {
    return number <= last ? digests.of(number) : ReplyDigest.NONE;
  }

  /** True if a reply that differs from this digest fails the proof. */
  public boolean binds(Request request, ReplyDigest digest) {
    return digest.isBinding() && checks(request);
  }

  /** True if the server must send this unsure reply again, though perhaps for another request. */
  public boolean bindsLoosely(Request request, ReplyDigest digest) {
    return digest.source() == ReplyDigest.Source.UNSURE_HOST && checks(request);
  }

  private boolean checks(Request request) {
    return !isWaived && !site.mayDiffer(request);
  }
}
