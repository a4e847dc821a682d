package io.quorate.simulations.control;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A record of the store, read without the controller's own types. */
record StoredObject(String id, Map<?, ?> fields) {

  /** A field as text; empty if it is null or missing. */
  String text(String name) {
    return Objects.toString(fields.get(name), "");
  }

  boolean is(String name, String value) {
    return text(name).equals(value);
  }

  boolean flag(String name) {
    return is(name, "true");
  }

  long number(String name) {
    return Long.parseLong(text(name));
  }

  List<String> texts(String name) {
    return items(name).stream().map(String::valueOf).toList();
  }

  /** The objects of a field that is one object, a list of them, or null. */
  List<StoredObject> objects(String name) {
    return items(name).stream().map(item -> new StoredObject(id, (Map<?, ?>) item)).toList();
  }

  private List<?> items(String name) {
    return switch (fields.get(name)) {
      case null -> List.of();
      case List<?> list -> list;
      case Object one -> List.of(one);
    };
  }

  /** Its name, or else its id. */
  @Override
  public String toString() {
    return text("name").isEmpty() ? id : text("name");
  }
}
