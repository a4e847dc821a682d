package io.quorate.fabric.run;

import io.quorate.base.file.BadFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.fault.FaultSchedule;
import java.util.ServiceLoader;

/**
 * Runs a fabric with {@code machine: controller}. The module {@code simulations} provides it, so
 * that the simulator does not depend on the controller.
 */
public interface ProvidedController {

  /** The default duration, in which leases can end and switches be given up. */
  long DURATION_NS = 30_000_000_000L;

  /** Draws faults that begin before a time. */
  FaultSchedule faults(Fabric fabric, SeededRandom random, long endNs);

  /** As {@link Run#execute}. Throws {@link BadFile} if the fabric or a fault does not fit. */
  RunResult execute(
      Scenario scenario, Outputs outputs, Progress progress, Budget budget, long endNs);

  static boolean isIn(Fabric fabric) {
    return fabric.services().stream()
        .anyMatch(each -> each.service().machine() == Service.Machine.CONTROLLER);
  }

  /** Throws {@link BadFile} if it is not on the class path. */
  static ProvidedController of(Fabric fabric) {
    return ServiceLoader.load(ProvidedController.class, ProvidedController.class.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            BadFile.whole(
                "fabric " + fabric.name(),
                "the simulated controller is not on the class path",
                "run it with the quorate command"));
  }
}
