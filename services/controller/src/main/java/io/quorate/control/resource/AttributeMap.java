package io.quorate.control.resource;

import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A resource, or an object within one: JSON values by name, in order. The getters are for values
 * whose {@link ValueType} has been checked, and throw for another type or for null.
 */
public final class AttributeMap extends AbstractMap<String, @Nullable Object> {

  private final Map<String, @Nullable Object> values = new LinkedHashMap<>();

  public AttributeMap() {}

  public static AttributeMap of(String name, @Nullable Object value) {
    return new AttributeMap().with(name, value);
  }

  /** A shallow copy. */
  public static AttributeMap from(Map<?, ?> object) {
    AttributeMap copy = new AttributeMap();
    object.forEach((name, value) -> copy.put(name.toString(), value));
    return copy;
  }

  /** Sets a value, and returns this map. */
  public AttributeMap with(String name, @Nullable Object value) {
    put(name, value);
    return this;
  }

  /** An {@code Integer} becomes a {@code Long}, so that it equals what is read back. */
  @Override
  public @Nullable Object put(String name, @Nullable Object value) {
    return values.put(name, value instanceof Integer number ? Long.valueOf(number) : value);
  }

  @Override
  public @Nullable Object get(Object name) {
    return values.get(name);
  }

  @Override
  public boolean containsKey(Object name) {
    return values.containsKey(name);
  }

  @Override
  public Set<Map.Entry<String, @Nullable Object>> entrySet() {
    return values.entrySet();
  }

  /** False if the value is absent or null. */
  public boolean has(String name) {
    return get(name) != null;
  }

  public String id() {
    return text("id");
  }

  public String text(String name) {
    return (String) present(name);
  }

  public long number(String name) {
    return (Long) present(name);
  }

  public boolean flag(String name) {
    return (Boolean) present(name);
  }

  /** A copy of an object. */
  public AttributeMap object(String name) {
    return from((Map<?, ?>) present(name));
  }

  public List<String> texts(String name) {
    return ((List<?>) present(name)).stream().map(String.class::cast).toList();
  }

  /** Copies of a list's objects. */
  public List<AttributeMap> objects(String name) {
    return ((List<?>) present(name)).stream().map(each -> from((Map<?, ?>) each)).toList();
  }

  private Object present(String name) {
    return Objects.requireNonNull(get(name), name);
  }
}
