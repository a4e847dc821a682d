package io.quorate.fabric.controller;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Keeps the apps' stored values across restarts of the controller. One controller uses it at a
 * time.
 */
public interface Store {

  /** A stored value; {@code expiryNs} is on the controller's clock, or {@link Long#MAX_VALUE}. */
  record Item(String key, String value, long expiryNs) {}

  /** What was saved last for the app; empty if nothing was. */
  List<Item> load(String app);

  /**
   * Replaces all items of the app, atomically.
   *
   * @throws java.io.UncheckedIOException if they cannot be saved
   */
  void save(String app, List<Item> items);

  /**
   * Applies a change to what was saved last, atomically. By default it saves all items again.
   *
   * @param all the app's items after the change
   * @throws java.io.UncheckedIOException if it cannot be saved
   */
  default void change(String app, List<Item> put, List<String> removed, Supplier<List<Item>> all) {
    save(app, all.get());
  }

  static Store inMemory() {
    Map<String, Map<String, Item>> saved = new LinkedHashMap<>();
    return new Store() {
      @Override
      public List<Item> load(String app) {
        return List.copyOf(of(app).values());
      }

      @Override
      public void save(String app, List<Item> items) {
        saved.remove(app);
        change(app, items, List.of(), () -> items);
      }

      @Override
      public void change(
          String app, List<Item> put, List<String> removed, Supplier<List<Item>> all) {
        removed.forEach(of(app)::remove);
        put.forEach(item -> of(app).put(item.key(), item));
      }

      private Map<String, Item> of(String app) {
        return saved.computeIfAbsent(app, _ -> new LinkedHashMap<>());
      }
    };
  }

  /** Keeps a file {@code APP.store} for each app; the first save creates the directory. */
  static Store onDisk(Path directory) {
    return new DiskStore(directory);
  }
}
