package io.quorate.ovs.record;

import io.quorate.paxos.Event;

/** A recorded input of a service instance, or a marker. Times are monotonic nanoseconds. */
public sealed interface Input {

  long timeNs();

  /**
   * The replica was started, for the first time or again: the first input of every log.
   *
   * @param incarnation of the replica that starts; 0 where there is none
   * @param seed of the random numbers that it is given
   * @param logSalt of the log's checksums
   * @param logStart offset of the first byte of the log
   * @param log what the disk gave back, after a torn end was cut off; empty where nothing is kept
   * @param registers of the programs, as an earlier process left them
   */
  @SuppressWarnings("ArrayRecordComponent") // They may be megabytes, and nobody compares them.
  record Started(
      long timeNs,
      int incarnation,
      long seed,
      long logSalt,
      long logStart,
      byte[] log,
      long[] registers)
      implements Input {}

  /**
   * A frame came for one of the programs.
   *
   * @param program that was run on it, as {@code SwitchPrograms.run} numbers them
   * @param frame as it came, before the program; the writer copies it, so the program may then
   *     change it in place
   */
  @SuppressWarnings("ArrayRecordComponent") // One for each frame that comes.
  record Arrived(long timeNs, int program, byte[] frame) implements Input {}

  /**
   * The replica was stepped with something that did not come as a frame.
   *
   * @param event any but {@code Received}: a message is recorded as the frame that it came in
   */
  record Stepped(long timeNs, Event event) implements Input {}

  /** From now on, clients' packets get a time that is so far ahead of that of the inputs. */
  record WallClock(long timeNs, long offsetNs) implements Input {}

  /** A sync of all records so far was started. */
  record SyncStarted(long timeNs) implements Input {}

  /** The pending sync completed. */
  record Synced(long timeNs) implements Input {}

  /** Ordered packets were handed to the service hosts as far as possible; until format 4. */
  record Pumped(long timeNs) implements Input {}

  /** Packets that were on their way to the service hosts may have been lost; until format 4. */
  record Doubted(long timeNs) implements Input {}

  /** The host side, which is not replayed, has sent a frame with a reply; for timelines only. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Relayed(long timeNs, byte[] frame) implements Input {}

  /** The replica was stopped: what waited for the disk is lost ({@code Journal.crash}). */
  record Stopped(long timeNs) implements Input {}

  /**
   * The {@code count}-th call of its kind, from 1, was refused during the preceding input. See
   * {@link InputLogReader#refusals}.
   */
  record Refused(long timeNs, Asked by, long count) implements Input {}

  enum Asked {
    /** {@code LogDisk.append}: there was no room. */
    DISK,
    /** {@code ProgramHost.handOver}: the packet could not be sent. */
    PORT
  }

  /** The digest of all effects after {@code inputs} inputs, not counting refusals. */
  record Digest(long timeNs, long inputs, long digest) implements Input {}

  /** Ends a cleanly closed log; {@code lost} counts the inputs that could not be recorded. */
  record Ended(long timeNs, long lost) implements Input {}
}
