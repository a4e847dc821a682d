package io.quorate.control;

import io.quorate.fabric.switchapp.SwitchApp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An app and its place in the pipeline. It may go to any later stage, and {@code own.next()} is the
 * one that follows it.
 *
 * @param app has no configuration, or one whose components all have defaults
 * @param before the stage that it is put in front of; null for the end of those so far
 * @param lookups the earlier stages whose tables it may run
 */
public record Stage(String name, SwitchApp<?> app, @Nullable String before, List<String> lookups) {

  public Stage {
    lookups = List.copyOf(lookups);
  }

  public static Stage of(String name, SwitchApp<?> app) {
    return new Stage(name, app, null, List.of());
  }

  public Stage before(String stage) {
    return new Stage(name, app, stage, lookups);
  }

  public Stage lookingUp(String... stages) {
    return new Stage(name, app, before, List.of(stages));
  }
}
