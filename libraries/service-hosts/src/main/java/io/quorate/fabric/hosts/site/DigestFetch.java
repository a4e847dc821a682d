package io.quorate.fabric.hosts.site;

import io.quorate.fabric.PaxosGroup;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks all other members for their {@link ReplyDigests}, a little ahead of one host. Its own member
 * lacks those of the time when its hosts were away.
 */
public final class DigestFetch {

  /**
   * The hashes of the recorded replies are also fetched for this many requests before a replay's
   * first request, because replies to those earlier requests may have arrived late.
   */
  public static final int EARLIER = 256;

  private static final int NOTES_AHEAD = 16;

  private static final class Peer {
    final int node;

    /** It has sent, or was asked for, the digests of the requests below these. */
    long sentBelow;

    long askedBelow;
    long againNs;

    /** When it was first asked without an answer; the longest if it has answered. */
    long silentNs = Long.MAX_VALUE;

    Peer(int node) {
      this.node = node;
    }
  }

  private final Site site;
  private final long retryNs;
  private final List<Peer> peers = new ArrayList<>();

  public DigestFetch(Site site) {
    PaxosGroup group = site.fabric.group();
    this.site = site;
    this.retryNs = group.retransmitTicks() * group.tickNs();
    for (int node = 1; node <= group.members().size(); node++) {
      if (node != site.node) {
        peers.add(new Peer(node));
      }
    }
  }

  /**
   * Fetches the hash of a request's recorded reply from the other members. Returns the present time
   * once the hash is known, and otherwise the time at which to call again.
   *
   * @param last the last request whose hash will be needed
   * @param insists true to wait one reply timeout for each member, and without limit until one
   *     member has answered and half of the hosts' hashes are known. Every majority includes one of
   *     those hosts
   * @param dissenters the number of hosts that gave another reply, which do not count for that half
   */
  public long knownNs(long number, long last, boolean insists, int dissenters) {
    long nowNs = site.nowNs();
    long limitNs = insists ? site.patienceNs : Math.min(site.patienceNs, retryNs);
    boolean isAwaited = false;
    boolean hasAny = peers.isEmpty() || !insists;
    int hostsHeard = site.hostsAt(site.node) - dissenters;
    long againNs = Long.MAX_VALUE;
    for (Peer peer : peers) {
      ask(peer, number, last);
      if (peer.sentBelow > number) {
        hasAny = true;
        hostsHeard += site.hostsAt(peer.node);
      } else {
        isAwaited |= nowNs - limitNs < peer.silentNs;
        againNs = Math.min(againNs, peer.againNs);
      }
    }
    boolean hasEnough = hasAny && (!insists || 2 * hostsHeard >= site.hosts.size());
    return hasEnough && !isAwaited ? nowNs : againNs;
  }

  private void ask(Peer peer, long number, long last) {
    long ahead = (long) NOTES_AHEAD * ReplyDigests.perNote(site);
    peer.sentBelow = Math.max(peer.sentBelow, site.isStepped ? number : number - EARLIER);
    boolean isDue = peer.silentNs == Long.MAX_VALUE || site.nowNs() >= peer.againNs;
    if (isDue && peer.sentBelow <= Math.min(last, number + ahead)) {
      peer.askedBelow = Math.min(last + 1, peer.sentBelow + ahead);
      peer.againNs = site.nowNs() + retryNs;
      peer.silentNs = Math.min(peer.silentNs, site.nowNs());
      Note wanted = new Note.DigestsWanted(peer.sentBelow, peer.askedBelow, true);
      site.output.toMember(peer.node, wanted.encode());
    }
  }

  public void received(int node, Note.DigestsPart part) {
    for (Peer peer : peers) {
      long below = Math.min(peer.askedBelow, part.from() + part.count());
      if (peer.node == node && part.from() <= peer.sentBelow && below > peer.sentBelow) {
        peer.sentBelow = below;
        peer.silentNs = below == peer.askedBelow ? Long.MAX_VALUE : site.nowNs();
      }
    }
  }
}
