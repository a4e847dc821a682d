package io.quorate.testkit;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario twice to detect nondeterminism, which would let replicas diverge and make
 * failures irreproducible.
 */
final class DeterminismCheck {

  static final String CAUSES =
      "The code under test must depend only on its input. The usual causes: a clock, random"
          + " numbers of its own, threads, static state that copies share, the order of a HashMap or"
          + " HashSet whose elements have no hashCode.";

  private DeterminismCheck() {}

  /**
   * Compares two runs, and returns the result.
   *
   * @throws AssertionError if they differ, naming the first event that does
   */
  static RunResult check(Scenario scenario) {
    Events first = new Events(List.of());
    RunResult once = run(scenario, first);
    Events second = new Events(first.kept);
    RunResult again = run(scenario, second);
    String difference =
        second.difference != null
            ? second.difference
            : second.kept.size() < first.kept.size()
                ? "the second time it ended before " + describe(first.kept.get(second.kept.size()))
                : "";
    if (once.digest() != again.digest() || !difference.isEmpty()) {
      throw new AssertionError(
          "Seed %s does not repeat: run twice, %s.%n%s%s"
              .formatted(
                  scenario.seed(),
                  difference.isEmpty() ? "its frames were not the same" : difference,
                  problems(once),
                  CAUSES));
    }
    return once;
  }

  private static String problems(RunResult result) {
    return result.violations().stream()
        .map(each -> "The first run also failed: " + each.what() + "\n")
        .collect(Collectors.joining());
  }

  private static RunResult run(Scenario scenario, TraceLog events) {
    return Run.execute(scenario, new Outputs(null, events), Progress.NONE, Budget.unlimitedTime());
  }

  /** Keeps a run's events, and compares them with those of another. */
  private static final class Events implements TraceLog {
    private final List<TraceEvent> expected;
    private final List<TraceEvent> kept = new ArrayList<>();
    private @Nullable String difference;

    Events(List<TraceEvent> expected) {
      this.expected = expected;
    }

    @Override
    public boolean isOn() {
      return true;
    }

    @Override
    public void log(TraceEvent event) {
      int index = kept.size();
      kept.add(event);
      if (expected.isEmpty() || difference != null) {
        return;
      }
      if (index >= expected.size()) {
        difference = "the first time it ended before " + describe(event);
      } else if (!event.equals(expected.get(index))) {
        difference =
            "the first event that differs is "
                + describe(expected.get(index))
                + ", then "
                + describe(event);
      }
    }
  }

  private static String describe(TraceEvent event) {
    return String.format(
        Locale.ROOT,
        "\"%s: %s\" at %.3f ms",
        (event.node() + " " + event.kind().word()).strip(),
        event.text(),
        event.timeNs() / 1e6);
  }
}
