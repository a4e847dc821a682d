package io.quorate.fabric.server;

import io.quorate.base.text.Printable;
import org.jspecify.annotations.Nullable;

/** A user's model has thrown or is not a pure function, so it cannot check a history. */
public final class ModelFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  ModelFailure(
      String what, String request, Object state, String advice, @Nullable Throwable thrown) {
    super(
        "your model %s on the request \"%s\"; the state is %s; %s"
            .formatted(
                Printable.line(what),
                Printable.line(request),
                Printable.line(String.valueOf(state)),
                advice),
        thrown);
  }
}
