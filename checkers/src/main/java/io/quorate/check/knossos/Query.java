package io.quorate.check.knossos;

import io.quorate.check.history.Call;
import io.quorate.check.model.Model;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One independent part of a history, such as the operations on one key, translated for Knossos.
 *
 * @param completed the number of operations whose outcome the client has learned
 */
record Query(
    @Nullable Object partition, Specification model, List<KnossosOp> lines, int completed) {

  /** The model against which Knossos checks a partition. */
  sealed interface Specification {}

  /**
   * One of Knossos's built-in models. {@code name} is its constructor in {@code knossos.model}, and
   * {@code initial} is the initial state, if the constructor takes one.
   */
  record OfKnossos(String name, @Nullable Object initial) implements Specification {}

  /**
   * A model written in Java, which Knossos calls through an adapter. Knossos identifies each
   * operation by an index into {@code calls}.
   */
  record InJava(Model<?> model, List<Call> calls) implements Specification {}
}
