package io.quorate.openflow.ovsdb;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the monitored part of the database. An update costs as much as it changes; only a
 * {@link View} costs as much as the whole. Not thread-safe.
 */
final class DatabaseCopy {
  private static final int ROWS_MAX = 1_000_000;

  /** What an update has changed, as a {@link DatabaseWatcher} is told. */
  record Difference(boolean settings, List<OvsdbInterface> removed, List<OvsdbInterface> changed) {
    void tell(DatabaseWatcher watcher) {
      if (settings) {
        watcher.settingsChanged();
      }
      if (!removed.isEmpty() || !changed.isEmpty()) {
        watcher.interfacesChanged(removed, changed);
      }
    }
  }

  private final Map<OvsdbTable, Map<String, Row>> tables = new EnumMap<>(OvsdbTable.class);

  /** By uuid, the port of each interface and the bridge of each port. */
  private final Map<String, String> parents = new HashMap<>();

  /** By uuid, as watchers know them. */
  private final Map<String, OvsdbInterface> interfaces = new LinkedHashMap<>();

  /** The uuids of the ports and interfaces that the current update concerns. */
  private final Set<String> touched = new LinkedHashSet<>();

  private boolean settingsTouched;
  private @Nullable View view;

  private Map<String, Row> rows(OvsdbTable table) {
    return tables.computeIfAbsent(table, _ -> new LinkedHashMap<>());
  }

  View view() {
    if (view == null) {
      Map<OvsdbTable, Map<String, Row>> frozen = new EnumMap<>(OvsdbTable.class);
      for (OvsdbTable table : OvsdbTable.values()) {
        Map<String, Row> rows = new LinkedHashMap<>(rows(table));
        rows.replaceAll((_, row) -> row.frozen());
        frozen.put(table, rows);
      }
      view = new View(frozen);
    }
    return view;
  }

  /** From an empty database to this one. */
  Difference everything() {
    return new Difference(true, List.of(), List.copyOf(interfaces.values()));
  }

  /** Like {@link #update}, for the whole content. */
  Difference reload(@Nullable Object updates) {
    tables.clear();
    parents.clear();
    touched.addAll(interfaces.keySet());
    settingsTouched = true;
    return update(updates);
  }

  /**
   * Applies the changes of an update.
   *
   * @param updates table → uuid → what happened: {@code old} and {@code new} of RFC 7047, or {@code
   *     initial}, {@code insert}, {@code modify}, {@code delete} of ovsdb-server
   */
  Difference update(@Nullable Object updates) {
    view = null;
    Map<?, ?> byTable = object(updates);
    for (OvsdbTable table : OvsdbTable.values()) {
      Object changes = byTable.get(table.title);
      if (changes != null) {
        object(changes).forEach((uuid, change) -> apply(table, uuid + "", object(change)));
        if (rows(table).size() > ROWS_MAX) {
          throw new OvsdbException("the server's table " + table.title + " has too many rows");
        }
      }
    }
    return difference();
  }

  private void apply(OvsdbTable table, String uuid, Map<?, ?> change) {
    Row before = rows(table).get(uuid);
    List<?> settings = table.settings(before);
    Set<Object> children = new LinkedHashSet<>();
    if (before != null && change.get("modify") instanceof Map<?, ?> columns) {
      before.change(columns, true);
      children.addAll(Atoms.members(columns.get(table.children())));
    } else {
      Row whole = whole(table, change);
      children.addAll(children(table, before));
      children.addAll(children(table, whole));
      rows(table).compute(uuid, (_, _) -> whole);
    }
    Row after = rows(table).get(uuid);
    for (Object child : children) {
      if (children(table, after).contains(child)) {
        parents.put(child.toString(), uuid);
      } else {
        parents.remove(child.toString(), uuid);
      }
      touched.add(child.toString());
    }
    touched.add(uuid);
    settingsTouched |= !settings.equals(table.settings(after));
  }

  private static Set<Object> children(OvsdbTable table, @Nullable Row row) {
    return row == null ? Set.of() : row.set(table.children());
  }

  /** The row that a change gives in full; null if it deletes one. */
  private static @Nullable Row whole(OvsdbTable table, Map<?, ?> change) {
    if (change.containsKey("delete") || (change.containsKey("old") && !change.containsKey("new"))) {
      return null;
    }
    for (String whole : new String[] {"initial", "insert", "new"}) {
      if (change.get(whole) instanceof Map<?, ?> columns) {
        return Row.of(table, columns);
      }
    }
    throw new OvsdbException("the server changed a row of " + table.title + " that does not exist");
  }

  private Difference difference() {
    Set<String> uuids = new LinkedHashSet<>(touched);
    for (String uuid : touched) {
      children(OvsdbTable.PORT, rows(OvsdbTable.PORT).get(uuid))
          .forEach(each -> uuids.add(each.toString()));
    }
    List<OvsdbInterface> removed = new ArrayList<>();
    List<OvsdbInterface> changed = new ArrayList<>();
    for (String uuid : uuids) {
      OvsdbInterface now = read(uuid);
      OvsdbInterface before = now == null ? interfaces.remove(uuid) : interfaces.put(uuid, now);
      if (now == null && before != null) {
        removed.add(before);
      } else if (!Objects.equals(before, now)) {
        changed.add(now);
      }
    }
    Difference difference =
        new Difference(settingsTouched, List.copyOf(removed), List.copyOf(changed));
    touched.clear();
    settingsTouched = false;
    return difference;
  }

  private @Nullable OvsdbInterface read(String uuid) {
    Row row = rows(OvsdbTable.INTERFACE).get(uuid);
    Row port = rows(OvsdbTable.PORT).get(parents.get(uuid));
    Row bridge = rows(OvsdbTable.BRIDGE).get(parents.get(parents.get(uuid)));
    return row == null || port == null || bridge == null ? null : View.read(row, port, bridge);
  }

  private static Map<?, ?> object(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      return map;
    }
    throw new OvsdbException("the server sent '" + value + "' where an object should be");
  }
}
