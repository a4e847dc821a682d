package io.quorate.ovs.replay;

import org.jspecify.annotations.Nullable;

/**
 * The result of replaying one recording.
 *
 * @param nextSlot −1 without a replica
 * @param difference the first divergence; null if there is none
 * @param ended false if the recording breaks off, as after a kill
 * @param isExecuted false if an earlier release made the recording, which was only read
 */
public record ReplayReport(
    String instance,
    long inputs,
    long digests,
    long digest,
    long nextSlot,
    long stateDigest,
    @Nullable String difference,
    boolean ended,
    boolean isExecuted) {

  public boolean agrees() {
    return difference == null;
  }
}
