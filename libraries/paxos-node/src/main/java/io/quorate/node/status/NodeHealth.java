package io.quorate.node.status;

import io.quorate.node.NodeConfig;
import io.quorate.node.engine.SystemEnvironment;
import io.quorate.node.engine.Ticks;
import io.quorate.node.log.SharedLog;
import io.quorate.node.spi.Environment;
import java.util.Optional;
import java.util.stream.Stream;

/** The problems that all groups of a node share: of its disk, event loop and certificates. */
public final class NodeHealth {

  private static final long BLOCKED_NS_MIN = 3_000_000_000L;

  private final Environment environment;
  private final SharedLog log;
  private final long blockedNs;
  private long runningSync;
  private long runningSyncTicks;
  private volatile long tickedNs;

  public NodeHealth(NodeConfig config, Environment environment, SharedLog log) {
    this.environment = environment;
    this.log = log;
    long overdueNs = config.electionTimeout().toNanos() / Ticks.ELECTION * Ticks.OVERDUE;
    this.blockedNs = Math.max(BLOCKED_NS_MIN, overdueNs);
    this.tickedNs = environment.loop().nanoTime();
  }

  public void tick() {
    tickedNs = environment.loop().nanoTime();
    runningSyncTicks =
        runningSync != 0 && runningSync == log.runningSync() ? runningSyncTicks + 1 : 0;
    runningSync = log.runningSync();
  }

  private Optional<String> diskProblem() {
    return runningSyncTicks > Ticks.OVERDUE
        ? Optional.of(
            "the disk is not responding: a sync of the log has taken more than three election timeouts")
        : Optional.empty();
  }

  /** For any thread, since a blocked loop cannot report itself. A simulated one never blocks. */
  Optional<String> loopProblem() {
    return environment instanceof SystemEnvironment
            && environment.loop().nanoTime() - tickedNs > blockedNs
        ? Optional.of(
            "the event loop is blocked by a state machine, a callback or the disk; take a thread dump")
        : Optional.empty();
  }

  /** A group's problem, with those of the node that may be its cause. */
  public Optional<String> explain(Optional<String> problem) {
    Optional<String> certificates =
        environment instanceof SystemEnvironment system
            ? system.certificateProblem()
            : Optional.empty();
    return both(diskProblem().or(() -> problem), certificates);
  }

  public static Optional<String> both(Optional<String> first, Optional<String> second) {
    return Stream.concat(first.stream(), second.stream()).reduce((a, b) -> a + "; " + b);
  }
}
