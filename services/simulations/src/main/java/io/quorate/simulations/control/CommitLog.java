package io.quorate.simulations.control;

import io.quorate.base.json.JsonText;
import io.quorate.control.store.ControlStore.Commit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The truth about the store: its commits in the order in which the nodes have agreed on them. */
final class CommitLog {
  private final List<Commit> commits = new ArrayList<>();
  private final NavigableMap<String, StoredObject> objects = new TreeMap<>();
  private final List<Consumer<Commit>> listeners = new ArrayList<>();

  /** The listener is called when the log already shows the commit. */
  void watch(Consumer<Commit> listener) {
    listeners.add(listener);
  }

  void append(Commit commit) {
    commits.add(commit);
    commit
        .writes()
        .forEach((key, json) -> {
          if (json != null && JsonText.parse(json) instanceof Map<?, ?> fields) {
            objects.put(key, new StoredObject(key.substring(key.indexOf('/') + 1), fields));
          } else {
            objects.remove(key);
          }
        });
    listeners.forEach(listener -> listener.accept(commit));
  }

  /** How many commits there have been. */
  int size() {
    return commits.size();
  }

  /** The commit that has made the log this long. */
  Commit commit(int size) {
    return commits.get(size - 1);
  }

  /** A copy of all records after so many commits. */
  SortedMap<String, String> contents(int size) {
    SortedMap<String, String> values = new TreeMap<>();
    for (Commit commit : commits.subList(0, size)) {
      commit.writes().forEach((key, json) -> values.compute(key, (_, _) -> json));
    }
    return values;
  }

  Optional<StoredObject> find(String collection, String id) {
    return Optional.ofNullable(objects.get(collection + "/" + id));
  }

  List<StoredObject> all(String collection) {
    return List.copyOf(objects.subMap(collection + "/", collection + "0").values());
  }

  List<StoredObject> where(String collection, String field, String value) {
    return all(collection).stream().filter(each -> each.is(field, value)).toList();
  }

  /** The records of a collection that a commit has written, and not removed. */
  List<StoredObject> written(Commit commit, String collection) {
    return commit.writes().keySet().stream()
        .filter(key -> key.startsWith(collection + "/"))
        .map(objects::get)
        .filter(Objects::nonNull)
        .toList();
  }
}
