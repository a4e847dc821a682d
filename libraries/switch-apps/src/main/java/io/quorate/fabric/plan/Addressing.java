package io.quorate.fabric.plan;

/**
 * MAC addresses of the Paxos processes, locally administered: {@code 02:7a:GG:GG:NN:NN} is node N
 * of group G, and node 0 stands for the current leader.
 */
public final class Addressing {

  private static final long PREFIX = 0x027AL << 32;

  private Addressing() {}

  /** Address of a member's Paxos process. */
  public static long ofNode(int group, int node) {
    return PREFIX | (long) group << 16 | node;
  }

  /** The node of a Paxos address, 0 for the leader; -1 for any other address. */
  public static int nodeOf(long mac) {
    return mac >>> 32 == PREFIX >>> 32 ? (int) (mac & 0xffff) : -1;
  }

  /** The address to which clients and ingress switches send, whichever member leads. */
  public static long ofLeader(int group) {
    return ofNode(group, 0);
  }
}
