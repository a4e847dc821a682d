package io.quorate.fabric.hosts.stepfeed;

import io.quorate.fabric.hosts.driver.HostOutput.Count;
import io.quorate.fabric.hosts.feed.Feed;
import io.quorate.fabric.hosts.feed.ProofRange;
import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.step.Outgoing;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a host which gets old steps sends exactly the datagrams that were agreed for them, or
 * none. The {@link ProofRange} says which steps are old.
 *
 * <p>A lost reply fails a replay too. The next replay sends that step alone, so the server can
 * repeat its last report until that report arrives.
 */
final class StepProof {

  private final Site site;
  private final ProofRange range;

  StepProof(Site site, ProofRange range) {
    this.site = site;
    this.range = range;
  }

  /** Returns the present time if this step may be sent, and otherwise when to ask again. */
  long allowsNs(long number, boolean isWithheld) {
    range.extendFor(number, isWithheld);
    return range.knownNs(number, isWithheld);
  }

  /** Null unless the step has failed. */
  Feed.@Nullable Failure check(StepVotes.Outcome outcome, boolean isReplayed) {
    Request step = outcome.request();
    ReplyDigest agreed = range.agreed(step.number());
    if (!demandsReply(agreed) || !range.checks(step)) {
      return null;
    }
    boolean hadDatagram = agreed.sum() != ReplyDigest.hash(Outgoing.NOTHING);
    if (!outcome.isWhole() && isReplayed && hadDatagram) {
      return new Feed.Failure(Feed.Failure.Kind.LOST, step, null);
    }
    if (!outcome.isWhole()) {
      site.output.count(Count.UNCHECKED_REPLY);
      return null;
    }
    if (gives(outcome, agreed) || gives(outcome, range.tied(step.number()))) {
      return null;
    }
    return new Feed.Failure(
        Feed.Failure.Kind.WRONG,
        step,
        outcome.hasDatagram() ? outcome.replies().getFirst().payload() : null);
  }

  private static boolean demandsReply(ReplyDigest digest) {
    return switch (digest.source()) {
      // Release 0.6.0 has marked a step as late if its hosts sent different numbers of datagrams.
      case HOST -> !digest.isLate();
      // A provisional digest is checked. A final one of this source is of a reply that may differ.
      case UNSURE_HOST -> digest.isDraft();
      default -> digest.hasReply();
    };
  }

  /** True if a step's datagrams match the digest. A digest that is not binding covers a prefix. */
  private static boolean gives(StepVotes.Outcome outcome, ReplyDigest digest) {
    int datagrams = digest.isBinding() ? outcome.replies().size() : digest.datagrams();
    return digest.hasReply()
        && outcome.sum(1) == digest.first()
        && outcome.sum(datagrams) == digest.sum();
  }
}
