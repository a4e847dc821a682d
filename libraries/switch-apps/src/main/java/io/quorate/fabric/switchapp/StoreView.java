package io.quorate.fabric.switchapp;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An app's store, read-only. Who asks for a key depends on that key; who does anything else depends
 * on the whole store. That holds for its views too, which a fact or a shared value may pass on.
 */
@SuppressWarnings("JdkObsolete") // Apps are given a SortedMap.
final class StoreView extends AbstractMap<String, String> implements SortedMap<String, String> {

  private record Value(String app, Object key) {}

  private record Keys(String app, String prefix) {}

  private record Whole(String app) {}

  private final Dependencies dependencies;
  private final String app;
  private final SortedMap<String, String> values;
  private final SortedSet<Integer> prefixLengths = new TreeSet<>();

  StoreView(Dependencies dependencies, String app, SortedMap<String, String> values) {
    this.dependencies = dependencies;
    this.app = app;
    this.values = values;
  }

  void changed(String key) {
    dependencies.changed(new Value(app, key), null);
    dependencies.changed(new Whole(app), null);
    for (int length : prefixLengths.headSet(key.length() + 1)) {
      dependencies.changed(new Keys(app, key.substring(0, length)), key);
    }
  }

  Items<String> keys(String prefix) {
    prefixLengths.add(prefix.length());
    return new Items<>(
        new Keys(app, prefix),
        String.class,
        () -> values.tailMap(prefix).keySet().stream().takeWhile(key -> key.startsWith(prefix)),
        values::containsKey);
  }

  /** A copy, whose reader depends on the keys with this prefix. */
  SortedMap<String, String> under(String prefix) {
    Items<String> keys = keys(prefix);
    dependencies.read(keys.input());
    SortedMap<String, String> found = new TreeMap<>();
    keys.all().get().forEach(key -> found.put(key, values.get(key)));
    return found;
  }

  private SortedMap<String, String> whole() {
    dependencies.read(new Whole(app));
    return values;
  }

  @Override
  public @Nullable String get(Object key) {
    dependencies.read(new Value(app, key));
    return values.get(key);
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public Set<Entry<String, String>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Entry<String, String>> iterator() {
        return whole().entrySet().iterator();
      }

      @Override
      public int size() {
        return whole().size();
      }
    };
  }

  @Override
  public @Nullable Comparator<? super String> comparator() {
    return values.comparator();
  }

  @Override
  public SortedMap<String, String> subMap(String fromKey, String toKey) {
    return new StoreView(dependencies, app, values.subMap(fromKey, toKey));
  }

  @Override
  public SortedMap<String, String> headMap(String toKey) {
    return new StoreView(dependencies, app, values.headMap(toKey));
  }

  @Override
  public SortedMap<String, String> tailMap(String fromKey) {
    return new StoreView(dependencies, app, values.tailMap(fromKey));
  }

  @Override
  public String firstKey() {
    return whole().firstKey();
  }

  @Override
  public String lastKey() {
    return whole().lastKey();
  }
}
