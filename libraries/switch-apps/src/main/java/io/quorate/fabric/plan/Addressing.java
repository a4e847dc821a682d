package io.quorate.fabric.plan;

import io.quorate.fabric.packet.MacAddress;

/**
 * MAC addresses of the Paxos processes, locally administered: {@code 02:7a:GG:GG:NN:NN} is node N
 * of group G, and node 0 stands for the current leader.
 */
public final class Addressing {

  private static final long PREFIX = ofNode(0, 0);

  private Addressing() {}

  /** Address of a member's Paxos process. */
  public static long ofNode(int group, int node) {
    return MacAddress.ofPaxosNode(group, node);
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
