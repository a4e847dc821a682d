package io.quorate.hosts.log;

import java.nio.ByteBuffer;

/**
 * Says which hosts vote on the log's entries: all hosts of some members. Release 0.8.0 has also
 * stored seals, and views of one host. No host votes in those. docs/internals/wire-format.md has
 * the layouts.
 *
 * @param since the offset of the entry that has begun this view
 * @param from the first entry that the view covers. After a seal that is before {@code since}
 * @param host {@link #ALL}, {@link #SEAL}, or the index of the only host that has voted
 * @param members a bit for each member whose hosts vote; 0 for the learners of the fabric file
 */
public record View(long since, long from, int host, long members) {
  public static final int ALL = -1;

  public static final int SEAL = -2;

  public static final View FIRST = new View(0, 0, ALL, 0);

  static final int BYTES = 3 * Long.BYTES + Short.BYTES;

  /** Begins a proposed view, and no other value. */
  private static final byte MARK = 0x38;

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

  /** The Paxos value that replaces this view by one of these members' hosts. */
  public byte[] proposal(long ofMembers) {
    View proposed = new View(isLikeFirst() ? 0 : since, 0, ALL, ofMembers);
    return proposed.put(ByteBuffer.allocate(1 + BYTES).put(MARK)).array();
  }

  public static boolean isProposal(byte[] value) {
    return value.length == 1 + BYTES && value[0] == MARK;
  }

  /**
   * The view after a proposal was ordered at this offset. A proposal that comes late or twice
   * changes nothing. A journal may repeat the proposals of release 0.8.0, which must give the same
   * entries again.
   */
  public View after(byte[] proposal, long offset) {
    View next = get(ByteBuffer.wrap(proposal).position(1));
    boolean isSame = next.host == host && (!isAll() || next.members == members);
    if (next.since != (isLikeFirst() ? 0 : since) || isSame || next.host < SEAL) {
      return this;
    }
    if (next.host >= 0) {
      return isSeal() ? new View(offset, Math.clamp(next.from, 0, since), next.host, 0) : this;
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
