package io.quorate.fabric.switchapp;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The published facts, indexed for the queries that have been made. */
final class Facts {

  /**
   * Who has published some facts. Facts are ordered by their origins.
   *
   * @param key the stored value that they follow from, or null
   */
  record Origin(int table, @Nullable String key) {}

  private static final Comparator<Origin> ORDER =
      Comparator.comparingInt(Origin::table)
          .thenComparing(Origin::key, Comparator.nullsLast(Comparator.naturalOrder()));

  /** The ways to select among the facts of a type. */
  private enum By {
    TYPE,
    COMPONENT,
    WHOLE_FACT
  }

  private record Index(Class<?> type, By by) {}

  private record Query(Index index, @Nullable Object value) {}

  private static final ClassValue<List<Method>> ACCESSORS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          List<Method> accessors =
              Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
          accessors.forEach(accessor -> accessor.setAccessible(true));
          return accessors;
        }
      };

  private final Dependencies dependencies;
  private final SortedMap<Origin, List<Record>> published = new TreeMap<>(ORDER);
  private final Set<Index> indexes = new LinkedHashSet<>();
  private final Map<Query, SortedMap<Origin, List<Record>>> answers = new LinkedHashMap<>();

  Facts(Dependencies dependencies) {
    this.dependencies = dependencies;
  }

  /** Replaces the facts of one origin. */
  void publish(Origin origin, List<Record> facts) {
    List<Record> before = facts.isEmpty() ? published.remove(origin) : published.put(origin, facts);
    if (!facts.equals(before)) {
      indexes.forEach(index -> replace(index, origin, before == null ? List.of() : before, facts));
    }
  }

  <F> List<F> all(Class<F> type) {
    return read(type, new Query(index(type, By.TYPE), null));
  }

  <F> List<F> with(Class<F> type, Object component) {
    return read(type, new Query(index(type, By.COMPONENT), component));
  }

  <F> Items<F> items(Class<F> type) {
    Index whole = index(type, By.WHOLE_FACT);
    Query all = new Query(index(type, By.TYPE), null);
    return new Items<>(
        whole,
        type,
        () -> answer(type, all).distinct(),
        fact -> answers.containsKey(new Query(whole, fact)));
  }

  private <F> List<F> read(Class<F> type, Query query) {
    dependencies.read(query);
    return answer(type, query).toList();
  }

  private <F> Stream<F> answer(Class<F> type, Query query) {
    SortedMap<Origin, List<Record>> found = answers.get(query);
    return found == null
        ? Stream.empty()
        : found.values().stream().flatMap(List::stream).map(type::cast);
  }

  private Index index(Class<?> type, By by) {
    Index index = new Index(type, by);
    if (indexes.add(index)) {
      published.forEach((origin, facts) -> replace(index, origin, List.of(), facts));
    }
    return index;
  }

  private void replace(Index index, Origin origin, List<Record> before, List<Record> after) {
    Map<Query, List<Record>> old = group(index, before);
    Map<Query, List<Record>> now = group(index, after);
    old.keySet().forEach(query -> now.putIfAbsent(query, List.of()));
    now.forEach((query, facts) -> {
      if (!facts.equals(old.get(query))) {
        setAnswer(query, origin, facts);
        dependencies.changed(index.by() == By.WHOLE_FACT ? index : query, query.value());
      }
    });
  }

  private void setAnswer(Query query, Origin origin, List<Record> facts) {
    SortedMap<Origin, List<Record>> answer =
        answers.computeIfAbsent(query, _ -> new TreeMap<>(ORDER));
    if (!facts.isEmpty()) {
      answer.put(origin, facts);
    } else if (answer.remove(origin) != null && answer.isEmpty()) {
      answers.remove(query);
    }
  }

  private static Map<Query, List<Record>> group(Index index, List<Record> facts) {
    Map<Query, List<Record>> groups = new LinkedHashMap<>();
    for (Record fact : facts) {
      if (index.type().isInstance(fact)) {
        queries(index, fact)
            .forEach(query -> groups.computeIfAbsent(query, _ -> new ArrayList<>()).add(fact));
      }
    }
    return groups;
  }

  /** Those whose answer includes the fact. */
  private static List<Query> queries(Index index, Record fact) {
    return switch (index.by()) {
      case TYPE -> List.of(new Query(index, null));
      case WHOLE_FACT -> List.of(new Query(index, fact));
      case COMPONENT ->
          ACCESSORS.get(fact.getClass()).stream()
              .map(accessor -> new Query(index, component(fact, accessor)))
              .distinct()
              .toList();
    };
  }

  private static @Nullable Object component(Record fact, Method accessor) {
    try {
      return accessor.invoke(fact);
    } catch (ReflectiveOperationException e) {
      return null; // An accessor that throws has no value to be found by.
    }
  }
}
