package io.quorate.control.store;

import io.quorate.trunk.config.ConfigValue;
import java.util.function.Supplier;

/** A kind of store that a controller's file can name. */
public interface ControlStoreKind {

  /**
   * Checks the settings, without connecting yet.
   *
   * @param settings all of the file's {@code store}, with {@code kind}
   */
  Supplier<ControlStore> configure(ConfigValue settings);
}
