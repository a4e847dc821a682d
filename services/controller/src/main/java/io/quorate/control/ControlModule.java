package io.quorate.control;

import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.resource.ResourceType;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * A part of the controller: resources for the web API, and apps for the switches. A jar lists its
 * modules for {@link ServiceLoader}. All controllers of one store need the same modules.
 *
 * <p>All methods are pure: no I/O, no clock, no state in fields.
 */
public interface ControlModule {

  /** Its collections in the web API. */
  default List<ResourceType> resources() {
    return List.of();
  }

  /** The indexes that its resources and apps read, besides those of indexed attributes. */
  default List<Index> indexes() {
    return List.of();
  }

  /** Its apps. To each of them, {@code now.store()} shows all records and indexes. */
  default List<Stage> stages() {
    return List.of();
  }

  /**
   * Brings other records in line with one that a transaction has changed or removed, within that
   * transaction. It is called for its own changes too, so it must come to an end.
   *
   * @param before the key's earlier value; null if it had none
   */
  default void follow(String key, @Nullable String before, Edit edit) {}
}
