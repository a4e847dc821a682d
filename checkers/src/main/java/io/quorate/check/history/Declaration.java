package io.quorate.check.history;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The metadata in the history file of a Quorate run, which names the model that checks the history.
 * With this metadata, the parser needs none of the guesses that it makes for other tools' files.
 * The metadata has two fields, which other tools ignore:
 *
 * <pre>
 *   :quorate {:format 2, :model "kv"}    in the first invocation
 *   :quorate-claim ["old" "c1.0/7"]      in each completion that has one of the {@link ReplyClaims}
 * </pre>
 */
public final class Declaration {

  public static final String FIELD = "quorate";
  public static final String CLAIM_FIELD = "quorate-claim";

  /**
   * The version of the history file format. A file without a {@code :quorate} field is version 1.
   */
  public static final long FORMAT = 2;

  /** The model name that a history file has if the user has supplied the model. */
  public static final String OWN_MODEL = "own";

  /** The model name that a history file has if no model can check the history. */
  public static final String NO_MODEL = "none";

  private Declaration() {}

  /** Returns a copy of the history that records the name of the model for checking it. */
  public static History with(String model, History history) {
    return history.withModel(model);
  }

  /**
   * Returns the name of the model against which the history should be checked, or null if the
   * history names no model.
   */
  public static @Nullable String modelOf(History history) {
    return history.model();
  }

  /**
   * Visits a history's events in the form in which they are written to a file. An event may come
   * with an extra field, which names the model or records what a reply reveals about its key.
   */
  static void forEachWritten(
      History history,
      BiConsumer<Event, Map<String, Object>> onEvent,
      Consumer<Annotation> onAnnotation) {
    String model = history.model();
    Map<Integer, @Nullable Object> arguments = new HashMap<>();
    history.forEachEvent(
        true,
        event -> {
          if (model == null) {
            onEvent.accept(event, Map.of());
          } else if (event.type() == EventType.INVOKE) {
            onEvent.accept(event, arguments.isEmpty() ? Map.of(FIELD, heading(model)) : Map.of());
            arguments.put(event.process(), event.value());
          } else if (event.value() instanceof Tagged claim) {
            onEvent.accept(
                withContent(event, event.key(), arguments.get(event.process())),
                Map.of(CLAIM_FIELD, Arrays.asList(claim.tag(), claim.value())));
          } else {
            onEvent.accept(event, Map.of());
          }
        },
        onAnnotation);
  }

  private static Map<Keyword, Object> heading(String model) {
    Map<Keyword, Object> heading = new LinkedHashMap<>();
    heading.put(new Keyword("format"), FORMAT);
    heading.put(new Keyword("model"), model);
    return heading;
  }

  /** Returns a copy of the event with another key and value. */
  public static Event withContent(Event event, @Nullable Object key, @Nullable Object value) {
    return new Event(
        event.type(),
        event.process(),
        event.f(),
        key,
        value,
        event.error(),
        event.timeNs(),
        event.index(),
        event.position());
  }
}
