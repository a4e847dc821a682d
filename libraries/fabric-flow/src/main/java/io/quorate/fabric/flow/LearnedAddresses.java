package io.quorate.fabric.flow;

import io.quorate.fabric.packet.MacAddress;
import java.util.LinkedHashMap;

/** The MAC learning table of {@code NORMAL}, with the size and ageing time of Open vSwitch. */
final class LearnedAddresses {
  static final int NONE = -1;
  private static final int ADDRESSES_MAX = 8192;
  private static final long AGE_MAX_NS = 300_000_000_000L;

  /** Least recently seen first. */
  private final LinkedHashMap<Long, Heard> heard = new LinkedHashMap<>();

  private record Heard(int port, long atNs) {}

  /** Learns where a sender is; groups do not send. */
  void learn(long mac, int vlan, int port, long nowNs) {
    if (MacAddress.isGroup(mac)) {
      return;
    }
    heard.putLast(key(mac, vlan), new Heard(port, nowNs));
    if (heard.size() > ADDRESSES_MAX) {
      heard.pollFirstEntry();
    }
  }

  /** The port behind which an address is, or {@link #NONE}. */
  int port(long mac, int vlan, long nowNs) {
    Heard found = heard.get(key(mac, vlan));
    return found == null || nowNs - found.atNs() >= AGE_MAX_NS ? NONE : found.port();
  }

  void clear() {
    heard.clear();
  }

  /**
   * True for the addresses of protocols between neighbours (spanning tree, pause frames and their
   * kin), which a switch does not forward.
   */
  static boolean isBetweenNeighbours(long mac) {
    if (mac >>> 4 == 0x0180_c200_000L || mac >>> 3 == 0x0100_0ccc_ccc0L >>> 3) {
      return true;
    }
    return mac == 0x00e0_2b00_0000L
        || mac == 0x00e0_2b00_0004L
        || mac == 0x00e0_2b00_0006L
        || mac == 0x0100_0c00_0000L
        || mac == 0x0100_0ccc_ccccL
        || mac == 0x0100_0ccc_cccdL
        || mac == 0x0100_0ccd_cdcdL;
  }

  private static long key(long mac, int vlan) {
    return (long) vlan << 48 | mac;
  }
}
