package io.quorate.cli.sweep;

import io.quorate.cli.plot.Range;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The runs of one point by one driver.
 *
 * @param samples at least one, by seed
 */
record PointResult(List<Sample> samples) {

  Grid.Point point() {
    return samples.getFirst().point();
  }

  Driver driver() {
    return samples.getFirst().driver();
  }

  /** The first run with the worst verdict. */
  Sample worst() {
    return samples.stream().max(Comparator.comparing(Sample::verdict)).orElseThrow();
  }

  boolean isOverloaded() {
    return samples.stream().anyMatch(Sample::isOverloaded);
  }

  /** Over the runs that have this figure. */
  Optional<Range> range(Metric metric) {
    return Range.of(samples.stream().flatMapToDouble(each -> each.figure(metric).stream()));
  }

  /** The sum of a count over the runs. */
  double total(Metric metric) {
    return samples.stream().mapToDouble(each -> each.figure(metric).orElse(0)).sum();
  }

  long intervalNs() {
    return samples.stream().mapToLong(Sample::intervalNs).max().orElseThrow();
  }

  /** Answers a second in each interval, over the runs that reached the interval. */
  List<Range> overTime() {
    return ranges(samples.stream().map(Sample::overTime).toList());
  }

  /** The latencies at 0 to 100 per cent; empty if no run has any. */
  List<Range> percentilesMs() {
    return ranges(samples.stream().map(Sample::percentilesMs).toList());
  }

  List<String> hosts() {
    return samples.stream().flatMap(each -> each.hosts().stream()).distinct().toList();
  }

  Optional<Range> latencyMs(String host, String figure) {
    return Range.of(samples.stream().flatMapToDouble(each -> each.latencyMs(host, figure)));
  }

  private static List<Range> ranges(List<List<Double>> runs) {
    return IntStream.range(0, runs.stream().mapToInt(List::size).max().orElseThrow())
        .mapToObj(at ->
            Range.of(runs.stream().filter(run -> at < run.size()).mapToDouble(run -> run.get(at))))
        .map(Optional::orElseThrow)
        .toList();
  }
}
