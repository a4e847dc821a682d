package io.quorate.control.core;

import io.quorate.base.json.JsonText;
import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.Overload;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a switch's owner has to write into the store: its interfaces, and what it has confirmed. */
final class SwitchReport {

  /** Leaves room in a commit for the records that follow from these. */
  private static final int RECORDS_MAX = 500;

  private final SwitchRecord described;
  private final SortedMap<String, InterfaceRecord> interfaces = new TreeMap<>();

  /** The keys of interfaces that the store may have otherwise. */
  private final Set<String> unwritten = new LinkedHashSet<>();

  /** By port id. */
  private final Map<String, Binding> confirmed = new LinkedHashMap<>();

  /** Null until the switch has confirmed this owner's tables. */
  private @Nullable List<String> closedProjects;

  SwitchReport(SwitchRecord described, List<InterfaceRecord> interfaces) {
    this.described = described;
    interfaces.forEach(each -> set(InterfaceRecord.key(described.name(), each.name()), each));
  }

  /** The JSON of an interface, as the switch has it. */
  @Nullable String json(String key) {
    InterfaceRecord known = interfaces.get(key);
    return known == null ? null : JsonText.write(known);
  }

  void set(String key, @Nullable InterfaceRecord changed) {
    if (changed == null) {
      interfaces.remove(key);
    } else {
      interfaces.put(key, changed);
    }
    unwritten.add(key);
  }

  /** The keys of the interfaces that the switch or some records have. */
  Set<String> keysWith(RecordSet records) {
    Set<String> keys = new LinkedHashSet<>(interfaces.keySet());
    keys.addAll(records.under(InterfaceRecord.prefix(described.name())).keySet());
    return keys;
  }

  /** Another controller may have written anything. */
  void doubt(RecordSet records) {
    unwritten.addAll(keysWith(records));
    confirmed.clear();
    closedProjects = null;
    forgetWritten(records);
  }

  /** Returns true if the record differs from the switch's, and was not yet to be written. */
  boolean doubt(String key, RecordSet records) {
    return !Objects.equals(records.get(key), json(key)) && unwritten.add(key);
  }

  void confirm(Map<String, Binding> bindings, List<String> closed) {
    closedProjects = closed;
    confirmed.putAll(bindings);
  }

  boolean isEmpty() {
    return unwritten.isEmpty() && confirmed.isEmpty();
  }

  /** Returns false if more is left for another transaction. */
  boolean write(Edit edit) {
    edit.put(SwitchRecord.key(described.name()), described);
    if (closedProjects != null && closedProjects.isEmpty()) {
      edit.remove(Overload.key(described.name()));
    } else if (closedProjects != null) {
      edit.put(Overload.key(described.name()), new Overload(closedProjects));
    }
    unwritten.stream()
        .limit(RECORDS_MAX)
        .forEach(key -> {
          InterfaceRecord known = interfaces.get(key);
          if (known == null) {
            edit.remove(key);
          } else {
            edit.put(key, known);
          }
        });
    confirmed.entrySet().stream()
        .limit(RECORDS_MAX)
        .filter(each -> isNews(edit, each.getKey(), each.getValue()))
        .forEach(each -> edit.put(Binding.key(each.getKey()), each.getValue()));
    return Math.max(unwritten.size(), confirmed.size()) <= RECORDS_MAX;
  }

  void forgetWritten(RecordSet records) {
    unwritten.removeIf(key -> Objects.equals(records.get(key), json(key)));
    confirmed.entrySet().removeIf(each -> !isNews(records, each.getKey(), each.getValue()));
  }

  /** True if the port still has this interface, and the store does not know what is installed. */
  private static boolean isNews(RecordSet records, String portId, Binding installed) {
    return records
        .find(Binding.class, Binding.key(portId))
        .filter(stored -> !stored.equals(installed))
        .filter(stored -> stored.withInstalled(installed.installed()).equals(installed))
        .isPresent();
  }
}
