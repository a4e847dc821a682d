package io.quorate.cli;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.run.Disturbed;
import io.quorate.fabric.run.Scenario;
import java.util.function.LongFunction;

/** Scenarios that differ only in their seed. */
record Scenarios(
    Fabric fabric,
    LongFunction<Scenario> bySeed,
    String fabricName,
    String faultsName,
    String settings) {

  /** The same with a campaign's disturbances, which random faults have anyway. */
  Scenarios disturbed() {
    return faultsName.equals(ScenarioOptions.RANDOM) || !fabric.hasPaxos()
        ? this
        : new Scenarios(
            fabric,
            seed -> Disturbed.of(bySeed.apply(seed)),
            fabricName,
            faultsName,
            " --disturb" + settings);
  }

  /** The command that runs the scenario of a seed. */
  String command(Console console, long seed) {
    return command(console, fabricName, seed, faultsName, settings);
  }

  static String command(
      Console console, String fabricName, long seed, String faultsName, String settings) {
    return ShellText.word(console.command())
        + " run "
        + ShellText.word(fabricName)
        + " --seed "
        + seed
        + " --faults "
        + ShellText.word(faultsName)
        + settings;
  }
}
