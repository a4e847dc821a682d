package io.quorate.fabric.measure;

import io.quorate.check.history.History;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the clients of a run were asked to do, and what they recorded.
 *
 * @param workload null if the clients were the user's
 * @param startNs when the clients began
 * @param durationNs when the clients were to stop sending
 * @param endNs when the run ended, which a violation makes earlier than that
 * @param histories one for each service, with times from the run's start
 */
public record Load(
    Kind kind,
    Fabric fabric,
    @Nullable Workload workload,
    long seed,
    long startNs,
    long durationNs,
    long endNs,
    List<History> histories) {

  /** Where the clients ran. */
  public enum Kind {
    SIMULATED,
    /** Simulated callers of nodes. They are on no host, and a failed call has no answer. */
    NODES,
    LIVE
  }

  public Load {
    histories = List.copyOf(histories);
  }

  /** For clients that began at time 0. */
  public Load(
      Kind kind,
      Fabric fabric,
      @Nullable Workload workload,
      long seed,
      long durationNs,
      long endNs,
      List<History> histories) {
    this(kind, fabric, workload, seed, 0, durationNs, endNs, histories);
  }

  public Measurement measure(MeasureOptions options) {
    return new Measurement(this, options);
  }

  boolean isOpenLoop() {
    return workload != null && workload.isOpenLoop();
  }
}
