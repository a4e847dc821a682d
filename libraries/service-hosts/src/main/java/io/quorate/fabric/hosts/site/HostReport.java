package io.quorate.fabric.hosts.site;

import java.nio.ByteBuffer;

/**
 * What a member says about one of its hosts. All positions are offsets in the log.
 *
 * @param read the host's server has read all entries below this one
 * @param done the host never votes on an entry below this one again
 * @param audited some server of the host has passed its audit below this entry
 * @param lostUpTo the member may have lost digests of the requests up to this number
 * @param isFed true if the server still runs, and has not been found wrong
 * @param isWorking true if the server has passed its proof, and is not silent
 * @param isSound true if the audit has found no reply of the server wrong
 */
public record HostReport(
    Note.Voter voter,
    long logEnd,
    long read,
    long done,
    long audited,
    long lostUpTo,
    boolean isFed,
    boolean isWorking,
    boolean isSound) {
  /** The bytes beside the voter. */
  static final int BYTES = 5 * Long.BYTES + 1;

  /** For a host whose member is of release 0.7.0 or older, and promises nothing. */
  public static HostReport unknown(int host) {
    return new HostReport(new Note.Voter(host, 1), 0, 0, 0, 0, 0, false, false, false);
  }

  /** True if the host holds a copy of the data that no replay has rebuilt. */
  public boolean isGoodOriginal() {
    return isFed && isSound && voter.isOriginal();
  }

  ByteBuffer put(ByteBuffer out) {
    out.putLong(logEnd).putLong(read).putLong(done).putLong(audited).putLong(lostUpTo);
    return out.put((byte) ((isFed ? 1 : 0) | (isWorking ? 2 : 0) | (isSound ? 4 : 0)));
  }

  static HostReport get(Note.Voter voter, ByteBuffer in) {
    long[] at = {in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong()};
    int flags = in.get();
    return new HostReport(
        voter,
        at[0],
        at[1],
        at[2],
        at[3],
        at[4],
        (flags & 1) != 0,
        (flags & 2) != 0,
        (flags & 4) != 0);
  }
}
