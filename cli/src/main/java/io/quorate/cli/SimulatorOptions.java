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

  @Option(
      names = LASTING,
      description =
          "With randomized settings, give every seed a service on disks, with power cuts, images and"
              + " fatal requests (docs/test/simulator.md). Default: one seed in 16.")
  private boolean lasting;

  @Override
  boolean isDeterministic() {
    return deterministic;
  }

  @Override
  boolean isLasting() {
    return lasting;
  }
}
