package io.quorate.fabric.run;

import io.quorate.check.history.History;
import io.quorate.check.judge.HistoryJudge;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.TimedMoment;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.measure.Measurement;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.sampling.SamplerResult;
import io.quorate.fabric.tally.SwitchTally;
import io.quorate.sim.NodeWork;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of a run.
 *
 * @param digest of everything that could be observed; equal digests mean equal runs
 * @param violations invariants that did not hold, in the order in which they were noticed; of many
 *     the first {@link #VIOLATIONS_MAX}
 * @param services verdict and history of each of the fabric's services, in their order; empty for a
 *     plain network, which has no {@link #verdict} and no {@link #history}
 * @param counts figures, by name; see {@link Figure}
 * @param latency of the answered requests after the warm-up, as in {@link #measurement}
 * @param failOvers how long clients waited when a leader was lost
 * @param drops packets and frames that programs did not pass on, by reason. Keys that begin with
 *     {@code frames lost:} have the cause and place of what the network lost
 * @param flows what each flow entry has counted since the first frame that a client sent
 * @param troubles what needs an operator, a sentence each: stuck members, or apps' warnings
 * @param moments what happened that a fault could have waited for, in its order
 * @param samplers the estimate and true count of each of the fabric's samplers
 * @param work of each member and server that had a message
 * @param measuring the warm-up and the interval of {@link #latency} and {@link #measurement}
 */
public record RunResult(
    long digest,
    List<Violation> violations,
    List<ServiceVerdict> services,
    Map<Figure, Long> counts,
    Latencies latency,
    FailOvers failOvers,
    Map<String, Long> drops,
    List<SwitchTally> flows,
    List<String> troubles,
    List<TimedMoment> moments,
    List<SamplerResult> samplers,
    List<NodeWork> work,
    MeasureOptions measuring) {

  /** Violations that are kept; one event may cause thousands. */
  public static final int VIOLATIONS_MAX = 10;

  public RunResult {
    violations = List.copyOf(violations);
    services = List.copyOf(services);
    flows = List.copyOf(flows);
    troubles = List.copyOf(troubles);
    moments = List.copyOf(moments);
    samplers = List.copyOf(samplers);
    work = List.copyOf(work);
    counts = Collections.unmodifiableMap(new TreeMap<>(counts));
    drops = Collections.unmodifiableMap(new TreeMap<>(drops));
  }

  /** Virtual nanoseconds from a request's planned or first sending to its first answer. */
  public record Latencies(long p50Ns, long p90Ns, long p99Ns, long p999Ns, long maxNs) {}

  public enum Outcome {
    /**
     * The run found no violation. A run in which no client got a reply also has this outcome, so a
     * report must check separately that the run has tested something.
     */
    FINE,
    /** An invariant did not hold or the history is not linearizable. */
    VIOLATION,
    /**
     * No invariant was violated, but a fault or request was left out, the checker's budget ended,
     * or a saturation did not.
     */
    UNKNOWN
  }

  /** On all histories: an invalid one if there is one, else an unknown one, else the first. */
  public Verdict verdict() {
    Verdict worst = services.getFirst().verdict();
    for (ServiceVerdict each : services) {
      boolean worse =
          each.verdict() instanceof Verdict.Invalid
              || (each.verdict() instanceof Verdict.Unknown
                  && (worst instanceof Verdict.Valid || HistoryJudge.hasCheckedNothing(worst)));
      worst = worse && !(worst instanceof Verdict.Invalid) ? each.verdict() : worst;
    }
    return worst;
  }

  /** The clients' requests to the first service, and their answers. */
  public History history() {
    return services.getFirst().history();
  }

  static final String LEFT_OUT =
      "the run ended before it had all its faults and requests; lengthen it, or leave those out";

  static final String SATURATED =
      "the costs kept a member or a server saturated after healing, so liveness is unknown;"
          + " lengthen the timeouts, or lower the load";

  public Outcome outcome() {
    boolean isWhole = count(Figure.FAULTS_LEFT_OUT) + count(Figure.REQUESTS_LEFT_OUT) == 0;
    return checked() == Outcome.FINE && !isWhole ? Outcome.UNKNOWN : checked();
  }

  /** The outcome of the checks alone, whatever the run has left out. */
  public Outcome checked() {
    if (!violations.isEmpty()) {
      return Outcome.VIOLATION;
    }
    if (services.isEmpty()) {
      return Outcome.FINE;
    }
    Outcome finished = count(Figure.SATURATED) == 0 ? Outcome.FINE : Outcome.UNKNOWN;
    return switch (verdict()) {
      case Verdict.Valid valid -> finished;
      case Verdict.Invalid invalid -> Outcome.VIOLATION;
      case Verdict.Unknown unknown ->
          HistoryJudge.hasCheckedNothing(unknown) ? finished : Outcome.UNKNOWN;
    };
  }

  /** Why the run was not fine, a line each; empty if it was. */
  public List<String> problems() {
    return switch (outcome()) {
      case FINE -> List.of();
      case UNKNOWN ->
          List.of(
              checked() == Outcome.FINE
                  ? LEFT_OUT
                  : count(Figure.SATURATED) == 0 ? "the checker's budget was spent" : SATURATED);
      case VIOLATION ->
          violations.isEmpty()
              ? verdict().explanation().lines().toList()
              : violations.stream().map(each -> each.invariant() + ": " + each.what()).toList();
    };
  }

  /** Counts what the scenario asks for, and this run did not have. A violation ends a run early. */
  RunResult withLeftOut(Scenario scenario) {
    if (!violations.isEmpty()) {
      return this;
    }
    long faults = Disturbances.others(scenario.faults()).size() - count(Figure.FAULTS);
    long requests =
        counts.containsKey(Figure.OPERATIONS)
            ? RunLines.requests(scenario.workload(), scenario.fabric()) - count(Figure.OPERATIONS)
            : 0;
    Map<Figure, Long> all = new TreeMap<>(counts);
    if (faults > 0) {
      all.put(Figure.FAULTS_LEFT_OUT, faults);
    }
    if (requests > 0) {
      all.put(Figure.REQUESTS_LEFT_OUT, requests);
    }
    return new RunResult(
        digest,
        violations,
        services,
        all,
        latency,
        failOvers,
        drops,
        flows,
        troubles,
        moments,
        samplers,
        work,
        measuring);
  }

  /** The throughput, latencies and waits of this run of the scenario. */
  public Measurement measurement(Scenario scenario) {
    return MeasuredRuns.measure(scenario, services, counts, measuring);
  }

  /**
   * Returns this run of the scenario with another warm-up than the first tenth of the load.
   *
   * @throws io.quorate.base.file.BadFile unless the warm-up is shorter than the scenario
   */
  public RunResult withWarmUp(Scenario scenario, Duration warmUp) {
    MeasureOptions options = new MeasureOptions(warmUp.toNanos(), measuring.intervalNs());
    return MeasuredRuns.with(options.fitting(scenario.durationNs()), scenario, this);
  }

  /**
   * Returns this run of the scenario with its answers counted in intervals of this length.
   *
   * @throws io.quorate.base.file.BadFile if that makes more than 10,000 intervals
   */
  public RunResult withInterval(Scenario scenario, Duration interval) {
    MeasureOptions options = new MeasureOptions(measuring.warmUpNs(), interval.toNanos());
    return MeasuredRuns.with(options.fitting(scenario.durationNs()), scenario, this);
  }

  public long count(Figure figure) {
    return counts.getOrDefault(figure, 0L);
  }

  /** The digest as people compare it: 16 hexadecimal digits. */
  public String digestText() {
    return String.format(Locale.ROOT, "%016x", digest);
  }
}
