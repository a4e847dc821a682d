package io.quorate.fabric.switchprogram;

/**
 * Which frames a switch's programs send. A recording replays only with the revision that made it.
 */
public enum ProgramRevision {

  /** As in commit e45452b7: all votes and replies are sent, and every effect waits for the log. */
  FULL,

  /** With lean votes, {@link LocalReplies} and {@link Journal#deliverEarly}. */
  LEAN,

  /** Hosts are fed from a log, and vote; long packets travel in pieces. The present one. */
  LOGGED
}
