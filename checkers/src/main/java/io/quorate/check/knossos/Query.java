package io.quorate.check.knossos;

import io.quorate.check.history.Call;
import io.quorate.check.model.Model;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One partition, translated for Knossos.
 *
 * @param completed the number of operations that did not crash
 */
record Query(
    @Nullable Object partition, Specification model, List<KnossosOp> lines, int completed) {

  /** The model against which Knossos checks a partition. */
  sealed interface Specification {}

  /** A function in {@code knossos.model}, with {@code initial} as its argument if it takes one. */
  record OfKnossos(String name, @Nullable Object initial) implements Specification {}

  /** A model in Java. The value of each event is an index into {@code calls}. */
  record InJava(Model<?> model, List<Call> calls) implements Specification {}
}
