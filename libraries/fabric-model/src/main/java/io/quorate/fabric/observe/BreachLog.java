package io.quorate.fabric.observe;

import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceLog;
import org.jspecify.annotations.Nullable;

/**
 * The timeline of a run that is saved. It also keeps the first violation whole, since neither an
 * event nor a run's result has room for its nodes, slots and requests.
 */
public final class BreachLog implements TraceLog {
  private final TraceLog timeline;
  private @Nullable Breach first;
  private long firstNs;

  public BreachLog(TraceLog timeline) {
    this.timeline = timeline;
  }

  /** Notes a violation in any timeline, with {@code what} as its sentence. */
  public static void note(TraceLog timeline, long timeNs, Breach breach, String what) {
    timeline.log(TraceEvent.violation(timeNs, breach.invariant().name(), what));
    if (timeline instanceof BreachLog log && log.first == null) {
      log.first = breach;
      log.firstNs = timeNs;
    }
  }

  @Override
  public boolean isOn() {
    return timeline.isOn();
  }

  @Override
  public void log(TraceEvent event) {
    timeline.log(event);
  }

  /** Null while every invariant has held. */
  public @Nullable Breach first() {
    return first;
  }

  public long firstNs() {
    return firstNs;
  }
}
