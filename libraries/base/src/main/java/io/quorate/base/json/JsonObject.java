package io.quorate.base.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a JSON object, read by name and type. A field that is missing or has another type
 * causes an {@link IllegalArgumentException} with one line that names it.
 */
public final class JsonObject {

  private final Map<?, ?> map;

  JsonObject(@Nullable Object value) {
    if (!(value instanceof Map<?, ?> object)) {
      throw new IllegalArgumentException("expected a JSON object");
    }
    this.map = object;
  }

  /** The value as {@link JsonText#parse} gives it; null if the field is missing. */
  public @Nullable Object get(String name) {
    return map.get(name);
  }

  public boolean has(String name) {
    return map.get(name) != null;
  }

  public String text(String name) {
    return as(name, String.class, "a string");
  }

  public long number(String name) {
    return as(name, Long.class, "a whole number");
  }

  /** A number that need not be whole. */
  public double fraction(String name) {
    return as(name, Number.class, "a number").doubleValue();
  }

  public boolean flag(String name) {
    return as(name, Boolean.class, "true or false");
  }

  public JsonObject object(String name) {
    return new JsonObject(as(name, Map.class, "an object"));
  }

  public List<String> texts(String name) {
    List<String> texts = new ArrayList<>();
    for (Object each : as(name, List.class, "a list")) {
      if (!(each instanceof String text)) {
        throw new IllegalArgumentException("\"" + name + "\" must be a list of strings");
      }
      texts.add(text);
    }
    return texts;
  }

  public List<Long> numbers(String name) {
    List<Long> numbers = new ArrayList<>();
    for (Object each : as(name, List.class, "a list")) {
      if (!(each instanceof Long number)) {
        throw new IllegalArgumentException("\"" + name + "\" must be a list of whole numbers");
      }
      numbers.add(number);
    }
    return numbers;
  }

  /** The names of the fields, in their order. */
  public List<String> names() {
    return map.keySet().stream().map(String::valueOf).toList();
  }

  public List<JsonObject> objects(String name) {
    List<JsonObject> objects = new ArrayList<>();
    for (Object each : as(name, List.class, "a list")) {
      objects.add(new JsonObject(each));
    }
    return objects;
  }

  private <T> T as(String name, Class<T> type, String what) {
    Object value = map.get(name);
    if (!type.isInstance(value)) {
      throw new IllegalArgumentException("\"" + name + "\" must be " + what);
    }
    return type.cast(value);
  }
}
