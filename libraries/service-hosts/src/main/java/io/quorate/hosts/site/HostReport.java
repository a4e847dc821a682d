package io.quorate.hosts.site;

import java.nio.ByteBuffer;

/**
 * What a member says about one of its hosts. The positions are offsets in the log.
 *
 * @param settled the replies of the host's server are recorded for all entries below this one
 * @param done the host never votes on an entry below this one again; the longest if it has left
 * @param isFed true if the server still runs, and has not been found wrong
 * @param isSound true if the audit has found no reply of the server wrong
 * @param isSuspected true if the host is out of service, but still has a server that may be right
 */
public record HostReport(
    Note.Voter voter,
    long settled,
    long done,
    boolean isFed,
    boolean isSound,
    boolean isSuspected) {

  /** The bytes beside the voter. */
  static final int BYTES = 5 * Long.BYTES + 1;

  /** True if the host holds a copy of the data that no replay has rebuilt. */
  public boolean isGoodOriginal() {
    return isFed && isSound && voter.isOriginal();
  }

  /** True if the server has finished any replay, and has run the entries below this offset. */
  public boolean hasCaughtUp(long offset) {
    return isFed && isSound && settled >= Math.max(done, offset);
  }

  /** False while the host has yet to run or replay the entry at this offset. */
  public boolean hasRun(long offset) {
    return done == Long.MAX_VALUE || (isFed && settled > offset);
  }

  /** Three fields are left from release 0.8.0, to which their values promise nothing. */
  ByteBuffer put(ByteBuffer out) {
    out.putLong(done).putLong(settled).putLong(done).putLong(0).putLong(Long.MAX_VALUE);
    return out.put((byte) ((isFed ? 3 : 0) | (isSound ? 4 : 0) | (isSuspected ? 8 : 0)));
  }

  static HostReport get(Note.Voter voter, ByteBuffer in) {
    long[] at = {in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong()};
    int flags = in.get();
    return new HostReport(
        voter, at[1], at[2], (flags & 1) != 0, (flags & 4) != 0, (flags & 8) != 0);
  }
}
