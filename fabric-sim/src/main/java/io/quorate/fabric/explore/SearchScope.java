package io.quorate.fabric.explore;

/**
 * The bounds of an exploration: how often each thing may happen in one run, in the whole group.
 * Each count is 0 to {@value #COUNT_MAX} or, except for values, {@link #ANY}.
 *
 * @param values requests of clients, each to any member
 * @param losses messages that are lost
 * @param duplicates messages that arrive again later
 * @param reorderings messages that overtake others from the same sender to the same receiver
 * @param timeouts timers that expire, including those for heartbeats and retransmissions
 * @param crashes members that stop, also within a step, and may restart from their disks
 */
public record SearchScope(
    int members,
    int values,
    int losses,
    int duplicates,
    int reorderings,
    int timeouts,
    int crashes) {

  /** No bound. */
  public static final int ANY = Integer.MAX_VALUE;

  public static final int MEMBERS_MAX = 9;
  public static final int COUNT_MAX = 31;

  /** What a step may use up. One {@code int} holds how much of each a run has used. */
  enum Allowance {
    VALUE(0),
    LOSS(5),
    DUPLICATE(10),
    REORDERING(15),
    TIMEOUT(20),
    CRASH(25);

    private final int shift;

    Allowance(int shift) {
      this.shift = shift;
    }

    int in(int used) {
      return (used >> shift) & COUNT_MAX;
    }
  }

  public SearchScope {
    require("members", members, 1, MEMBERS_MAX);
    require("values", values, 0, COUNT_MAX);
    requireCount("losses", losses);
    requireCount("duplicates", duplicates);
    requireCount("reorderings", reorderings);
    requireCount("timeouts", timeouts);
    requireCount("crashes", crashes);
  }

  private static void requireCount(String name, int count) {
    if (count != ANY) {
      require(name, count, 0, COUNT_MAX);
    }
  }

  private static void require(String name, int count, int least, int most) {
    if (count < least || count > most) {
      throw new IllegalArgumentException(
          name + " must be from " + least + " to " + most + ", not " + count);
    }
  }

  boolean allows(int used, Allowance allowance) {
    return allowance.in(used) < limit(allowance);
  }

  /** What has no bound is not counted, so that it does not tell states apart. */
  int spend(int used, Allowance allowance) {
    return limit(allowance) == ANY ? used : used + (1 << allowance.shift);
  }

  private int limit(Allowance allowance) {
    return switch (allowance) {
      case VALUE -> values;
      case LOSS -> losses;
      case DUPLICATE -> duplicates;
      case REORDERING -> reorderings;
      case TIMEOUT -> timeouts;
      case CRASH -> crashes;
    };
  }

  @Override
  public String toString() {
    return "members %s, values %s, losses %s, duplicates %s, reorderings %s, timeouts %s, crashes %s"
        .formatted(members, values, losses, duplicates, reorderings, timeouts, crashes)
        .replace(Integer.toString(ANY), "any");
  }
}
