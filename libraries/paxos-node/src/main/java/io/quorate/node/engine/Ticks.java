package io.quorate.node.engine;

import io.quorate.paxos.Timing;

/** A node's intervals, in ticks. The configured election timeout sets the length of a tick. */
public final class Ticks {

  public static final int HEARTBEAT = 10;
  public static final int ELECTION = 50;

  /** How long a node waits for others before it reports them missing. */
  public static final int OVERDUE = 3 * ELECTION;

  public static final Timing TIMING = new Timing(HEARTBEAT, ELECTION, 2 * ELECTION, HEARTBEAT);

  private Ticks() {}
}
