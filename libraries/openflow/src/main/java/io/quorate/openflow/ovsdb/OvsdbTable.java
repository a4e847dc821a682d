package io.quorate.openflow.ovsdb;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The tables and columns that are monitored, and how the server reports changes to each column. */
@SuppressWarnings("ImmutableEnumChecker") // Nobody changes the columns once they are in.
enum OvsdbTable {
  OPEN_VSWITCH(
      "Open_vSwitch",
      "bridges set",
      "next_cfg one",
      "cur_cfg one",
      "ovs_version one",
      "datapath_types set",
      "external_ids map"),
  BRIDGE(
      "Bridge",
      "name one",
      "datapath_type one",
      "datapath_id one",
      "fail_mode one",
      "protocols set",
      "ports set",
      "controller set",
      "external_ids map"),
  PORT("Port", "name one", "interfaces set", "external_ids map"),
  INTERFACE(
      "Interface",
      "name one",
      "type one",
      "ofport one",
      "mac_in_use one",
      "admin_state one",
      "link_state one",
      "error one",
      "mtu one",
      "ifindex one",
      "options map",
      "external_ids map"),
  CONTROLLER("Controller", "target one", "is_connected one");

  /** What a column holds. */
  enum Kind {
    /** A value or none; a change gives the new one. */
    ONE,
    /** Any number of values; a change gives those that come or go. */
    SET,
    /** Keys and values; a change gives those that come, change or go. */
    MAP
  }

  final String title;
  final Map<String, Kind> columns = new LinkedHashMap<>();

  OvsdbTable(String title, String... columns) {
    this.title = title;
    for (String column : columns) {
      int space = column.indexOf(' ');
      Kind kind =
          switch (column.substring(space + 1)) {
            case "one" -> Kind.ONE;
            case "set" -> Kind.SET;
            default -> Kind.MAP;
          };
      this.columns.put(column.substring(0, space), kind);
    }
  }

  /** The column that leads from a bridge towards its interfaces; empty for other tables. */
  String children() {
    return switch (this) {
      case BRIDGE -> "ports";
      case PORT -> "interfaces";
      case OPEN_VSWITCH, INTERFACE, CONTROLLER -> "";
    };
  }

  /** What of a row counts for {@link DatabaseWatcher#settingsChanged}. */
  List<?> settings(@Nullable Row row) {
    if (row == null) {
      return List.of();
    }
    return switch (this) {
      case OPEN_VSWITCH -> List.of(row.map("external_ids"));
      case BRIDGE ->
          columns.keySet().stream()
              .filter(column -> !column.equals(children()))
              .map(column -> List.of(row.texts(column), row.map(column)))
              .toList();
      case CONTROLLER -> row.texts("target");
      case PORT, INTERFACE -> List.of();
    };
  }

  /** What a monitor asks for. */
  static Map<String, Object> requests() {
    Map<String, Object> requests = new LinkedHashMap<>();
    for (OvsdbTable table : values()) {
      List<String> names = new ArrayList<>(table.columns.keySet());
      requests.put(table.title, List.of(Map.of("columns", names)));
    }
    return requests;
  }
}
