package io.quorate.hosts.packetfeed;

import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Site;

/** A request that one host was sent, and what has become of it. */
final class SentRequest {

  /** A server that takes longer for a reply has probably put it off on purpose. */
  static final long LATE_NS = 500 * Site.MS;

  final Request request;
  final long sentNs;

  /** True once the server is known to have read it, which was at {@link #activeNs} or before. */
  boolean isRead;

  /** When it was last known to be read, or got its latest datagram. */
  long activeNs;

  /** Until then, a datagram for it may be the late reply to an earlier request with its id. */
  long doubtfulNs = Long.MIN_VALUE;

  /** True if one of its datagrams may belong to another request. */
  boolean isUnsure;

  /** True if it was sent while an equal request of the built-in protocol had no reply yet. */
  boolean followsCopy;

  /** The number of the first of the copies that must get the same reply; otherwise its own. */
  long series;

  /** True while later requests wait until this request's reply has been verified. */
  boolean isAwaited;

  /** True once the server has repeated the whole recorded reply to this request. */
  boolean isComplete;

  /** True if the {@link Proof} has no digest for it. */
  boolean lacksDigest;

  /** True if the switch's former process has sent it, and may have got its reply. */
  boolean isInherited;

  /** As in a {@link ReplyDigest}. */
  int datagrams;

  int sum;
  int first;
  private int overlap;
  private boolean isLate;

  SentRequest(Request request, long sentNs) {
    this.request = request;
    this.sentNs = sentNs;
    this.activeNs = sentNs;
  }

  /** True if this request was sent while a late reply to an earlier request was still possible. */
  boolean followsSilence() {
    return sentNs < doubtfulNs;
  }

  /** Counts a datagram of the reply; the log has so many requests by now. */
  void add(byte[] datagram, long requests, long nowNs) {
    int hash = ReplyDigest.hash(datagram);
    if (datagrams++ == 0) {
      first = hash;
    }
    overlap = Math.clamp(requests - request.number(), 0, ReplyDigest.OVERLAP_UNKNOWN - 1);
    isLate |= isRead && nowNs - activeNs >= LATE_NS;
    sum += hash;
    activeNs = nowNs;
  }

  /** {@code isLossless} is true if the host's link has lost nothing since the request. */
  ReplyDigest digest(boolean mayDiffer, boolean isLossless) {
    ReplyDigest.Source source =
        isUnsure || mayDiffer ? ReplyDigest.Source.UNSURE_HOST : ReplyDigest.Source.HOST;
    return new ReplyDigest(source, first, sum, datagrams, overlap, isLate, isLossless, false);
  }
}
