package io.quorate.hosts.site;

import io.quorate.fabric.PaxosGroup;

/** Asks another member for something long, a burst at a time, and the next one if it is silent. */
public final class Peers {

  /** The parts that a member sends for one request; links' queues hold as many. */
  public static final int BURST = 32;

  private static final int TRIES = 5;

  private final Site site;
  private final int members;
  private final long retryNs;
  private int peer;
  private int triesLeft;
  private long turnedNs;
  private long lingerNs;
  private long dueNs = Long.MIN_VALUE;

  public Peers(Site site) {
    PaxosGroup group = site.fabric.group();
    this.site = site;
    this.members = group.members().size();
    this.retryNs = group.retransmitTicks() * group.tickNs();
    this.peer = site.node;
  }

  /** Turns to the next member if the last has had its time; returns when to call again. */
  public long insist(Note request) {
    if (members == 1) {
      return Long.MAX_VALUE;
    }
    if (site.nowNs() >= dueNs) {
      if (triesLeft > 0) {
        triesLeft--;
      } else if (peer == site.node || site.nowNs() - turnedNs >= lingerNs) {
        turnedNs = site.nowNs();
        do {
          peer = peer % members + 1;
        } while (peer == site.node);
      }
      ask(peer, request);
    }
    return dueNs;
  }

  /** Gives this member a few more tries, because another would have to begin anew. */
  public void stayWith(int node) {
    peer = node;
    triesLeft = TRIES;
  }

  /** From now on each member is asked for at least so long. */
  public void linger(long timeNs) {
    lingerNs = timeNs;
  }

  /** The next request goes to another member. */
  public void moveOn() {
    triesLeft = 0;
  }

  /** Asks a member that has just been of use for more. */
  public void ask(int node, Note request) {
    peer = node;
    dueNs = site.nowNs() + retryNs;
    site.output.toMember(node, request.encode());
  }
}
