package io.quorate.hosts.supervision;

import io.quorate.hosts.audit.Audit;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.feed.Feed.Failure;
import io.quorate.hosts.feed.Phase;
import io.quorate.hosts.site.Note;

/**
 * Takes a host out of service after a wrong or missing reply, and decides whether its server may be
 * restarted. Saved states that may hold the same error are not used again.
 */
public final class WrongReplies extends HostPart {

  /** How many failed replays are retried without backoff, if packet loss is the cause. */
  private static final int QUICK_REPEATS = 20;

  private final HostSaves saves;
  private final Replacement replacement;

  /** The offset of the request in the audit's latest verdict. */
  private long judged = -1;

  WrongReplies(HostLife life, HostSaves saves, Replacement replacement) {
    super(life);
    this.saves = saves;
    this.replacement = replacement;
  }

  /** Handles a report from a client's switch that this host's reply was outvoted. */
  public void outvoted(Note.Outvoted verdict, String request) {
    if (!isFed() || !feed.voter().equals(verdict.voter())) {
      life.tries.show(verdict.request(), verdict.replies());
      return;
    }
    life.tries.add(verdict.request(), verdict.replies());
    String replies = verdict.replies().text(verdict.isMajority() ? "a majority" : "other hosts");
    contradicted(Kind.CONTRADICTED, request + " with " + replies, verdict.mayRestart());
  }

  /**
   * Handles the audit's verdict. If the reply may have answered another request, no try is used up,
   * unless the server before this one has differed at the same request.
   */
  void audited(Audit.Verdict verdict) {
    if (verdict.isSure() || verdict.request().offset() == judged) {
      life.tries.add(verdict.request().offset(), null);
    }
    judged = verdict.request().offset();
    contradicted(
        verdict.isSure() ? Kind.CONTRADICTED : Kind.IN_DOUBT,
        verdict.request().describe() + " otherwise than a majority",
        verdict.hasOriginal() || !feed.voter().isOriginal());
  }

  private void contradicted(Kind kind, String answer, boolean mayRestart) {
    saves.distrust();
    life.spoilOrKeep(kind, "answered " + answer + feed.likelyCause(), mayRestart);
    if (life.phase() == Phase.WRONG) {
      calls.backoff.extend();
      states.discard();
    }
  }

  /** Handles a replay in which one of the host's replies was wrong, missing or lost. */
  void failed(Failure failure) {
    feed.demands.failAt(failure.request().number());
    if (failure.kind() == Failure.Kind.LOST) { // The server is not blamed for its link's loss.
      life.spoilOrKeep(Kind.MISSED, failure.describe(), !feed.voter().isOriginal());
      if (feed.demands.failures() > QUICK_REPEATS) {
        calls.backoff.extend();
      }
    } else if (feed.demands.isOpen(failure.request())) {
      life.spoil(Kind.IN_DOUBT, failure.describe() + ", and waits for the other hosts' replies");
      calls.backoff.extend();
    } else {
      blame(failure, failure.kind() == Failure.Kind.MISSING);
    }
  }

  private void blame(Failure failure, boolean isInDoubt) {
    life.tries.add(feed.voter(), failure);
    saves.distrust();
    String guess =
        isInDoubt
            ? ", as if that reply were late, or its server not deterministic"
            : ", as if its server were not deterministic";
    String why = failure.describe() + (site.isStepped ? feed.likelyCause() : guess);
    life.spoilOrKeep(isInDoubt ? Kind.IN_DOUBT : Kind.UNPROVEN, why, !feed.voter().isOriginal());
    if (life.phase() == Phase.WRONG) {
      calls.backoff.extend();
    }
    // After a second failure, all of this member's earlier states may have the same flaw.
    if ((isInDoubt || feed.demands.failures() > 1) && replacement.loaded.offset() > 0) {
      states.setAsideUpTo(failure.request().offset());
    } else {
      states.setAside(replacement.loaded);
    }
  }
}
