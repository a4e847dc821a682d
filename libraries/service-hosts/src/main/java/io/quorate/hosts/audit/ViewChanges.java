package io.quorate.hosts.audit;

import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.Site;
import io.quorate.paxos.Configuration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Proposes a new view until the log names the hosts of the group that is in force. */
public final class ViewChanges {

  private static final int PROPOSALS_PER_PATIENCE = 10;

  private final Site site;
  private final OrderedPackets packets;

  private boolean isLearner;
  private long members;

  /** The offset of the view that was reported last. */
  private long reported;

  /** When the latest proposal was made, where the log ended then, and the pause after it. */
  private long proposedNs = Long.MIN_VALUE;

  private long proposedAt = -1;
  private long pauseNs;

  public ViewChanges(Site site, OrderedPackets packets) {
    this.site = site;
    this.packets = packets;
    this.reported = packets.views.latest().since();
    configure(site.fabric.group().initial());
  }

  public void configure(Configuration inForce) {
    isLearner = inForce.isLearner(site.node);
    members = site.votersOf(inForce);
  }

  /** Returns when to call again. */
  public long pump() {
    View view = packets.views.latest();
    if (view.since() != reported) {
      reported = view.since();
      report(view);
    }
    if ((view.isAll() && view.members() == members)
        || !isLearner
        || !site.isByMajority()
        || site.isUnchecked) {
      return Long.MAX_VALUE;
    }
    // A member that the group has left behind must not fill the others' log with its proposals.
    if (packets.log.end() != proposedAt) {
      pauseNs = site.patienceNs / PROPOSALS_PER_PATIENCE;
    }
    if (site.nowNs() >= proposedNs + pauseNs) {
      proposedNs = site.nowNs();
      proposedAt = packets.log.end();
      pauseNs *= 2;
      var _ = site.output.propose(view.proposal(members));
    }
    return proposedNs + pauseNs;
  }

  /** All members use the same words, so that a run can show the change once. */
  private void report(View view) {
    LogEntry entry = packets.log.peek(view.since());
    if (entry != null && view.isAll()) {
      String names =
          IntStream.range(0, site.hosts.size())
              .filter(host -> site.isIn(view, host))
              .mapToObj(host -> site.hosts.get(host).name())
              .collect(Collectors.joining(", "));
      String text = "view after request %s: the voters are %s".formatted(entry.number(), names);
      site.note(HostEvent.Kind.VIEW, "", text);
    }
  }
}
