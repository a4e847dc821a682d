package io.quorate.control.core;

import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import java.time.Duration;

/**
 * Internal: an app's work that its module's {@code follow} cannot do, because it must wait for time
 * to pass or for switches to confirm, or may need several commits. Every controller does it.
 */
public interface Upkeep {

  /** What one review may use besides the records. */
  interface Means {
    /** True once every review has asked for this condition for so long. Then another one comes. */
    boolean hasLasted(String condition, Duration time);

    /**
     * What a switch's {@link Ownership#waited} reaches when it has applied this review's writes.
     */
    long ticket();

    /** Logs a line if this review's writes are committed. */
    void report(String line);
  }

  /** True if a record that has changed calls for a review. */
  boolean concerns(String key, RecordSet records);

  /** A transaction. If it leaves work for another, it must write a key that concerns it. */
  void review(Edit edit, Means means);
}
