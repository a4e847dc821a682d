package io.quorate.cli.sweep;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * What one run of a point gave.
 *
 * @param summary the JSON that the run printed; empty if the run could not take place
 * @param command repeats the run
 * @param remarks the run's warnings, or why it could not take place
 */
public record Sample(
    Grid.Point point,
    Driver driver,
    long seed,
    Verdict verdict,
    JsonObject summary,
    String command,
    List<String> remarks) {

  /** From the best to the worst. */
  public enum Verdict {
    FINE,
    UNKNOWN,
    /** The run could not take place, for example because a process did not start. */
    ERROR,
    VIOLATION,
    BUG;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The summary of a run that printed none. */
  public static final JsonObject NO_SUMMARY = JsonText.object("{}");

  /** The key under which the summary of a run that did not pass names the check. */
  static final String REASON = "reason";

  public Sample {
    remarks = List.copyOf(remarks);
  }

  /** Why the run did not pass; empty if it did. */
  String reason() {
    if (summary.has(REASON)) {
      return summary.text(REASON);
    }
    return verdict == Verdict.FINE || remarks.isEmpty() ? "" : remarks.getLast();
  }

  OptionalDouble figure(Metric metric) {
    return metric.in(summary);
  }

  boolean isOverloaded() {
    return summary.has("overloaded") && summary.flag("overloaded");
  }

  /** The length of the intervals in which answers were counted; 0 if they were not. */
  long intervalNs() {
    return summary.has("over-time") ? summary.object("over-time").number("interval-ns") : 0;
  }

  /** Answers a second in each interval. */
  List<Double> overTime() {
    return intervalNs() == 0
        ? List.of()
        : summary.object("over-time").numbers("answers").stream()
            .map(count -> count * 1e9 / intervalNs())
            .toList();
  }
}
