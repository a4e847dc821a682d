package io.quorate.fabric.collector;

import io.quorate.fabric.export.FlowId;
import io.quorate.fabric.export.Rate;
import io.quorate.fabric.export.Sample;
import io.quorate.fabric.export.Statistic;
import io.quorate.fabric.export.Statistics;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sums samples by their key. Those whose rate may still come are summed apart, and weighted only
 * when the rows are read.
 */
final class FlowTotals {
  /** Further flows are summed under {@link #OTHERS}. */
  static final int FLOWS_MAX = 100_000;

  /** Further sums are weighted at once, by what is known then. */
  private static final int UNWEIGHTED_MAX = 2 * FLOWS_MAX;

  private static final Sample.Key OTHERS =
      new Sample.Key("*", "*", FlowId.ANY, "", Sample.Layer.FRAME);

  private static final class Sums {
    final Estimator weighted = new Estimator();
    @Nullable Map<Rate, Estimator> unweighted;

    Estimator estimate() {
      Estimator all = new Estimator();
      all.add(weighted);
      if (unweighted != null) {
        unweighted.forEach(
            (rate, sum) -> all.add(sum, rate.oneIn(), rate.basis() != Rate.Basis.UNKNOWN));
      }
      return all;
    }
  }

  private final Map<Sample.Key, Sums> flows = new LinkedHashMap<>();
  private final Statistics statistics;
  private int unweightedCount;

  FlowTotals(Statistics statistics) {
    this.statistics = statistics;
  }

  void add(Sample.Key key, Sample sample) {
    Rate rate = sample.rate();
    if (rate == null) {
      sums(key).weighted.add(sample, sample.oneIn());
    } else {
      Estimator one = new Estimator();
      one.add(sample, 1);
      add(sums(key), rate, one);
    }
  }

  /** Moves all sums of another table here. */
  void takeAll(FlowTotals other) {
    other.flows.forEach((key, from) -> {
      Sums to = sums(key);
      to.weighted.add(from.weighted);
      if (from.unweighted != null) {
        from.unweighted.forEach((rate, sum) -> add(to, rate, sum));
      }
    });
    other.flows.clear();
    other.unweightedCount = 0;
  }

  private void add(Sums to, Rate rate, Estimator unweighted) {
    Estimator known = to.unweighted == null ? null : to.unweighted.get(rate);
    if (known != null) {
      known.add(unweighted);
    } else if (unweightedCount < UNWEIGHTED_MAX) {
      unweightedCount++;
      to.unweighted = to.unweighted == null ? new LinkedHashMap<>(2) : to.unweighted;
      to.unweighted.put(rate, unweighted);
    } else {
      boolean stated = rate.basis() == Rate.Basis.STATED;
      statistics.add(Statistic.FORGOTTEN, stated ? 0 : 1);
      to.weighted.add(unweighted, rate.oneIn(), stated);
    }
  }

  private Sums sums(Sample.Key key) {
    Sums known = flows.get(key);
    if (known != null) {
      return known;
    }
    boolean full = flows.size() >= FLOWS_MAX;
    if (full) {
      statistics.add(Statistic.OVER_LIMIT, 1);
    }
    return flows.computeIfAbsent(full ? OTHERS : key, _ -> new Sums());
  }

  /** Most packets first, then most bytes. */
  List<Collector.Row> rows() {
    return flows.entrySet().stream()
        .map(each -> new Collector.Row(each.getKey(), each.getValue().estimate()))
        .sorted(
            Comparator.<Collector.Row>comparingDouble(row -> -row.traffic().packets().value())
                .thenComparingDouble(row -> -row.traffic().bytes().value()))
        .toList();
  }
}
