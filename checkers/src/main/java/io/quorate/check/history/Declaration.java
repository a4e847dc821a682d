package io.quorate.check.history;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Says how the history of a run must be read. Such a history is read literally, without the guesses
 * that the histories of other tools need. Its file has two further fields, which other tools
 * ignore:
 *
 * <pre>
 *   :quorate {:format 2, :model "kv"}    in the first invocation
 *   :quorate-claim ["old" "c1.0/7"]      in each completion that has one of the {@link ReplyClaims}
 * </pre>
 */
public final class Declaration {

  public static final String FIELD = "quorate";
  public static final String CLAIM_FIELD = "quorate-claim";

  /** Format 1 stands for the histories that have no declaration. */
  public static final long FORMAT = 2;

  /** The name of every model that consists of a user's classes. */
  public static final String OWN_MODEL = "own";

  /** The name for a history that no model can check. */
  public static final String NO_MODEL = "none";

  private Declaration() {}

  /** Returns a copy of the history that names its model. */
  public static History with(String model, History history) {
    return history.withModel(model);
  }

  /** The name of the declared model; null for a history without a declaration. */
  public static @Nullable String modelOf(History history) {
    return history.model();
  }

  /** Visits the events as a file has them, and passes the further fields of each client event. */
  static void forEachWritten(
      History history,
      BiConsumer<Event, Map<String, Object>> onEvent,
      Consumer<Annotation> onAnnotation) {
    String model = history.model();
    Map<Integer, @Nullable Object> arguments = new HashMap<>();
    history.forEachEvent(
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
