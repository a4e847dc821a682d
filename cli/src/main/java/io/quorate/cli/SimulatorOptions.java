package io.quorate.cli;

import picocli.CommandLine.Option;

/** Adds what decides a simulated run, but is chosen for a live fabric when that is built. */
final class SimulatorOptions extends ScenarioOptions {

  @Option(
      names = DETERMINISTIC,
      description =
          "Give the servers their clock and their random numbers from the log. The built-in kv"
              + " server then also has timers (docs/test/simulator.md).")
  private boolean deterministic;

  @Override
  boolean isDeterministic() {
    return deterministic;
  }
}
