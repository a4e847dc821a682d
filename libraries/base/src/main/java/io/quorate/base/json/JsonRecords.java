package io.quorate.base.json;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records as JSON objects and back: a field for each component, with its name. Components are
 * strings, numbers, booleans, paths, enums, other records, and lists and maps of these; null where
 * the field is missing.
 */
public final class JsonRecords {

  /** One component of a record. */
  private record Component(String key, Type type, Class<?> boxed, Method accessor) {}

  private record Shape(List<Component> components, Constructor<?> constructor) {}

  /** Reflection searches, copies and parses anew each time, which costs more than the JSON. */
  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          RecordComponent[] all = type.getRecordComponents();
          List<Component> components =
              Arrays.stream(all)
                  .map(each ->
                      new Component(
                          key(each),
                          each.getGenericType(),
                          MethodType.methodType(each.getType()).wrap().returnType(),
                          each.getAccessor()))
                  .toList();
          try {
            return new Shape(
                components,
                type.getDeclaredConstructor(
                    Arrays.stream(all).map(RecordComponent::getType).toArray(Class<?>[]::new)));
          } catch (NoSuchMethodException e) {
            throw new LinkageError(e.getMessage(), e);
          }
        }
      };

  private JsonRecords() {}

  /** The fields of a record, in the order of its components. */
  public static Map<String, @Nullable Object> fields(Record record) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (Component each : SHAPES.get(record.getClass()).components()) {
      try {
        each.accessor().setAccessible(true);
        fields.put(each.key(), each.accessor().invoke(record));
      } catch (ReflectiveOperationException e) {
        throw new LinkageError(e.getMessage(), e);
      }
    }
    return fields;
  }

  /**
   * Converts an object to a record.
   *
   * @throws IllegalArgumentException if a field has another type, or the record refuses its value
   */
  public static <T extends Record> T of(Class<T> type, JsonObject fields) {
    Shape shape = SHAPES.get(type);
    @Nullable Object[] values = new Object[shape.components().size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = component(shape.components().get(i), fields);
    }
    try {
      shape.constructor().setAccessible(true);
      return type.cast(shape.constructor().newInstance(values));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "invalid " + type.getSimpleName() + ": " + (e.getCause() == null ? e : e.getCause()), e);
    }
  }

  private static @Nullable Object component(Component component, JsonObject fields) {
    String key = component.key();
    Object value = value(component.type(), fields.get(key), key);
    Class<?> boxed = component.boxed();
    if (value != null && !(boxed == Double.class ? Number.class : boxed).isInstance(value)) {
      throw new IllegalArgumentException("\"" + key + "\" must be " + describe(boxed));
    }
    return value;
  }

  private static String describe(Class<?> type) {
    return switch (type.getSimpleName()) {
      case "Integer", "Long" -> "a whole number";
      case "Double" -> "a number";
      case "Boolean" -> "true or false";
      case "List" -> "a list";
      default -> type.isRecord() || type == Map.class ? "an object" : "a string";
    };
  }

  private static String key(RecordComponent component) {
    JsonKey key = component.getAnnotation(JsonKey.class);
    return key == null ? component.getName() : key.value();
  }

  /** A map's key as a field name. Enum constants are in lower case, like other field names. */
  static String fieldName(@Nullable Object key) {
    return key instanceof Enum<?> constant
        ? constant.name().toLowerCase(Locale.ROOT)
        : String.valueOf(key);
  }

  private static Map<Object, @Nullable Object> map(ParameterizedType type, Map<?, ?> fields) {
    Type[] types = type.getActualTypeArguments();
    Map<Object, @Nullable Object> map = new LinkedHashMap<>();
    fields.forEach((field, value) -> {
      String name = field.toString();
      boolean isEnum = types[0] instanceof Class<?> keys && keys.isEnum();
      Object key = isEnum ? value(types[0], name.toUpperCase(Locale.ROOT), name) : name;
      map.put(Objects.requireNonNull(key), value(types[1], value, name));
    });
    return map;
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // The component's type says which enum or record.
  private static @Nullable Object value(Type type, @Nullable Object value, String name) {
    if (type instanceof ParameterizedType list && value instanceof List<?> all) {
      Type element = list.getActualTypeArguments()[0];
      return all.stream().map(each -> value(element, each, name)).toList();
    }
    if (type instanceof ParameterizedType map
        && map.getRawType() == Map.class
        && value instanceof Map<?, ?> fields) {
      return map(map, fields);
    }
    if ((type == int.class || type == Integer.class) && value instanceof Long number) {
      return Math.toIntExact(number);
    }
    if (value instanceof String text && type instanceof Class<?> named) {
      if (named.isEnum()) {
        return Enum.valueOf((Class<Enum>) named, text);
      }
      return named == Path.class ? Path.of(text) : text;
    }
    if (value instanceof Map<?, ?> && type instanceof Class<?> named && named.isRecord()) {
      return of((Class<Record>) named, new JsonObject(value));
    }
    if (value == null && type instanceof Class<?> named && named.isPrimitive()) {
      throw new IllegalArgumentException("\"" + name + "\" is missing");
    }
    return value;
  }
}
