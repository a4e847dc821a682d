package io.quorate.fabric.measure;

import io.quorate.fabric.measure.RequestTimes.Request;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.scenario.ClientWait;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a run, over all its services. A request is measured if it was planned between the
 * end of the warm-up and the end of the load, whenever its answer came. Not thread-safe.
 */
public final class Measurement {

  final Load load;
  final MeasureOptions options;
  final List<RequestTimes> services;
  final Window window;
  private final Durations latencies;
  long answered;
  long refusedInRun;
  @Nullable String firstRefusal;
  long sentInWindow;
  private long refusedInWindow;
  private @Nullable OpenLoop openLoop;

  Measurement(Load load, MeasureOptions options) {
    this.load = load;
    this.options = options;
    this.services =
        IntStream.range(0, load.histories().size())
            .mapToObj(service -> new RequestTimes(load, service))
            .toList();
    this.window = Window.of(load, services, options);
    LongStream.Builder latenciesNs = LongStream.builder();
    forEach(each -> {
      answered += each.isAnswered() ? 1 : 0;
      if (each.refusal() != null && refusedInRun++ == 0) {
        firstRefusal = each.refusal();
      }
      if (window.hasRequest(each.plannedNs())) {
        sentInWindow++;
        if (each.isServed()) {
          latenciesNs.add(each.latencyNs());
        } else if (each.isAnswered()) {
          refusedInWindow++;
        }
      }
    });
    this.latencies = new Durations(latenciesNs);
  }

  private void forEach(Consumer<Request> visitor) {
    services.forEach(each -> each.forEach(visitor));
  }

  /** Null without a rate. Computed on demand, since campaigns need only the latencies. */
  @Nullable OpenLoop openLoop() {
    if (openLoop == null && load.isOpenLoop() && window.ns() > 0) {
      openLoop = new OpenLoop(services, window);
    }
    return openLoop;
  }

  /** The measured requests, answered or not. */
  public long requests() {
    OpenLoop loop = openLoop();
    return sentInWindow + (loop == null ? 0 : loop.unsentInWindow());
  }

  /** The measured requests that were given up, open at the end, or never sent. */
  public long unanswered() {
    return requests() - served() - refused();
  }

  /** The measured requests whose answer was an error. */
  public long refused() {
    return refusedInWindow;
  }

  /** The other measured requests. The latencies are theirs. */
  public long served() {
    return latencies.count();
  }

  /** The exact percentile by nearest rank; 0 if no measured request was served. */
  public long latencyNs(double percent) {
    return latencies.percentileNs(percent);
  }

  public long meanLatencyNs() {
    return latencies.meanNs();
  }

  /** The latencies of the served requests of each known client host. */
  Map<String, Durations> latenciesByHost() {
    Map<String, LongStream.Builder> latenciesNs = new LinkedHashMap<>();
    for (RequestTimes service : services) {
      service.forEach(each -> {
        if (window.hasRequest(each.plannedNs()) && each.isServed()) {
          latenciesNs
              .computeIfAbsent(service.host(each), _ -> LongStream.builder())
              .add(each.latencyNs());
        }
      });
    }
    Map<String, Durations> byHost = new TreeMap<>();
    latenciesNs.forEach((host, ns) -> byHost.put(host, new Durations(ns)));
    byHost.remove("");
    return byHost;
  }

  /** Refusals do not count. */
  public double answersPerSecond() {
    OpenLoop loop = openLoop();
    if (loop == null) {
      return AnswerRate.ofClosedLoop(services, window);
    }
    return loop.overload() == OpenLoop.Overload.SERVICE
        ? AnswerRate.ofOverload(services, window)
        : AnswerRate.ofOpenLoop(services, window);
  }

  /** The rate that was really planned in the window; 0 without a rate. */
  public double offeredPerSecond() {
    OpenLoop loop = openLoop();
    return loop == null ? 0 : loop.offeredPerSecond();
  }

  public boolean isOverloaded() {
    OpenLoop loop = openLoop();
    return loop != null && loop.overload() != OpenLoop.Overload.NONE;
  }

  /**
   * Over the whole run. A request that never got an answer counts until the end of the load, since
   * the time that a run allows for healing says nothing about the service.
   */
  public long longestWaitNs() {
    long loadEndNs = Math.min(load.durationNs(), load.endNs());
    if (!load.isOpenLoop()) {
      return load.histories().stream()
          .flatMap(each -> ClientWait.in(each, loadEndNs, (_, _, _) -> {}).stream())
          .mapToLong(ClientWait::ns)
          .max()
          .orElse(0);
    }
    OpenLoop loop = openLoop();
    long[] longestNs = {loop == null ? 0 : loop.unsentWaitNs()};
    forEach(each -> {
      long endNs = each.endedNs() == RequestTimes.NEVER ? loadEndNs : each.endedNs();
      longestNs[0] = Math.max(longestNs[0], endNs - each.plannedNs());
    });
    return longestNs[0];
  }

  /**
   * The answers in each whole interval from 0 to the end of the load; empty if no interval was
   * given. A shorter last one would look like a fall of the rate.
   */
  public List<Long> answersOverTime() {
    Long intervalNs = options.intervalNs();
    if (intervalNs == null) {
      return List.of();
    }
    long intervals = window.toNs() / intervalNs;
    long[] counts = new long[Math.clamp(intervals, 0, MeasureOptions.INTERVALS_MAX)];
    long endNs = counts.length * intervalNs;
    forEach(each -> {
      if (each.isServed() && each.endedNs() < endNs) {
        counts[(int) (each.endedNs() / intervalNs)]++;
      }
    });
    return Arrays.stream(counts).boxed().toList();
  }

  /** The figures as a JSON object, with the keys of {@code quorate run --json}. */
  public String json() {
    return report().json();
  }

  /** The figures as the lines of a summary. */
  @Override
  public String toString() {
    return report().text();
  }

  private Report report() {
    return new Report(RunOutcome.FINE, true, MeasuredLines.of(this));
  }
}
