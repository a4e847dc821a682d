package io.quorate.cli.sweep;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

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

  /** The latencies that a summary has for each client host. */
  static final List<String> OF_HOST = List.of("p50", "p99", "mean");

  private static final String PERCENTILES = "latency-percentiles-ns";
  private static final String BY_HOST = "latency-by-host-ns";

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

  /** Every number that a table or a plot shows. */
  DoubleStream figures() {
    return Stream.of(
            Stream.of(Metric.values()).flatMapToDouble(each -> figure(each).stream()),
            Stream.concat(percentilesMs().stream(), overTime().stream()).mapToDouble(each -> each),
            hosts().stream()
                .flatMapToDouble(
                    host -> OF_HOST.stream().flatMapToDouble(each -> latencyMs(host, each))),
            DoubleStream.of((double) intervalNs()))
        .flatMapToDouble(each -> each);
  }

  boolean hasFaults() {
    return summary.has("faults") && summary.number("faults") > 0;
  }

  boolean hasMemberHosts() {
    return summary.has("member-hosts") && !summary.texts("member-hosts").isEmpty();
  }

  /** Empty if the run has no directory. */
  String directory() {
    return summary.has("directory") ? summary.text("directory") : "";
  }

  /** The member or server with the most work; empty if the run does not say. */
  String busiest() {
    return summary.has("busiest") ? summary.object("busiest").text("node") : "";
  }

  /** The latencies at 0 to 100 per cent; empty if there are none. */
  List<Double> percentilesMs() {
    return summary.has(PERCENTILES)
        ? summary.numbers(PERCENTILES).stream().map(ns -> ns / 1e6).toList()
        : List.of();
  }

  /** The client hosts that were served. */
  List<String> hosts() {
    return summary.has(BY_HOST)
        ? summary.object(BY_HOST).names().stream().filter(summary.object(BY_HOST)::has).toList()
        : List.of();
  }

  /** One of {@link #OF_HOST}, unless the client host was not served. */
  DoubleStream latencyMs(String host, String figure) {
    return summary.has(BY_HOST) && summary.object(BY_HOST).has(host)
        ? DoubleStream.of(summary.object(BY_HOST).object(host).number(figure) / 1e6)
        : DoubleStream.empty();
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
