package io.quorate.fabric.run;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.breach.Breach;
import io.quorate.sim.Simulator;

/** What a {@link RunLoop} runs: switches with Paxos, nodes, or a plain network. */
interface Simulation extends AutoCloseable {

  Simulator simulator();

  /** Powers everything on, and schedules the faults. */
  void start();

  /** When the load ends, as far as that is known by now. */
  default long loadEndNs(long durationNs) {
    return durationNs;
  }

  /**
   * Runs one step under load and faults, at most until this time, and checks what is due then.
   *
   * @return false if the load is over early
   */
  boolean load(RunLoop loop, long untilNs);

  /** Heals all faults, and requires that all is well again. Also called after a violation. */
  void recover(RunLoop loop);

  boolean isViolated();

  void violated(Breach breach);

  Progress.Status status();

  /** Checks the history, and collects the counters. */
  RunResult result(Budget budget);

  /** Ends the processes that the run has started. */
  @Override
  default void close() {}
}
