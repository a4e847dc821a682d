package io.quorate.ovs.replay;

import io.quorate.fabric.switchprogram.ProgramRevision;

/** The revisions of the switch programs that have made recordings. */
final class Revisions {

  /** All votes and replies are sent, and every effect waits for the log. */
  static final ProgramRevision FULL = new ProgramRevision(false, FormerHostSide::new);

  /** With lean votes, early deliveries and {@link LocalReplies}. */
  static final ProgramRevision LEAN = new ProgramRevision(true, FormerHostSide::new);

  private Revisions() {}

  /** The revision that wrote recordings of this format, which the reader has accepted. */
  static ProgramRevision of(long format) {
    return format <= 3 ? FULL : format == 4 ? LEAN : ProgramRevision.PRESENT;
  }
}
