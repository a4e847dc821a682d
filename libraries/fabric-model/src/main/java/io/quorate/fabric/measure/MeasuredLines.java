package io.quorate.fabric.measure;

import static io.quorate.fabric.report.Line.counted;
import static io.quorate.fabric.report.Line.object;
import static io.quorate.fabric.report.RunLines.ms;

import io.quorate.base.file.Units;
import io.quorate.base.text.Printable;
import io.quorate.check.history.History;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** A {@link Measurement} as lines of a summary. A figure that was not measured is left out. */
public final class MeasuredLines {

  /** The labels of the counts and the lines, in their order. */
  public static final List<Label> LABELS =
      List.of(
          Label.OPERATIONS,
          Label.REFUSED,
          Label.MEASURED,
          Label.OFFERED,
          Label.THROUGHPUT,
          Label.LATENCY,
          Label.OVERLOAD,
          Label.OVER_TIME,
          Label.LONGEST_WAIT);

  /** The JSON keys of the counts and the lines. */
  public static final List<String> KEYS =
      List.of(
          "operations",
          "answered",
          "retries",
          "refused",
          "first-refusal",
          "measured",
          "offered-per-second",
          "never-sent",
          "waited-for-process",
          "sent-late-ns",
          "answers-per-second",
          "latency-ns",
          "latency-percentiles-ns",
          "latency-by-host-ns",
          "overloaded",
          "overload",
          "over-time",
          "longest-wait-ns");

  private static final MathContext DIGITS = new MathContext(7);

  private static final int REFUSAL_CHARS_MAX = 80;

  private final Measurement of;

  private MeasuredLines(Measurement of) {
    this.of = of;
  }

  public static List<Line> of(Measurement measurement) {
    return new MeasuredLines(measurement).lines();
  }

  /** The counts over the whole run, under the keys that the simulator has for them. */
  public static Map<String, Object> counts(Measurement measurement, long retries) {
    long operations = measurement.load.histories().stream().mapToLong(History::size).sum();
    return object("operations", operations, "answered", measurement.answered, "retries", retries);
  }

  private List<Line> lines() {
    OpenLoop loop = of.openLoop();
    boolean hasRequests = of.load.histories().stream().anyMatch(each -> each.size() > 0);
    long waitNs = of.longestWaitNs();
    return List.of(
        refused(),
        measured(hasRequests).with("refused", of.refusedInRun),
        loop == null || of.requests() == 0 ? Line.NONE : offered(loop),
        of.requests() == 0 ? Line.NONE : throughput(),
        of.requests() == 0 ? Line.field("latency-ns", latencies()) : latency(),
        loop == null ? Line.NONE : overload(loop),
        overTime(),
        Line.of(Label.LONGEST_WAIT, ms(waitNs) + " ms")
            .with("longest-wait-ns", waitNs)
            .when(hasRequests));
  }

  private Line refused() {
    String first = of.firstRefusal;
    if (first == null) {
      return Line.NONE;
    }
    String shown =
        Printable.visible(first.substring(0, Math.min(first.length(), REFUSAL_CHARS_MAX)));
    return Line.format(
            Label.REFUSED,
            "%s of the answers, which throughput and latency leave out; the first was \"%s\"",
            of.refusedInRun,
            shown)
        .with("first-refusal", shown);
  }

  private Line measured(boolean hasRequests) {
    Window window = of.window;
    if (of.requests() == 0) {
      String why = hasRequests ? "no request was sent after the warm-up" : "no request is known";
      return Line.of(Label.MEASURED, "nothing: " + why);
    }
    List<String> unserved = new ArrayList<>();
    if (of.refused() > 0) {
      unserved.add(of.refused() + " refused");
    }
    if (of.unanswered() > 0) {
      unserved.add(of.unanswered() + " without an answer");
    }
    return Line.format(
            Label.MEASURED,
            "%s from %.3f s to %.3f s%s",
            counted(of.requests(), "request"),
            window.fromNs() / 1e9,
            window.toNs() / 1e9,
            unserved.isEmpty() ? "" : ", of these " + String.join(" and ", unserved))
        .with(
            "measured",
            object(
                "from-ns", window.fromNs(),
                "to-ns", window.toNs(),
                "requests", of.requests(),
                "unanswered", of.unanswered(),
                "refused", of.refused()));
  }

  private Line offered(OpenLoop loop) {
    StringBuilder text = new StringBuilder(rate(loop.offeredPerSecond()) + " requests a second");
    Durations delays = loop.delays();
    boolean isLive = of.load.kind() == Load.Kind.LIVE && delays.count() > 0;
    long p50Ns = delays.percentileNs(50);
    long p99Ns = delays.percentileNs(99);
    if (isLive) {
      text.append("; sent late by p50 %s ms, p99 %s".formatted(ms(p50Ns), ms(p99Ns)));
    }
    if (loop.waited() > 0) {
      text.append(
          "; %s waited for a process, of which a host has at most %s"
              .formatted(loop.waited(), loop.processesMax()));
    }
    if (loop.neverSent() > 0 && !of.isOverloaded()) {
      text.append("; ").append(loop.neverSent()).append(" were never sent");
    }
    return Line.of(Label.OFFERED, text.toString())
        .with("offered-per-second", rounded(loop.offeredPerSecond()))
        .with("never-sent", loop.neverSent())
        .with("waited-for-process", loop.waited())
        .with("sent-late-ns", isLive ? object("p50", p50Ns, "p99", p99Ns) : null);
  }

  private Line throughput() {
    double rate = of.answersPerSecond();
    if (rate == 0 && of.served() > 0) {
      return Line.of(Label.THROUGHPUT, "not measured: all answers came after the end of the load");
    }
    return Line.of(Label.THROUGHPUT, rate(rate) + " answers a second")
        .with("answers-per-second", rounded(rate));
  }

  private Line latency() {
    if (of.served() == 0) {
      String why =
          of.sentInWindow == 0
              ? "not measured: the clients were still sending the requests of the warm-up"
              : of.refused() > 0 ? "no answers but refusals" : "no answers";
      return Line.of(Label.LATENCY, why).with("latency-ns", latencies());
    }
    List<String> notes = new ArrayList<>();
    notes.add(of.load.kind() == Load.Kind.LIVE ? "real time" : "virtual time");
    if (of.load.isOpenLoop()) {
      notes.add("from the planned time");
    }
    if (of.unanswered() > 0) {
      notes.add("leaves out " + counted(of.unanswered(), "request") + " without an answer");
    }
    return Line.format(
            Label.LATENCY,
            "p50 %s ms, p90 %s, p99 %s, p99.9 %s, max %s, mean %s (%s)",
            ms(of.latencyNs(50)),
            ms(of.latencyNs(90)),
            ms(of.latencyNs(99)),
            ms(of.latencyNs(99.9)),
            ms(of.latencyNs(100)),
            ms(of.meanLatencyNs()),
            String.join("; ", notes))
        .with("latency-ns", latencies())
        .with(
            "latency-percentiles-ns",
            IntStream.rangeClosed(0, 100).mapToObj(of::latencyNs).toList())
        .with("latency-by-host-ns", latenciesByHost());
  }

  private Map<String, Object> latenciesByHost() {
    Map<String, Object> byHost = new LinkedHashMap<>();
    of.latenciesByHost()
        .forEach((host, ns) ->
            byHost.put(
                host,
                object(
                    "requests", ns.count(),
                    "p50", ns.percentileNs(50),
                    "p99", ns.percentileNs(99),
                    "mean", ns.meanNs())));
    return byHost;
  }

  /** Scripts of earlier releases read this key of every run, so it has zeros without an answer. */
  private Map<String, Object> latencies() {
    return object(
        "p50", of.latencyNs(50),
        "p90", of.latencyNs(90),
        "p99", of.latencyNs(99),
        "p99.9", of.latencyNs(99.9),
        "max", of.latencyNs(100),
        "mean", of.meanLatencyNs());
  }

  private static Line overload(OpenLoop loop) {
    String why =
        switch (loop.overload()) {
          case NONE -> "";
          case SERVICE -> "the service's answers fell behind the offer, and the backlog grew";
          case PROCESSES ->
              "the clients ran out of processes, %s on each host, though the service kept its speed"
                  .formatted(loop.processesMax());
          case SCHEDULE ->
              "the clients could not keep their schedule, so the figures are not the service's";
        };
    if (why.isEmpty()) {
      return Line.field("overloaded", false);
    }
    return Line.of(
            Label.OVERLOAD, why + "; " + counted(loop.neverSent(), "request") + " never sent")
        .with("overloaded", true)
        .with("overload", loop.overload().name().toLowerCase(Locale.ROOT));
  }

  private Line overTime() {
    List<Long> answers = of.answersOverTime();
    Long intervalNs = of.options.intervalNs();
    if (intervalNs == null || answers.isEmpty()) {
      return Line.NONE;
    }
    boolean isCut = answers.size() * intervalNs < of.load.durationNs();
    return Line.format(
            Label.OVER_TIME,
            "%s to %s answers in each of %s%s of %s; the JSON lists them",
            Collections.min(answers),
            Collections.max(answers),
            isCut ? "the first " : "",
            counted(answers.size(), "interval"),
            Units.time(intervalNs))
        .with(
            "over-time",
            object(
                "interval-ns",
                intervalNs,
                "answers",
                answers,
                "faults",
                FaultSpans.in(of.load.histories().getFirst())));
  }

  private static String rate(double perSecond) {
    return String.format(Locale.ROOT, perSecond < 100 ? "%.2f" : "%.0f", perSecond);
  }

  private static double rounded(double rate) {
    return BigDecimal.valueOf(rate).round(DIGITS).doubleValue();
  }
}
