package io.quorate.control.inventory;

import io.quorate.control.records.RecordSet;
import java.util.List;

/**
 * Internal: the projects that a switch does not serve, because it has no room for their flows.
 * Their ports on that switch, and their gateways there, carry nothing.
 */
public record Overload(List<String> projects) {
  public static final String PREFIX = "overloads/";

  public static String key(String switchName) {
    return PREFIX + switchName;
  }

  public static List<String> closedProjects(RecordSet records, String switchName) {
    return records.find(Overload.class, key(switchName)).map(Overload::projects).orElse(List.of());
  }
}
