package io.quorate.trunk;

import io.quorate.trunk.log.ThrottledLog;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Counts and logs refusals by kind. Only {@link #counts} may be called outside the event loop. */
final class RefusalLog {

  private static final int STACK_FRAMES_SHOWN = 4;

  private final Map<Refusal, ThrottledLog> logs = new EnumMap<>(Refusal.class);

  RefusalLog(ScheduledExecutorService timer, Consumer<String> log) {
    for (Refusal kind : Refusal.values()) {
      logs.put(kind, new ThrottledLog(kind.label(), timer, log));
    }
  }

  void add(Refusal kind, String detail) {
    Objects.requireNonNull(logs.get(kind)).add(detail);
  }

  void callbackFailed(Throwable failure) {
    add(
        Refusal.CALLBACK_FAILED,
        failure + " at " + Stream.of(failure.getStackTrace()).limit(STACK_FRAMES_SHOWN).toList());
  }

  Map<Refusal, Long> counts() {
    Map<Refusal, Long> counts = new EnumMap<>(Refusal.class);
    logs.forEach((kind, log) -> counts.put(kind, log.count()));
    return Collections.unmodifiableMap(counts);
  }
}
