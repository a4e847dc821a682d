package io.quorate.openflow.ovsdb;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A row of the copy, which updates change in place. */
final class Row {
  private final OvsdbTable table;
  private final Map<String, Set<Object>> values = new LinkedHashMap<>();

  /** These maps are replaced and never changed, so records can share them. */
  private final Map<String, Map<String, String>> maps = new LinkedHashMap<>();

  private @Nullable Row frozen;

  private Row(OvsdbTable table) {
    this.table = table;
  }

  /** With all columns that are given; others have their default, which is nothing. */
  static Row of(OvsdbTable table, Map<?, ?> columns) {
    Row row = new Row(table);
    row.change(columns, false);
    return row;
  }

  /** A copy that nobody changes. */
  Row frozen() {
    if (frozen == null) {
      Row copy = new Row(table);
      values.forEach((name, members) -> copy.values.put(name, new LinkedHashSet<>(members)));
      copy.maps.putAll(maps);
      frozen = copy;
    }
    return frozen;
  }

  /**
   * Changes the given columns.
   *
   * @param differences true if sets and maps are given by what differs (RFC 7047 has them whole;
   *     ovsdb-server's {@code update2} and {@code update3} do not)
   */
  void change(Map<?, ?> columns, boolean differences) {
    frozen = null;
    columns.forEach((name, value) -> {
      OvsdbTable.Kind kind = table.columns.get(String.valueOf(name));
      if (kind != null) {
        change(String.valueOf(name), kind, value, differences);
      }
    });
  }

  private void change(
      String name, OvsdbTable.Kind kind, @Nullable Object value, boolean differences) {
    switch (kind) {
      case ONE -> values.put(name, Atoms.members(value));
      case SET -> values.put(name, differences ? toggled(name, value) : Atoms.members(value));
      case MAP ->
          maps.put(
              name,
              Collections.unmodifiableMap(
                  differences ? merged(name, value) : Atoms.entries(value)));
    }
  }

  private Set<Object> toggled(String name, @Nullable Object value) {
    Set<Object> members = values.computeIfAbsent(name, _ -> new LinkedHashSet<>());
    for (Object one : Atoms.members(value)) {
      if (!members.remove(one)) {
        members.add(one);
      }
    }
    return members;
  }

  /** A key that is given with the value that it has, goes. */
  private Map<String, String> merged(String name, @Nullable Object value) {
    Map<String, String> entries = new LinkedHashMap<>(map(name));
    Atoms.entries(value)
        .forEach((key, text) -> {
          if (!entries.remove(key, text)) {
            entries.put(key, text);
          }
        });
    return entries;
  }

  Set<Object> set(String column) {
    return values.getOrDefault(column, Set.of());
  }

  List<String> texts(String column) {
    return set(column).stream().map(String::valueOf).toList();
  }

  Map<String, String> map(String column) {
    return maps.getOrDefault(column, Map.of());
  }

  Optional<String> text(String column) {
    return set(column).stream().findFirst().map(String::valueOf);
  }

  String textOrEmpty(String column) {
    return text(column).orElse("");
  }

  OptionalLong number(String column) {
    for (Object value : set(column)) {
      if (value instanceof Long number) {
        return OptionalLong.of(number);
      }
    }
    return OptionalLong.empty();
  }
}
