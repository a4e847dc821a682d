package io.quorate.control.core;

import io.quorate.control.records.RecordSet;
import java.util.List;

/** Internal: an app that can tell whose flows must go from a switch that has too many. */
public interface FlowBudget {
  /** The projects for the switch's {@link Overload}; none if its module's flows fit. */
  List<String> projectsToClose(RecordSet records, String switchName);
}
