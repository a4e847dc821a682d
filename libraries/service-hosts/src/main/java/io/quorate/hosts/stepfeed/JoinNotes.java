package io.quorate.hosts.stepfeed;

import io.quorate.fabric.Host;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.Revision;

/** Tells the clients' switches when they may join several datagrams into one log entry. */
final class JoinNotes {

  private final Site site;
  private long renewalNs = Long.MIN_VALUE;

  JoinNotes(Site site) {
    this.site = site;
  }

  /**
   * Call when a host that counts has finished a step. Joining pays only if steps queue up. The
   * first revision cannot read joined datagrams, and the log finds retries only among single ones.
   * A fatal entry may cost its neighbours their requests, which a fabric without skips must not
   * risk.
   */
  void answered(Request request, int revision, boolean hasMoreSteps) {
    if (site.nowNs() >= renewalNs
        && (hasMoreSteps || request.isJoined())
        && request.isOfUdp()
        && revision > Revision.FIRST
        && site.setup.requestId() == null
        && site.setup.upkeep().skips()) {
      renewalNs = site.nowNs() + site.patienceNs;
      site.toAllEdges(new Note.MayJoin());
    }
  }

  /**
   * Call when a host gets a substitute for this entry. Joined datagrams go back to their edge,
   * unless a server of the host has {@code finished} that step before.
   */
  void skipped(LogEntry entry, long finished) {
    Request request = Request.of(0, entry);
    JoinedDatagrams joined = request.joinedDatagrams();
    Host client = site.client(Request.address(request.socket()));
    if (joined != null && client != null && entry.number() > finished) {
      site.output.toEdge(client, request.socket(), 0, new Note.Split(joined).encode());
    }
  }
}
