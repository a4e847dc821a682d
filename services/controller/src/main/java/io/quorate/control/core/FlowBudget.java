package io.quorate.control.core;

import io.quorate.control.records.RecordSet;
import java.util.List;

/** Internal: a module that can tell whose flows must go from a switch that has too many. */
public interface FlowBudget {
  /** The projects for the switch's {@link Overload}; none if the module's flows fit. */
  List<String> projectsToClose(RecordSet records, String switchName);
}
