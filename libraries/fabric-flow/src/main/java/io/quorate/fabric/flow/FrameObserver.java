package io.quorate.fabric.flow;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sees what a {@link Pipeline} does with each frame. It may keep frames, but must not change them
 * or call the pipeline.
 */
public interface FrameObserver {

  /** How the processing of a frame ended. All but the first two are drops. */
  enum Fate {
    FORWARDED,
    /** Taken by a program or sent to the controller. */
    CONSUMED,
    /** The last entry had no actions. */
    DROP_ENTRY,
    TABLE_MISS,
    /** The last entry had actions, but nothing left. */
    NO_OUTPUT,
    METERED,
    TTL_EXCEEDED,
    OVER_LIMIT
  }

  /**
   * The result for one frame.
   *
   * @param table that dropped the frame, or else the last one searched
   * @param outputs the number of frames that leave
   */
  record Outcome(Fate fate, int table, int inPort, int outputs, int firstOutPort) {}

  /**
   * A table was searched.
   *
   * @param entry null for a miss
   * @param matches tests the frame and its registers; valid during this call
   */
  void lookedUp(int table, @Nullable Flow entry, Predicate<Match> matches, byte[] frame);

  /** A frame reached a sample action; the observer draws. */
  void sample(Action.Sample action, byte[] frame);

  /** Processing ended; the frame is given as it came in. */
  void finished(byte[] frame, Outcome outcome);
}
