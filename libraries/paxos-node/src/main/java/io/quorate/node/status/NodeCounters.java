package io.quorate.node.status;

import java.util.concurrent.atomic.LongAdder;

/** What a node has done since it was opened. Any thread may read the counters. */
public final class NodeCounters {

  /** How a request ended. */
  public enum Outcome {
    ANSWERED,
    REFUSED,
    UNKNOWN
  }

  final LongAdder leaderChanges = new LongAdder();
  public final LongAdder snapshotsWritten = new LongAdder();
  public final LongAdder snapshotsInstalled = new LongAdder();
  public final LongAdder snapshotsFailed = new LongAdder();
  public final LongAdder framesRefused = new LongAdder();

  private final LongAdder answered = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder unknown = new LongAdder();

  public LongAdder requests(Outcome outcome) {
    return switch (outcome) {
      case ANSWERED -> answered;
      case REFUSED -> refused;
      case UNKNOWN -> unknown;
    };
  }
}
