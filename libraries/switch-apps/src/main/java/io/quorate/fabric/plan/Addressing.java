package io.quorate.fabric.plan;

import io.quorate.fabric.packet.MacAddress;

/**
 * MAC addresses of the Paxos processes, locally administered: {@code 02:7a:GG:GG:NN:NN} is node N
 * of group G. Two numbers stand for the current leader: 0, and 0xff00 for the way through the
 * nearest member.
 */
public final class Addressing {

  private static final long PREFIX = ofNode(0, 0);

  private static final int NEAREST = 0xff00;

  private Addressing() {}

  /** Address of a member's Paxos process. */
  public static long ofNode(int group, int node) {
    return MacAddress.ofPaxosNode(group, node);
  }

  /** The node of a Paxos address, 0 for the leader; -1 for any other address. */
  public static int nodeOf(long mac) {
    int node = (int) (mac & 0xffff);
    return mac >>> 32 != PREFIX >>> 32 ? -1 : node == NEAREST ? 0 : node;
  }

  /** The address to which clients and ingress switches send, whichever member leads. */
  public static long ofLeader(int group) {
    return ofNode(group, 0);
  }

  /**
   * As {@link #ofLeader}, but {@link SteeringEdges} leave it to the nearest member to find the
   * leader.
   */
  public static long ofNearestMember(int group) {
    return ofNode(group, NEAREST);
  }
}
