package io.quorate.fabric.run;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.sim.ServedPort;
import java.util.List;

/** The invariant "saves take turns": while all hosts are healthy, an image pauses only one host. */
record SaveWatch(RunContext context, List<ServedPort> servers, ViolationSink report) {

  /** Call at short intervals. */
  void check() {
    String[] paused =
        servers.stream()
            .filter(ServedPort::isBeingImaged)
            .map(each -> each.host().name())
            .toArray(String[]::new);
    if (paused.length > 1 && context.isUndisturbed()) {
      report.violation(
          Invariant.SAVES_TAKE_TURNS
              .broken(String.join(" and ", paused) + " are paused for images at the same time")
              .at(paused));
    }
  }
}
