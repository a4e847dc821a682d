package io.quorate.fabric.run;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.switchprogram.BrokenRule;
import java.io.UncheckedIOException;

/** The course of every run: load and faults until the scenario's duration, and then recovery. */
final class RunLoop {

  private final Simulation simulation;
  private final Progress progress;
  private final long endNs;

  /** The run stops at {@code endNs}, whatever is left to check. */
  RunLoop(Simulation simulation, Progress progress, long endNs) {
    this.simulation = simulation;
    this.progress = progress;
    this.endNs = endNs;
  }

  /** Runs the simulation, and checks it. */
  RunResult execute(long durationNs, Budget budget) {
    run(durationNs);
    return simulation.result(budget);
  }

  void run(long durationNs) {
    reportingExceptions(
        () -> {
          simulation.start();
          boolean hasMoreLoad = true;
          while (hasMoreLoad && goesOn() && nowNs() < simulation.loadEndNs(durationNs)) {
            hasMoreLoad = simulation.load(this, simulation.loadEndNs(durationNs));
          }
          simulation.recover(this);
        },
        simulation::violated);
  }

  /** Lets time pass, and shows how far the run is. */
  void runUntil(long timeNs) {
    simulation.simulator().runUntil(timeNs);
    progress.show(simulation.status());
  }

  /** False after a violation, and at the end of a run that was cut short. */
  boolean goesOn() {
    return !simulation.isViolated() && nowNs() < endNs;
  }

  long nowNs() {
    return simulation.simulator().nowNs();
  }

  /** Reports what a simulation throws as a violation. */
  static void reportingExceptions(Runnable steps, ViolationSink report) {
    try {
      steps.run();
    } catch (UncheckedIOException unwritable) {
      throw unwritable;
    } catch (AssertionError | RuntimeException broken) {
      report.violation(BrokenRule.of(broken).breach());
    }
  }
}
