package io.quorate.control.api;

import io.quorate.control.resource.AttributeMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks a value against JSON Schema. It fails on a keyword that it does not know. */
record SchemaCheck(AttributeMap schemas) {

  List<String> violations(AttributeMap schema, @Nullable Object value, String at) {
    List<String> found = new ArrayList<>();
    for (String keyword : schema.keySet()) {
      switch (keyword) {
        case "$ref" -> {
          String name = schema.text(keyword).replace("#/components/schemas/", "");
          found.addAll(violations(schemas.object(name), value, at));
        }
        case "properties" -> found.addAll(properties(schema.object(keyword), value, at));
        case "items" -> {
          for (Object item : value instanceof List<?> items ? items : List.of()) {
            found.addAll(violations(schema.object(keyword), item, at + "[]"));
          }
        }
        default -> {
          if (!holds(schema, keyword, value)) {
            found.add(at + " is " + value + ", against " + keyword + " " + schema.get(keyword));
          }
        }
      }
    }
    return found;
  }

  private List<String> properties(AttributeMap properties, @Nullable Object value, String at) {
    List<String> found = new ArrayList<>();
    AttributeMap object = AttributeMap.from(value instanceof Map<?, ?> map ? map : Map.of());
    object.keySet().stream()
        .filter(properties::has)
        .forEach(k -> found.addAll(violations(properties.object(k), object.get(k), at + "." + k)));
    return found;
  }

  private boolean holds(AttributeMap schema, String keyword, @Nullable Object value) {
    return switch (keyword) {
      case "type" -> schema.text(keyword).equals(typeOf(value));
      case "const" -> Objects.equals(schema.get(keyword), value);
      case "enum" -> schema.texts(keyword).contains(value);
      case "anyOf" -> matches(schema.objects(keyword), value) > 0;
      case "oneOf" -> matches(schema.objects(keyword), value) == 1;
      case "minimum" -> !(value instanceof Long n) || n >= schema.number(keyword);
      case "maximum" -> !(value instanceof Long n) || n <= schema.number(keyword);
      case "maxItems" -> !(value instanceof List<?> all) || all.size() <= schema.number(keyword);
      case "maxLength" ->
          !(value instanceof String text) || text.codePoints().count() <= schema.number(keyword);
      case "required" ->
          !(value instanceof Map<?, ?> map) || map.keySet().containsAll(schema.texts(keyword));
      case "additionalProperties" ->
          !(value instanceof Map<?, ?> map)
              || schema.object("properties").keySet().containsAll(map.keySet());
      case "format" -> !(value instanceof String text) || text.matches(pattern(schema));
      case "description", "default" -> true;
      default -> throw new AssertionError("unknown keyword " + keyword);
    };
  }

  private static String pattern(AttributeMap schema) {
    return switch (schema.text("format")) {
      case "uuid" -> "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";
      case "ipv4" -> "\\d+(\\.\\d+){3}";
      case "ipv4-cidr" -> "\\d+(\\.\\d+){3}/\\d+";
      case "date-time" -> "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ";
      case "project" -> "(?s).*";
      default -> "(?s).+";
    };
  }

  private long matches(List<AttributeMap> choices, @Nullable Object value) {
    return choices.stream().filter(each -> violations(each, value, "").isEmpty()).count();
  }

  private static String typeOf(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case String _ -> "string";
      case Long _ -> "integer";
      case Boolean _ -> "boolean";
      case List<?> _ -> "array";
      case Map<?, ?> _ -> "object";
      default -> "number";
    };
  }
}
