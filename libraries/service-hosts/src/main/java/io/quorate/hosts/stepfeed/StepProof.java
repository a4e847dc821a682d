package io.quorate.hosts.stepfeed;

import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.step.Outgoing;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a host which replays old steps (requests and clock ticks) sends exactly the datagrams
 * that were recorded for each step.
 *
 * <p>The replay also fails if the link loses a reply. The next replay then sends that step with no
 * other in flight, because a server can resend only the output of its latest step.
 */
final class StepProof {

  private StepProof() {}

  /** Null unless the step has failed. */
  static Feed.@Nullable Failure check(StepVotes.Outcome outcome, ReplyDigest agreed) {
    Request step = outcome.request();
    if (!demandsReply(agreed)) {
      return null;
    }
    if (!outcome.isWhole()) {
      boolean hadDatagram = agreed.sum() != ReplyDigest.hash(Outgoing.NOTHING);
      return hadDatagram ? new Feed.Failure(Feed.Failure.Kind.LOST, step, null) : null;
    }
    if (gives(outcome, agreed)) {
      return null;
    }
    return new Feed.Failure(
        Feed.Failure.Kind.WRONG,
        step,
        outcome.hasDatagram() ? outcome.replies().getFirst().payload() : null);
  }

  private static boolean demandsReply(ReplyDigest digest) {
    return switch (digest.source()) {
      // A replay need not repeat a reply whose record is flagged as late, because release 0.6.0 set
      // that flag when the hosts sent different numbers of datagrams.
      case HOST -> !digest.isLate();
      // A host records a reply as uncertain in two cases. If the reply's end was lost, a replay
      // must still repeat its start. If the user lets the reply differ between hosts, a replay need
      // not repeat it.
      case UNSURE_HOST -> digest.isDraft();
      default -> digest.hasReply();
    };
  }

  /**
   * True if the datagrams that the server sent in a replay match the recorded digest. If the digest
   * may be incomplete, only as many datagrams as it covers are compared.
   */
  private static boolean gives(StepVotes.Outcome outcome, ReplyDigest digest) {
    int datagrams = digest.isBinding() ? outcome.replies().size() : digest.datagrams();
    return digest.hasReply()
        && outcome.sum(1) == digest.first()
        && outcome.sum(datagrams) == digest.sum();
  }
}
