package io.quorate.fabric.trace;

/** Receives the events of a run's timeline. */
public interface TraceLog {

  /** Keeps nothing. */
  TraceLog NONE =
      new TraceLog() {
        @Override
        public boolean isOn() {
          return false;
        }

        @Override
        public void log(TraceEvent event) {}
      };

  /** False if events are discarded, so that callers can skip creating them. */
  boolean isOn();

  /** Records an event. Times must not decrease. */
  void log(TraceEvent event);
}
