package io.quorate.control.records;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The store's records at one moment, with their indexes. Valid during one call. */
@SuppressWarnings("JdkObsolete") // Apps are given a SortedMap too.
public interface RecordSet {

  /** A record's JSON; null if there is none. */
  @Nullable String get(String key);

  /** All that begins with a prefix, by whole key. A read-only view, which shows later changes. */
  SortedMap<String, String> under(String prefix);

  /** A record's fields as the components of a Java record; other fields are ignored. */
  default <T extends Record> Optional<T> find(Class<T> type, String key) {
    return Optional.ofNullable(get(key)).map(json -> parse(type, json));
  }

  /** The ids of the records that an index has under a value, ascending. */
  default List<String> ids(Index index, String value) {
    return List.copyOf(under(index.prefix(value)).values());
  }

  /** Reads a value of the store, as {@link #find} does. */
  static <T extends Record> T parse(Class<T> type, String json) {
    return JsonRecords.of(type, JsonText.object(json));
  }
}
