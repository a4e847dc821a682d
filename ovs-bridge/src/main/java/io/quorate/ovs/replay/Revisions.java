package io.quorate.ovs.replay;

import io.quorate.fabric.switchprogram.ProgramRevision;

/** The revisions of the switch programs that have made recordings. */
final class Revisions {

  /** All votes and replies are sent, and every effect waits for the log. */
  static final ProgramRevision FULL = new ProgramRevision(false, true, true, FormerHostSide::new);

  /** With lean votes, early deliveries and {@link LocalReplies}. */
  static final ProgramRevision LEAN = new ProgramRevision(true, true, true, FormerHostSide::new);

  /** Hosts are fed from a log, and vote. A late JOIN still ends the trust in the leader. */
  static final ProgramRevision LOGGED = new ProgramRevision(true, true, true, null);

  /** Up to release 0.8.0, a JOIN raises no promise. */
  static final ProgramRevision UNFENCED = new ProgramRevision(true, false, true, null);

  private Revisions() {}

  /** The revision that wrote recordings of this format, which the reader has accepted. */
  static ProgramRevision of(long format) {
    return switch (Math.toIntExact(format)) {
      case 2, 3 -> FULL;
      case 4 -> LEAN;
      case 5 -> LOGGED;
      case 6, 7, 8 -> UNFENCED;
      default -> ProgramRevision.PRESENT;
    };
  }
}
