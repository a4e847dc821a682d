package io.quorate.fabric.switchprogram;

import java.util.LinkedHashSet;

/**
 * Detects network duplicates among one host's recent packets.
 *
 * <p>This works only for packets that allow fragmentation, whose IPv4 identification is unique for
 * their lifetime (RFC 6864, section 4). Duplicates of other packets count as new packets.
 */
public final class RecentPackets {

  /**
   * Packets remembered per host. A larger window catches duplicates that were delayed longer. But
   * if a sender picks identifications at random, its retry is mistaken for a duplicate with a
   * probability of up to this size over 65,536.
   */
  static final int PACKETS_MAX = 1 << 10;

  private final LinkedHashSet<Long> keys = new LinkedHashSet<>();

  /** A ring of the keys' identifications, which is quicker to search. */
  private final char[] identifications = new char[PACKETS_MAX];

  private int nextPlace;

  /** Records a packet; returns false if it is a duplicate. */
  boolean add(int identification, int udpPorts, int udpChecksum) {
    long key = (long) identification << 48 | (long) udpChecksum << 32 | (udpPorts & 0xFFFFFFFFL);
    if (!keys.add(key)) {
      return false;
    }
    identifications[nextPlace] = (char) identification;
    nextPlace = (nextPlace + 1) % PACKETS_MAX;
    if (keys.size() > PACKETS_MAX) {
      keys.removeFirst();
    }
    return true;
  }

  /** The identification after the latest packet's. */
  public int next() {
    return identification(keys.getLast()) + 1;
  }

  /** How many identifications from {@link #next} on no remembered packet has. */
  public int unseen() {
    int next = next();
    int unseen = 0xffff;
    for (int place = 0; place < keys.size(); place++) {
      unseen = Math.min(unseen, (identifications[place] - next) & 0xffff);
    }
    return unseen;
  }

  private static int identification(long key) {
    return (int) (key >>> 48);
  }
}
