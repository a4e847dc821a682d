package io.quorate.ovs.launch;

import io.quorate.base.json.JsonKey;
import io.quorate.ovs.controller.SwitchStatus;
import java.util.List;
import java.util.Map;

/** A request on the control socket of the controller process. */
sealed interface ControllerRequest {

  record Status() implements ControllerRequest {
    record Answer(List<SwitchStatus> switches) {}
  }

  /** Takes the failures of apps that have not been reported yet. */
  record Problems() implements ControllerRequest {
    record Answer(List<String> problems) {}
  }

  /** Installs the candidate description in the fabric's run directory. */
  record Reload() implements ControllerRequest {
    /** The number of changes sent to each switch that could be reached. */
    record Answer(Map<String, ? extends Number> changes) {}
  }

  /** Cuts or delays the control channel of a switch. */
  record Impair(
      @JsonKey("switch") String switchName, boolean cut, @JsonKey("delay-ns") long delayNs)
      implements ControllerRequest {}
}
