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

  /** Slots that are fetched before this time belong to the catch-up after a silence. */
  private long catchUpEndNs = Long.MIN_VALUE;

  private long below;

  /** A member that has delivered nothing for {@code silenceNs} may have been cut off. */
  public MissedSlots(long silenceNs) {
    this.silenceNs = silenceNs;
  }

  public void delivered(long nowNs) {
    if (deliveredNs <= nowNs - silenceNs) {
      catchUpEndNs = nowNs + silenceNs;
    }
    deliveredNs = nowNs;
  }

  /** The member has fetched slots below this one from another member. */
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
