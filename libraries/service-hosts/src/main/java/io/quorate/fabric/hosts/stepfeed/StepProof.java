package io.quorate.fabric.hosts.stepfeed;

import io.quorate.fabric.hosts.driver.HostOutput.Count;
import io.quorate.fabric.hosts.feed.Feed;
import io.quorate.fabric.hosts.feed.ProofRange;
import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.site.Site;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a host which gets old steps sends exactly the datagrams that were agreed for them, or
 * none. The {@link ProofRange} says which steps are old.
 */
final class StepProof {

  private final Site site;
  private final ProofRange range;

  /** In the present replay, the replies that were lost, less those that were compared. */
  private long lostMargin;

  StepProof(Site site, ProofRange range) {
    this.site = site;
    this.range = range;
  }

  /** Returns the present time if this step may be sent, and otherwise when to ask again. */
  long allowsNs(long number, boolean isWithheld) {
    range.extendFor(number, isWithheld);
    return range.knownNs(number, isWithheld);
  }

  /** Ends a replay. Returns false if most of its replies were lost, so that it proves nothing. */
  boolean endReplay() {
    boolean isEnough = lostMargin <= 0;
    lostMargin = 0;
    return isEnough;
  }

  /** Null unless the step has failed. */
  Feed.@Nullable Failure check(StepVotes.Outcome outcome, boolean isReplayed) {
    Request step = outcome.request();
    ReplyDigest agreed = range.agreed(step.number());
    // Hosts have sent different numbers of datagrams, and no edge has said which were right.
    boolean isOpen = agreed.source() == ReplyDigest.Source.HOST && agreed.isLate();
    if (isOpen || !range.binds(step, agreed)) {
      return null;
    }
    if (isReplayed) {
      lostMargin += outcome.isWhole() ? -1 : 1;
    }
    if (!outcome.isWhole()) {
      site.output.count(Count.UNCHECKED_REPLY);
      return null;
    }
    ReplyDigest own = outcome.digest();
    if (own.first() == agreed.first() && own.sum() == agreed.sum()) {
      return null;
    }
    return new Feed.Failure(
        step, outcome.hasDatagram() ? outcome.replies().getFirst().payload() : null);
  }
}
