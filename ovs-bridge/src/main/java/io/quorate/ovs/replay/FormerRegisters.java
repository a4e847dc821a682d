package io.quorate.ovs.replay;

/** The places of the {@link FormerHostSide}'s registers, as its recordings hold them. */
final class FormerRegisters {

  /** Nonzero while packets may not have left the switch. */
  static final int HANDING_OVER = 3;

  /** A bit for each local service host that has diverged. */
  static final int GIVEN_UP = 4;

  /** The highest reply number received at this edge. */
  static final int ANSWERED = 5;

  /**
   * The start of two arrays indexed by edge switch and service host: replies sent, then requests
   * delivered.
   */
  static final int ANSWERS = 8;

  private FormerRegisters() {}
}
