package io.quorate.spi;

/**
 * What a protocol tells about itself, for timelines, {@code quorate explain} and a run's page.
 * These methods must not change anything. Only {@link #slot} is called without a timeline. An
 * exception that one throws is shown in place of its result, and does not fail the run.
 */
public interface Traceable {
  /** The result of {@link #slot} for a frame that is not about a slot. */
  long NO_SLOT = -1;

  /**
   * Describes a frame briefly, beginning with its type: {@code RequestVote term 3, 7 entries}. It
   * may be called on an instance that was never started.
   */
  String describe(byte[] frame);

  /**
   * The slot that a frame proposes, acknowledges or asks for. It may be called on an instance that
   * was never started.
   */
  default long slot(byte[] frame) {
    return NO_SLOT;
  }

  /** Describes a record that the member saves. */
  default String describeRecord(byte[] record) {
    return "a record of " + record.length + " bytes";
  }

  /** The member's role, such as {@code leader}, {@code candidate} or {@code follower}. */
  default String role() {
    return "";
  }

  /**
   * The state on which the member bases its decisions, in a few words: {@code term 3, voted for 2}.
   * It is read before each message and after each step, and recorded when it has changed.
   */
  default String state() {
    return "";
  }
}
