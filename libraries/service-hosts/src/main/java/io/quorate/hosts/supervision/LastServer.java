package io.quorate.hosts.supervision;

import io.quorate.hosts.site.HostReport;
import io.quorate.hosts.site.Note;
import java.util.stream.IntStream;

/**
 * Keeps the switches from ending all servers on a suspicion that they share. A suspected server may
 * still have the only copy of the data, since a replay may fail. So it is ended only if another
 * host has all its data, or if a host with a higher index keeps a suspected server too. The one
 * with the highest index therefore runs until another host is back.
 *
 * <p>An answer is good for one reply timeout from its question. A host relies on another's
 * suspected server only once that time has passed since it left service, so no two hosts rely on
 * each other.
 */
public final class LastServer extends HostPart {

  /** The number of the present question, which answers repeat, and when it was first asked. */
  private long question;

  private long askedNs = Long.MIN_VALUE;
  private long repeatNs;

  LastServer(HostLife life) {
    super(life);
    this.question = site.nowNs() & 0xffff_ffff_ffffL; // Not that of an earlier process.
  }

  /** True if the host's server must not be ended now. */
  boolean mustStay() {
    return life.isSuspected() && others().anyMatch(this::votes);
  }

  /** Without a state to begin from, no new server could take this one's place. */
  private boolean mayGo() {
    return life.isSuspected() && states.origin() != null;
  }

  private boolean isFresh() {
    return askedNs >= life.phaseNs() && site.nowNs() < askedNs + site.patienceNs;
  }

  private IntStream others() {
    return IntStream.range(0, site.hosts.size()).filter(each -> each != feed.seat.host);
  }

  private boolean votes(int other) {
    return site.isIn(feed.packets.views.latest(), other);
  }

  /** Asks the other hosts' members, and returns when to call again. */
  long pump() {
    if (!mayGo()) {
      return Long.MAX_VALUE;
    }
    if (!isFresh()) {
      question++;
      askedNs = site.nowNs();
      repeatNs = askedNs;
    }
    if (site.nowNs() >= repeatNs) {
      repeatNs = site.nowNs() + site.patienceNs / 2;
      others()
          .forEach(each -> site.toMemberOf(each, new Note.DigestsWanted(question, question, each)));
    }
    return repeatNs;
  }

  /** Takes any member's report on one of its hosts. */
  public void received(Note.Digests answer) {
    HostReport report = answer.report();
    boolean isAnswer = answer.from() == question && answer.below() == question && isFresh();
    boolean stays =
        report.isSuspected()
            && report.voter().host() > feed.seat.host
            && askedNs >= life.phaseNs() + site.patienceNs;
    boolean hasAllData = report.hasCaughtUp(Math.min(feed.readAt(), feed.log.end()));
    if (isAnswer && (hasAllData || stays) && mayGo()) {
      life.giveUpServer();
    }
  }
}
