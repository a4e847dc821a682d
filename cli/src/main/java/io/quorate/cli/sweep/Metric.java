package io.quorate.cli.sweep;

import io.quorate.base.json.JsonObject;
import java.util.List;
import java.util.OptionalDouble;

/** A figure of a run, and where the run's JSON has it. */
enum Metric {
  THROUGHPUT("answers-per-second", 1, "answers-per-second"),
  OFFERED("offered-per-second", 1, "offered-per-second"),
  MEAN("mean-ms", 1e6, "latency-ns", "mean"),
  P50("p50-ms", 1e6, "latency-ns", "p50"),
  P90("p90-ms", 1e6, "latency-ns", "p90"),
  P99("p99-ms", 1e6, "latency-ns", "p99"),
  P999("p99.9-ms", 1e6, "latency-ns", "p99.9"),
  MAX("max-ms", 1e6, "latency-ns", "max"),
  LONGEST_WAIT("longest-wait-ms", 1e6, "longest-wait-ns"),
  REQUESTS("requests-measured", 1, "measured", "requests"),
  UNANSWERED("requests-unanswered", 1, "measured", "unanswered"),
  REFUSED("requests-refused", 1, "measured", "refused"),
  RETRIES("retries", 1, "retries"),
  REPEATED("messages-repeated", 1, "messages-repeated"),
  FRAMES_LOST("frames-lost", 1, "frames-lost"),
  MESSAGES("messages-per-request", 1, "messages-per-request"),
  BUSY("busy-percent", 0.01, "busiest", "busy-share");

  /** Its name in CSV files, with its unit. */
  final String column;

  private final double divisor;

  @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
  private final List<String> keys;

  Metric(String column, double divisor, String... keys) {
    this.column = column;
    this.divisor = divisor;
    this.keys = List.of(keys);
  }

  /** Empty if the run could not measure it. */
  OptionalDouble in(JsonObject summary) {
    if (keys.getFirst().equals("latency-ns") && !hasAnswers(summary)) {
      return OptionalDouble.empty();
    }
    JsonObject table = summary;
    for (String key : keys.subList(0, keys.size() - 1)) {
      if (!table.has(key)) {
        return OptionalDouble.empty();
      }
      table = table.object(key);
    }
    return table.has(keys.getLast())
        ? OptionalDouble.of(table.fraction(keys.getLast()) / divisor)
        : OptionalDouble.empty();
  }

  /** If no request was served, a run's latencies are all 0. */
  private static boolean hasAnswers(JsonObject summary) {
    return UNANSWERED.in(summary).orElse(0) + REFUSED.in(summary).orElse(0)
        < REQUESTS.in(summary).orElse(0);
  }
}
