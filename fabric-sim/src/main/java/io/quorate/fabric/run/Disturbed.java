package io.quorate.fabric.run;

import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.fault.Disturbances;

/** Turns a run that measures into a run of a campaign, and back. */
public final class Disturbed {
  private Disturbed() {}

  /** Only Paxos in switches has disturbances that a schedule must name. */
  public static Scenario of(Scenario scenario) {
    return isInSwitches(scenario) ? scenario.with(Disturbances.addTo(scenario.faults())) : scenario;
  }

  static boolean isInSwitches(Scenario scenario) {
    return scenario.fabric().hasPaxos()
        && !ProvidedController.isIn(scenario.fabric())
        && !(scenario.application() instanceof OwnMachine);
  }

  public static Scenario without(Scenario scenario) {
    return scenario.with(Disturbances.removeFrom(scenario.faults()));
  }
}
