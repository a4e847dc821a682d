package io.quorate.cli.sweep;

import io.quorate.base.json.JsonObject;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a reader must know about a sweep's figures, each fact once. */
final class Notes {

  /** A closed loop's rate is rough if the run is shorter than this many requests of one client. */
  private static final int ROUND_TRIPS_MIN = 10;

  private static final List<Function<Sample, List<String>>> TOPICS =
      List.of(
          Notes::assumptions,
          Notes::ignored,
          Notes::losses,
          Notes::troubles,
          Notes::refusals,
          Notes::gaps,
          run -> run.remarks().stream().filter(each -> !each.equals(run.reason())).toList());

  private Notes() {}

  static List<String> of(Sample run) {
    return TOPICS.stream().flatMap(each -> each.apply(run).stream()).toList();
  }

  static List<String> of(Results results) {
    List<String> notes = new ArrayList<>(results.fit.notes());
    notes.addAll(mixedClients(results.fabric));
    for (Function<Sample, List<String>> topic : TOPICS) {
      Map<String, List<PointResult>> places = new LinkedHashMap<>();
      for (PointResult point : results.points()) {
        point.samples().stream()
            .flatMap(each -> topic.apply(each).stream())
            .distinct()
            .map(each -> point.driver() == results.driver ? each : "prediction: " + each)
            .forEach(each -> places.computeIfAbsent(each, _ -> new ArrayList<>()).add(point));
      }
      places.forEach((note, points) -> notes.add(note + where(points, results)));
    }
    return notes;
  }

  private static List<String> mixedClients(@Nullable Fabric fabric) {
    Stream<Host> hosts = fabric == null ? Stream.of() : fabric.hosts().stream();
    long edges =
        hosts
            .filter(each -> each.role() == Host.Role.CLIENT)
            .map(Host::attachedTo)
            .distinct()
            .count();
    String mixed =
        "percentiles are over the requests of clients at "
            + edges
            + " switches; without a rate, nearer clients send more";
    return edges > 1 ? List.of(mixed) : List.of();
  }

  private static String where(List<PointResult> points, Results results) {
    if (points.size() == results.measured().size()) {
      return "";
    }
    String first = points.getFirst().point().toString();
    return " ("
        + first
        + (points.size() == 1 ? "" : ", and " + (points.size() - 1) + " more")
        + ")";
  }

  private static List<String> assumptions(Sample run) {
    JsonObject summary = run.summary();
    List<String> notes = new ArrayList<>();
    if (summary.has("cost-ns")
        && Stream.of("member", "member-send", "host", "host-send", "execute")
            .allMatch(each -> summary.object("cost-ns").number(each) == 0)) {
      notes.add("processing takes no time, so it does not limit the rate; see the key cost");
    }
    if (summary.has("default-host-links") && !summary.texts("default-host-links").isEmpty()) {
      notes.add(
          "the file gives no link for "
              + String.join(", ", summary.texts("default-host-links"))
              + ", so its link has the default of 20us");
    }
    return notes;
  }

  private static List<String> ignored(Sample run) {
    return run.summary().has("ignored")
        ? run.summary().texts("ignored").stream().map(each -> "ignored: " + each).toList()
        : List.of();
  }

  private static List<String> troubles(Sample run) {
    return run.summary().has("needs-help") ? run.summary().texts("needs-help") : List.of();
  }

  private static List<String> losses(Sample run) {
    return run.summary().has("frames-lost-by-cause")
        ? run.summary().object("frames-lost-by-cause").names().stream()
            .map(each -> "frames were lost; docs/test/runs.md explains the cause " + each)
            .toList()
        : List.of();
  }

  private static List<String> refusals(Sample run) {
    return run.summary().has("first-refusal")
        ? List.of(
            "throughput and latency leave out requests that were refused with \"%s\""
                .formatted(run.summary().text("first-refusal")))
        : List.of();
  }

  private static List<String> gaps(Sample run) {
    if (run.figure(Metric.P50).isEmpty()) {
      // Another line says why such a run has no latency.
      return run.summary().names().isEmpty() || run.figure(Metric.REFUSED).orElse(0) > 0
          ? List.of()
          : List.of(
              "no request after the warm-up was answered; lower the load, or raise --duration");
    }
    JsonObject window = run.summary().object("measured");
    double windowMs = (window.number("to-ns") - window.number("from-ns")) / 1e6;
    List<String> notes = new ArrayList<>();
    if (window.number("unanswered") > 0) {
      notes.add("the latency leaves out requests that got no answer");
    }
    double longestMs = run.figure(Metric.LONGEST_WAIT).orElse(0);
    if (longestMs > window.number("from-ns") / 1e6
        && longestMs > run.figure(Metric.MAX).orElse(longestMs)) {
      notes.add(
          "the longest wait was that of a request that was not measured; see longest-wait-ms");
    }
    if (!run.isOverloaded() && windowMs < ROUND_TRIPS_MIN * run.figure(Metric.P50).orElseThrow()) {
      notes.add(
          "a run lasts fewer than ten round trips, so its figures are rough; raise --duration");
    }
    return notes;
  }
}
