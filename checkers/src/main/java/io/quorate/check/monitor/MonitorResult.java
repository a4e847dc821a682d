package io.quorate.check.monitor;

/** A monitor's result for one partition. */
sealed interface MonitorResult {
  final class Ordered implements MonitorResult {
    private final int[] operations;

    Ordered(int[] operations) {
      this.operations = operations;
    }

    int[] operations() {
      return operations;
    }
  }

  /** Not linearizable up to the return at {@code by}; {@link Slice#NEVER} if that is unknown. */
  record Impossible(int by) implements MonitorResult {}

  record Undecided() implements MonitorResult {}

  MonitorResult IMPOSSIBLE = new Impossible(Slice.NEVER);

  MonitorResult UNDECIDED = new Undecided();
}
