package io.quorate.sim.shrink;

import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;

/** How much of a failed run its reader has to understand. */
public record Size(int faults, long requests, long durationNs) {

  /** A fault is as hard to follow as this many requests. */
  private static final int FAULT_WEIGHT = 5;

  static Size of(Scenario scenario, RunResult result) {
    long requests = Math.max(result.count(Figure.OPERATIONS), FewerRequests.of(scenario).size());
    return new Size(scenario.faults().faults().size(), requests, scenario.durationNs());
  }

  boolean isWithin(Size other) {
    return faults <= other.faults && requests <= other.requests && durationNs <= other.durationNs;
  }

  long weight() {
    return (long) FAULT_WEIGHT * faults + requests;
  }
}
