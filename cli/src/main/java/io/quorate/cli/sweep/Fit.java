package io.quorate.cli.sweep;

import io.quorate.fabric.Costs;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The costs that a live sweep has measured for its predictions.
 *
 * @param delays null if they could not be measured
 * @param points those that the fit has used, whose predictions therefore prove nothing
 * @param notes what casts doubt on the fit
 */
public record Fit(@Nullable Delays delays, List<Grid.Point> points, List<String> notes) {

  /** That of a simulated sweep. */
  public static final Fit NONE = new Fit(null, List.of(), List.of());

  /** A repeated run may differ by this share. */
  private static final double DRIFT_MAX = 0.1;

  private static final long PROBE_NS = 100_000;
  private static final long US = 1_000;
  private static final double MS = 1e6;

  /** What a real network adds to the latencies of its links: on each link, and once. */
  public record Delays(long linkNs, long clientNs) {}

  /** By how much a live p50 exceeds the simulated one, and how many links a request passes. */
  private record Gap(double ns, double links) {}

  /**
   * Fits the delays to the first two runs of {@link PointCommands#fitting}.
   *
   * @param simulator predicts the run with this index
   */
  public static Fit of(
      List<Sample> live, List<Grid.Point> points, BiFunction<Integer, Delays, Sample> simulator) {
    List<Gap> gaps = new ArrayList<>();
    for (int at = 0; at < 2; at++) {
      OptionalDouble real = p50Ns(live.get(at));
      if (real.isEmpty()) {
        return failed(live.get(at));
      }
      Sample free = simulator.apply(at, new Delays(0, 0));
      Sample probed = simulator.apply(at, new Delays(PROBE_NS, 0));
      if (p50Ns(free).isEmpty() || p50Ns(probed).isEmpty()) {
        return failed(p50Ns(free).isEmpty() ? free : probed);
      }
      double freeNs = p50Ns(free).orElseThrow();
      gaps.add(
          new Gap(real.orElseThrow() - freeNs, (p50Ns(probed).orElseThrow() - freeNs) / PROBE_NS));
    }
    return new Fit(solve(gaps.getFirst(), gaps.getLast()), points, List.of());
  }

  /** The line through both gaps, or the nearest one without a negative cost. */
  private static Delays solve(Gap near, Gap far) {
    double further = far.links - near.links;
    double linkNs = further < 1 ? 0 : Math.max(0, (far.ns - near.ns) / further);
    double clientNs = (near.ns + far.ns - linkNs * (near.links + far.links)) / 2;
    if (clientNs < 0) {
      linkNs = (near.ns + far.ns) / (near.links + far.links);
    }
    return new Delays(rounded(linkNs), rounded(clientNs));
  }

  private static long rounded(double ns) {
    return Math.max(0, Math.round(ns / US)) * US;
  }

  private static OptionalDouble p50Ns(Sample run) {
    return run.verdict() == Sample.Verdict.FINE
        ? run.figure(Metric.P50).stream().map(ms -> ms * MS).findFirst()
        : OptionalDouble.empty();
  }

  private static Fit failed(Sample run) {
    String note =
        "the predictions have only the file's costs, since a run for the fit gave no latency: ";
    return new Fit(null, List.of(), List.of(note + run.command()));
  }

  /** The same fit, with a note if the machine's speed has changed between two equal runs. */
  public Fit checked(Sample first, Sample again) {
    double firstNs = p50Ns(first).orElse(Double.NaN);
    double againNs = p50Ns(again).orElse(Double.NaN);
    if (delays == null || Math.abs(againNs / firstNs - 1) <= DRIFT_MAX) {
      return this;
    }
    String end =
        Double.isNaN(againNs) ? "failed" : String.format(Locale.ROOT, "%.3f ms", againNs / MS);
    String note =
        String.format(
            Locale.ROOT,
            "the machine seems busy, so do not trust the figures: the same run had a p50 of %.3f ms"
                + " at the start, and %s at the end",
            firstNs / MS,
            end);
    return new Fit(delays, points, List.of(note));
  }

  /** The file's costs with the delays, as a line for that file; empty if there are no delays. */
  String line(Costs given) {
    return delays == null
        ? ""
        : new Costs(
                given.member(),
                given.host(),
                given.executeNs(),
                given.hopNs(),
                delays.linkNs,
                delays.clientNs)
            .yaml();
  }
}
