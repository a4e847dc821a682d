package io.quorate.paxos.catchup;

/**
 * Detects a member that does not catch up despite snapshots, because the group orders faster than
 * repair can send. Only a lower load helps, so the member reports it.
 */
final class Lag {

  /** Consecutive snapshots, or doublings of the backlog, after which the lag is reported. */
  private static final int OVERTAKEN_MANY = 3;

  private final int windowSlots;
  private int overtaken;
  private long lackedThen;

  /**
   * @param windowSlots a smaller backlog is normal
   */
  Lag(int windowSlots) {
    this.windowSlots = windowSlots;
  }

  /** Notes the backlog that remains after a snapshot was installed. */
  void installed(long lacking) {
    overtaken++;
    lackedThen = Math.max(windowSlots, lacking);
  }

  /** Notes the backlog at a tick. */
  void tick(long lacking) {
    if (overtaken > 0 && lacking > 2 * lackedThen) {
      overtaken++;
      lackedThen = lacking;
    }
  }

  /** The member has caught up. */
  void isOver() {
    overtaken = 0;
  }

  boolean isLasting() {
    return overtaken >= OVERTAKEN_MANY;
  }
}
