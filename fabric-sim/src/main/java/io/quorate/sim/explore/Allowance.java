package io.quorate.sim.explore;

/** What may happen only so often in one run of the whole group. */
public enum Allowance {
  /** A client's new request, to any member. */
  VALUE("values"),
  LOSS("losses"),
  /** A message arrives again later. */
  DUPLICATE("duplicates"),
  /** A message overtakes others from the same sender to the same receiver. */
  REORDERING("reorderings"),
  /** A timer expires, also that for a heartbeat or a retransmission. */
  TIMEOUT("timeouts"),
  /** A member stops, also within a step, and may restart. */
  CRASH("crashes"),
  READ("reads"),
  /** A client sends an earlier request again, to any member. */
  RETRY("retries"),
  /** The operator requests the next of {@link GroupSettings#changes}. */
  CHANGE("changes"),
  HAND_OVER("hand-overs"),
  /** A member stops, and may restart with an empty disk. */
  LOST_DISK("lost-disks"),
  /** A member stops, and may restart with a disk that lacks any number of its last records. */
  ROLLBACK("rollbacks"),
  /** Every member's clock advances by one tick. The members take turns, in the order of ids. */
  TICK("ticks");

  private final String word;

  Allowance(String word) {
    this.word = word;
  }

  /** Its name in options and summaries. */
  public String word() {
    return word;
  }

  /** True if every protocol has it, and not only Quorate's replica. */
  boolean isCommon() {
    return compareTo(CRASH) <= 0;
  }

  /** True if a scope may leave it without a bound. */
  boolean mayBeUnbounded() {
    return isCommon() && this != VALUE;
  }
}
