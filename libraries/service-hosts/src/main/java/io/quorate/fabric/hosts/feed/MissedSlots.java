package io.quorate.fabric.hosts.feed;

/**
 * The Paxos slots that a member has fetched after it was cut off. Their requests are new to this
 * member, but other hosts may have answered them long ago. So the replies of this member's hosts
 * must be compared with the recorded replies.
 *
 * <p>A slot that is fetched during steady traffic is recent. The client's switch still compares the
 * hosts' replies to such a request.
 */
public final class MissedSlots {
  private final long silenceNs;
  private long deliveredNs = Long.MIN_VALUE;

  /**
   * Paxos slots that are fetched before this time count as missed while the member was cut off, so
   * other hosts may have answered their requests long ago.
   */
  private long catchUpEndNs = Long.MIN_VALUE;

  private long below;

  /**
   * Assumes that a member may have been cut off from the others once Paxos has delivered nothing to
   * that member for {@code silenceNs}.
   */
  public MissedSlots(long silenceNs) {
    this.silenceNs = silenceNs;
  }

  public void delivered(long nowNs) {
    if (deliveredNs <= nowNs - silenceNs) {
      catchUpEndNs = nowNs + silenceNs;
    }
    deliveredNs = nowNs;
  }

  /**
   * Records that this member has fetched the Paxos slots below {@code slot} from another member. If
   * the member was cut off just before, the slots count as missed, and their replies are checked.
   */
  public void fetchedBelow(long slot, long nowNs) {
    delivered(nowNs);
    if (nowNs < catchUpEndNs) {
      below = Math.max(below, slot);
      catchUpEndNs = nowNs + silenceNs;
    }
  }

  public boolean contains(long slot) {
    return slot < below;
  }
}
