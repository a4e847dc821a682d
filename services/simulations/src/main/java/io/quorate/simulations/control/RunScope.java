package io.quorate.simulations.control;

import io.quorate.base.random.SeededRandom;
import io.quorate.base.random.TextDigest;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.sim.Simulator;
import io.quorate.sim.nodes.ClusterContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What the parts of one run share: time, chance, the timeline and the counts. */
final class RunScope {
  static final long MS = 1_000_000;
  static final long SECOND = 1_000 * MS;

  final Simulator simulator;
  private final ClusterContext context;
  private final Map<Figure, Long> figures = new TreeMap<>();

  private long digest;

  RunScope(ClusterContext context) {
    this.context = context;
    this.simulator = context.simulator();
  }

  long nowNs() {
    return simulator.nowNs();
  }

  SeededRandom random(String component) {
    return context.random().split(component);
  }

  void count(Figure figure) {
    count(figure, 1);
  }

  void count(Figure figure, long more) {
    figures.merge(figure, more, Long::sum);
  }

  Map<Figure, Long> figures() {
    return figures;
  }

  /** Adds to the run's digest what no frame of the underlay shows. */
  void digest(String event) {
    digest = TextDigest.of(digest + " " + event);
  }

  long digest() {
    return digest;
  }

  /** Adds a line to the timeline. */
  void note(String machine, Supplier<String> text) {
    TraceLog timeline = context.watcher().timeline();
    if (timeline.isOn()) {
      timeline.log(TraceEvent.at(nowNs(), machine, TraceEvent.Kind.NOTE, text.get()));
    }
  }

  /** Ends the run. */
  @SuppressWarnings("AnnotateFormatMethod") // The annotation would be a dependency.
  void violated(Invariant invariant, String format, Object... arguments) {
    context.watcher().violated(invariant.broken(format.formatted(arguments)));
  }

  /** Runs an action again and again, with pauses of this mean length, until a time. */
  void repeat(SeededRandom random, long meanNs, long endNs, Runnable action) {
    simulator.after(
        1 + random.nextLong(2 * meanNs),
        () -> {
          if (nowNs() < endNs) {
            action.run();
            repeat(random, meanNs, endNs, action);
          }
        });
  }

  static <T> Optional<T> any(SeededRandom random, List<T> items) {
    return items.isEmpty() ? Optional.empty() : Optional.of(pick(random, items));
  }

  static <T> T pick(SeededRandom random, List<T> items) {
    return items.get(random.nextInt(items.size()));
  }
}
