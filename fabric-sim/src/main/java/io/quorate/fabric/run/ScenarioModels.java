package io.quorate.fabric.run;

import io.quorate.check.model.Model;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.verdict.JudgedHistory;
import io.quorate.node.StampedStateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the model against which a finished run's history was checked. The run's result does not
 * keep the model.
 */
public final class ScenarioModels {

  private ScenarioModels() {}

  /**
   * True if the application's model needs each command's timestamp and random seed. A history does
   * not record those, so the scenario must be run again to rebuild the model.
   */
  public static boolean needsReplay(Application application) {
    return application instanceof OwnMachine own
        && own.specification() == null
        && own.machine() instanceof StampedStateMachine;
  }

  /** Returns the model that checks the scenario's history, or null if the application has none. */
  public static @Nullable Model<?> of(Scenario scenario) {
    Application application = scenario.application();
    if (needsReplay(application)) {
      return new NodeRun(scenario, (OwnMachine) application, null, Outputs.NONE).model();
    }
    return application.hasModel() ? application.model() : null;
  }

  public static JudgedHistory judged(Scenario scenario, ServiceVerdict service) {
    return new JudgedHistory(service.history(), of(scenario), service.verdict());
  }
}
