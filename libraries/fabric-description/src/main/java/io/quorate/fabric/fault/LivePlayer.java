package io.quorate.fabric.fault;

/** The part of a live run that injects a kind of fault. {@link FaultTable} assigns the kinds. */
public enum LivePlayer {
  SWITCHES,
  LINKS,
  SERVERS,
  OPERATOR,
  /** Only the simulator plays the fault, and a live run refuses it. */
  NOBODY;

  public static LivePlayer of(Fault fault) {
    return FaultTable.row(fault).player();
  }
}
