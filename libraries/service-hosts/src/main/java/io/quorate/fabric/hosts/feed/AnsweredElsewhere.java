package io.quorate.fabric.hosts.feed;

import io.quorate.fabric.hosts.log.PacketLog;
import io.quorate.fabric.hosts.site.DigestFetch;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.ReplyDigests;
import io.quorate.fabric.hosts.site.Site;

/**
 * Finds the last request that other hosts have answered when a replay begins. The log of the
 * replaying host's member may end before that request, because the member's links may be slow or
 * cut. So this class asks the other members for their reply digests beyond the end of that log.
 */
final class AnsweredElsewhere {
  /** One question to the other members covers this many requests. */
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

  /** Returns the present time once {@link #last} is final, and otherwise when to ask again. */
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
        // Under steady traffic, further questions would never reach the newest request.
        last = log.requests();
        isKnown = true;
      }
    }
    return site.nowNs();
  }
}
