package io.quorate.fabric.fault;

/** What a fault can do. {@link FaultTable} says which kinds do it. */
public enum FaultEffect {
  /** The switch's replica takes no part in Paxos meanwhile. */
  STOPS_REPLICA,
  /** The switch forwards no frame meanwhile. */
  STOPS_FORWARDING,
  /** The neighbours see their ports go down, so the flow tables find another way. */
  DROPS_CARRIER,
  /** No frame or reply passes the target meanwhile. */
  BLOCKS,
  /** The switch's process ends, and loses all that it had in memory. */
  LOSES_MEMORY,
  /** The disk lacks votes that the replica has synced, at least for a while. */
  HARMS_DISK,
  /** Those votes never come back, so the member votes no more until an operator acts. */
  LOSES_VOTES;

  public boolean isOf(Fault fault) {
    return FaultTable.row(fault).effects().contains(this);
  }
}
