package io.quorate.fabric.hosts.log;

import java.nio.ByteBuffer;

/**
 * Says which hosts vote on the log's entries: all hosts, or one host alone. docs/internals/
 * wire-format.md has the layouts.
 *
 * @param since the offset of the entry that has begun this view
 * @param from the first entry that the view covers. After a seal that is before {@code since}, so
 *     that the requests which were open get their replies
 * @param host the index of the only host that votes, {@link #ALL} or {@link #SEAL}
 * @param members if all hosts vote, a bit for each member whose hosts are meant; 0 for the learners
 *     of the fabric file
 */
public record View(long since, long from, int host, long members) {
  public static final int ALL = -1;

  /** No host votes, and no host ever votes in an earlier view again. */
  public static final int SEAL = -2;

  public static final View FIRST = new View(0, 0, ALL);

  static final int BYTES = 3 * Long.BYTES + Short.BYTES;

  /** Begins a proposed view, and no other value. */
  private static final byte MARK = 0x38;

  public View(long since, long from, int host) {
    this(since, from, host, 0);
  }

  /** True if the same hosts vote as at first. The entries of such a view need not name it. */
  public boolean isLikeFirst() {
    return isAll() && members == 0;
  }

  public boolean isAll() {
    return host == ALL;
  }

  public boolean isSeal() {
    return host == SEAL;
  }

  public boolean isAlone() {
    return host >= 0;
  }

  /** The Paxos value that replaces this view. Only a host that votes alone needs {@code first}. */
  public byte[] proposal(int next, long first) {
    return proposal(next, first, 0);
  }

  public byte[] proposal(int next, long first, long ofMembers) {
    View proposed = new View(isLikeFirst() ? 0 : since, first, next, ofMembers);
    return proposed.put(ByteBuffer.allocate(1 + BYTES).put(MARK)).array();
  }

  public static boolean isProposal(byte[] value) {
    return value.length == 1 + BYTES && value[0] == MARK;
  }

  /**
   * The view after a proposal was ordered at this offset. A proposal that comes late or twice
   * changes nothing. A host may vote alone only after a seal.
   */
  public View after(byte[] proposal, long offset) {
    View next = get(ByteBuffer.wrap(proposal).position(1));
    boolean isSame = next.host == host && (!isAll() || next.members == members);
    if (next.since != (isLikeFirst() ? 0 : since) || isSame || next.host < SEAL) {
      return this;
    }
    if (next.isAlone()) {
      return isSeal() ? new View(offset, Math.clamp(next.from, 0, since), next.host) : this;
    }
    return new View(offset, isSeal() ? since : offset, next.host, next.members);
  }

  ByteBuffer put(ByteBuffer out) {
    return out.putLong(since).putLong(from).putShort((short) host).putLong(members);
  }

  static View get(ByteBuffer in) {
    return new View(in.getLong(), in.getLong(), in.getShort(), in.getLong());
  }
}
