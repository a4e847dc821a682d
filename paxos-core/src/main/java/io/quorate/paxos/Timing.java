package io.quorate.paxos;

/**
 * Intervals of the logical clock, in ticks. With intact stores, only liveness depends on them.
 *
 * @param heartbeatTicks between two TRUSTs of the leader
 * @param electionTicksMin the shortest election timeout; also how long a starting member waits for
 *     a silent node
 * @param electionTicksMax the longest election timeout; the number is drawn again for each leader
 *     and candidacy
 * @param retransmitTicks after which an unanswered message is sent again; a leader waits longer if
 *     its proposals have been late and not lost
 */
public record Timing(
    int heartbeatTicks, int electionTicksMin, int electionTicksMax, int retransmitTicks) {

  /** Heartbeat 10, election 60 to 120, retransmission 15. */
  public static final Timing DEFAULT = new Timing(10, 60, 120, 15);

  public Timing {
    if (heartbeatTicks < 1 || retransmitTicks < 1) {
      throw new IllegalArgumentException("heartbeat and retransmission need at least one tick");
    }
    if (electionTicksMin <= heartbeatTicks || electionTicksMax < electionTicksMin) {
      throw new IllegalArgumentException(
          "election ticks "
              + electionTicksMin
              + ".."
              + electionTicksMax
              + " must be a range above the heartbeat of "
              + heartbeatTicks);
    }
  }
}
