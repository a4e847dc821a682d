package io.quorate.control.core;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.ControllerRecord;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.ResolvedName;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.RecordSet;
import java.util.Map;

/** Keeps damaged records from the core, where one would stop every controller at each start. */
final class RecordCheck {

  private RecordCheck() {}

  /** Throws {@link IllegalArgumentException} unless it is an object with the fields of its kind. */
  static void require(String key, String json) {
    Class<? extends Record> type =
        switch (key.substring(0, key.indexOf('/') + 1)) {
          case Binding.PREFIX -> Binding.class;
          case ControllerRecord.PREFIX -> ControllerRecord.class;
          case InterfaceRecord.PREFIX -> InterfaceRecord.class;
          case ResolvedName.PREFIX -> ResolvedName.class;
          case Ownership.PREFIX -> Ownership.class;
          case SwitchRecord.PREFIX -> SwitchRecord.class;
          case Counter.PREFIX -> Counter.class;
          default -> null;
        };
    if (type == null) {
      if (!(JsonText.parse(json) instanceof Map)) {
        throw new IllegalArgumentException("it is not a JSON object");
      }
      return;
    }
    JsonRecords.fields(RecordSet.parse(type, json))
        .forEach((field, value) -> {
          if (value == null) {
            throw new IllegalArgumentException("\"" + field + "\" is missing");
          }
        });
  }
}
