package io.quorate.fabric.hosts;

import io.quorate.fabric.hosts.HostOutput.Count;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a host which gets old steps sends exactly the datagrams that were agreed for them, or
 * none. Steps are old if others served them before the host began, or if it is far behind.
 */
final class StepProof {

  private final Site site;
  private final ReplyDigests digests;
  private final PacketLog log;
  private DigestFetch fetch;

  /** The number of the last step to check. */
  private long last;

  /** Since when the feed has not reached the end of the log, or extended the proof. */
  private long behindNs = Long.MAX_VALUE;

  private boolean isWaived;

  StepProof(Site site, ReplyDigests digests, PacketLog log) {
    this.site = site;
    this.digests = digests;
    this.log = log;
    this.fetch = new DigestFetch(site);
  }

  void waive(boolean on) {
    isWaived = on;
  }

  void forget() {
    last = 0;
    behindNs = Long.MAX_VALUE;
    fetch = new DigestFetch(site);
  }

  /** The host may have been away for any time. */
  void fallBehind() {
    behindNs = Long.MIN_VALUE;
  }

  /** The feed has sent the whole log, which {@code isWhole} unless the member lacks entries. */
  void reachedEnd(boolean isWhole) {
    behindNs = isWhole ? Long.MAX_VALUE : Math.min(behindNs, site.nowNs());
  }

  void received(int node, Note.DigestsPart part) {
    fetch.received(node, part);
  }

  /** Returns the present time if this step may be sent, and otherwise when to ask again. */
  long allowsNs(long number, boolean isWithheld) {
    long nowNs = site.nowNs();
    behindNs = Math.min(behindNs, nowNs);
    boolean isFarBehind =
        behindNs <= nowNs - site.patienceNs || log.requests() - number > HostFeed.BEHIND_MAX;
    if ((isWithheld || isFarBehind) && number > last) {
      last = log.requests();
      behindNs = isWithheld ? behindNs : nowNs;
    }
    return number <= last ? fetch.knownNs(number, last, isWithheld && !isWaived) : nowNs;
  }

  /** Null unless the step has failed. */
  Proof.@Nullable Failure check(StepVotes.Outcome outcome) {
    Request step = outcome.request();
    ReplyDigest agreed = step.number() <= last ? digests.of(step.number()) : ReplyDigest.NONE;
    // Hosts have sent different numbers of datagrams, and no edge has said which were right.
    boolean isOpen = agreed.source() == ReplyDigest.Source.HOST && agreed.isLate();
    if (!agreed.isBinding() || isOpen || isWaived || site.mayDiffer(step)) {
      return null;
    }
    if (!outcome.isWhole()) {
      site.output.count(Count.UNCHECKED_REPLY);
      return null;
    }
    ReplyDigest own = outcome.digest();
    if (own.first() == agreed.first() && own.sum() == agreed.sum()) {
      return null;
    }
    return new Proof.Failure(
        step, outcome.hasDatagram() ? outcome.replies().getFirst().payload() : null);
  }
}
