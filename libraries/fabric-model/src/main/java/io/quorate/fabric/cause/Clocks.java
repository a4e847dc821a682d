package io.quorate.fabric.cause;

import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells how much time a node's own clock has counted. */
final class Clocks {
  private static final Pattern RATE =
      Pattern.compile("(" + Narration.OVER + ")?clock-rate \\S+ x(\\d{1,9}(?:\\.\\d{1,9})?)");

  private Clocks() {}

  /** The nanoseconds that a node's clock counts from a time until a step, without jumps. */
  static double counted(EventGraph graph, String node, long fromNs, CausalStep step) {
    double ns = 0;
    double rate = 1;
    long sinceNs = fromNs;
    for (Occurrence each : graph.events()) {
      boolean isOwn = each.kind() == Kind.FAULT && each.node().equals(node);
      Matcher change = RATE.matcher(isOwn ? each.event.text() : "");
      if (change.matches() && each.position < step.start()) {
        long atNs = Math.max(fromNs, each.event.timeNs());
        ns += rate * (double) (atNs - sinceNs);
        sinceNs = atNs;
        rate = change.group(1) == null ? Double.parseDouble(change.group(2)) : 1;
      }
    }
    return ns + rate * (double) (step.timeNs() - sinceNs);
  }
}
