package io.quorate.control.records;

import java.util.random.RandomGenerator;

/**
 * A transaction. It sees its own changes, and no other transaction runs between its reads and its
 * commit. Its code runs again if another controller commits first, and an exception undoes it; so
 * that code must change nothing else.
 */
public interface Edit extends RecordSet {

  /** Stores a {@code Map} or a Java record as a JSON object, under {@code collection/id}. */
  void put(String key, Object fields);

  void remove(String key);

  /** For ids and addresses. */
  RandomGenerator random();

  /** Milliseconds since 1970. */
  long nowMs();
}
