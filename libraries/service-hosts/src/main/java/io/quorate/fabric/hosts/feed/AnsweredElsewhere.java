package io.quorate.fabric.hosts.feed;

import io.quorate.fabric.hosts.log.PacketLog;
import io.quorate.fabric.hosts.site.DigestFetch;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.ReplyDigests;
import io.quorate.fabric.hosts.site.Site;

/**
 * Finds how far a host's replay must go: up to the last request that any other host has answered.
 * The local log may end before that request if this switch's links are slow or cut. So this class
 * asks the other members whether they have recorded replies to later requests.
 */
final class AnsweredElsewhere {
  /** How many requests one query for the other members' recorded replies covers. */
  private static final int SPAN = DigestFetch.EARLIER;

  private final Site site;
  private final PacketLog log;
  private final ReplyDigests digests;
  private final DigestFetch fetch;
  private long last;
  private boolean isKnown;

  AnsweredElsewhere(Site site, PacketLog log, ReplyDigests digests) {
    this.site = site;
    this.log = log;
    this.digests = digests;
    this.fetch = new DigestFetch(site);
    this.last = log.requests();
  }

  /** The number of the last request that the replay must include, as far as is known yet. */
  long last() {
    return last;
  }

  void received(int node, Note.DigestsPart part) {
    fetch.received(node, part);
  }

  /**
   * Asks the other members for the last request that their hosts have answered. Returns the present
   * time once that request is known, and otherwise the time at which to call again.
   */
  long knownNs() {
    while (!isKnown) {
      long end = last + SPAN;
      long againNs = fetch.knownNs(end, end, true, 0);
      if (againNs > site.nowNs()) {
        return againNs;
      }
      for (long number = last + 1; number <= end; number++) {
        last = digests.of(number).hasReply() ? number : last;
      }
      isKnown = last <= end - SPAN / 2;
      if (!isKnown && log.requests() >= last) {
        // Stop asking other members how far the replay must go, and use the local log's end. Under
        // steady traffic their hosts keep answering newer requests, so the asking would never end.
        last = log.requests();
        isKnown = true;
      }
    }
    return site.nowNs();
  }
}
