package io.quorate.control.records;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds the records of a collection by something in them. Each controller derives its indexes in
 * memory; they are not stored. An index has a key for each value and record, which begins with
 * {@link #prefix} and maps to the record's id.
 *
 * @param name unique in the collection; indexes of equal names are taken to be equal
 * @param values those under which a record, given by its fields, is found
 */
public record Index(String collection, String name, Function<Map<?, ?>, List<String>> values) {

  /** By a field that is a string, a number, a boolean or a list of these. */
  public static Index of(String collection, String field) {
    return new Index(
        collection,
        field,
        fields ->
            switch (fields.get(field)) {
              case null -> List.of();
              case List<?> items -> items.stream().map(String::valueOf).toList();
              case Object value -> List.of(value.toString());
            });
  }

  /** What the keys of one value begin with; the id follows. */
  public String prefix(String value) {
    return "@"
        + collection
        + "/"
        + name
        + "/"
        + value.replace("%", "%25").replace("/", "%2F")
        + "/";
  }
}
