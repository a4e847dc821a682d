package io.quorate.fabric.switchprogram;

import io.quorate.paxos.FormerRules;
import org.jspecify.annotations.Nullable;

/**
 * Which frames a switch's programs send. A recording replays only with the revision that made it;
 * {@code ovs.replay} has the earlier ones.
 *
 * @param isLean with lean votes and {@link Journal#deliverEarly}
 * @param heedsLateQuestions as in {@link FormerRules#heedLateQuestions}
 * @param omitsFences as in {@link FormerRules#omitFences}
 * @param formerHosts makes the host side of a revision that fed hosts without a log; otherwise null
 */
public record ProgramRevision(
    boolean isLean,
    boolean heedsLateQuestions,
    boolean omitsFences,
    HostSide.@Nullable Factory formerHosts) {

  public static final ProgramRevision PRESENT = new ProgramRevision(true, false, false, null);

  /** True if the frames of the host side are part of a recording's digest. */
  public boolean recordsHostSide() {
    return formerHosts != null;
  }
}
