package io.quorate.fabric.run;

import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.sim.NodeWork;
import java.util.Collections;
import java.util.Comparator;
import java.util.Locale;

/** The line that says what limits a run's rate: the messages of a request, and the busiest node. */
final class WorkLine {

  private static final double NS_PER_S = 1e9;

  private WorkLine() {}

  /** The busy share is the node's time for an answer, times the measured rate. */
  static Line of(RunResult result, double answersPerSecond) {
    double answered = result.count(Figure.ANSWERED);
    if (answered == 0 || result.work().isEmpty()) {
      return Line.NONE;
    }
    double messages =
        result.work().stream().mapToLong(each -> each.received() + each.replies()).sum() / answered;
    NodeWork busiest =
        Collections.max(
            result.work(),
            Comparator.comparingLong(NodeWork::busyNs)
                .thenComparingLong(each -> each.received() + each.sent()));
    double received = busiest.received() / answered;
    double sent = busiest.sent() / answered;
    double share = Math.min(1, busiest.busyNs() / answered * answersPerSecond / NS_PER_S);
    String busy = String.format(Locale.ROOT, ", and is busy %.0f%% of the time", 100 * share);
    return Line.format(
            Label.MESSAGES,
            "%.1f for a request; the busiest node, %s, receives %.1f and sends %.1f%s",
            messages,
            busiest.node(),
            received,
            sent,
            busiest.busyNs() == 0 ? "" : busy)
        .with("messages-per-request", rounded(messages))
        .with(
            "busiest",
            Line.object(
                "node", busiest.node(),
                "received", rounded(received),
                "sent", rounded(sent),
                "busy-share", rounded(share)));
  }

  private static double rounded(double figure) {
    return Math.round(figure * 1_000) / 1_000.0;
  }
}
