package io.quorate.paxos;

/**
 * Makes a replica decide as an earlier version did, so that the recordings of that version replay.
 *
 * <p>Internal: may change in any version.
 */
public final class FormerRules {

  private FormerRules() {}

  /** A JOIN then raises no promise. */
  public static void omitFences(Replica replica) {
    replica.parts().leadership.omitFences();
  }

  /** A JOIN or RECOVER then ends the trust in its sender even if a heartbeat has overtaken it. */
  public static void heedLateQuestions(Replica replica) {
    replica.parts().leadership.heedLateQuestions();
  }
}
