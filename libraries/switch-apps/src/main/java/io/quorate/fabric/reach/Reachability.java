package io.quorate.fabric.reach;

import io.quorate.fabric.Fabric;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** For each probe, whether it was answered. */
public record Reachability(SequencedMap<ReachProbe, Boolean> results) {

  public Reachability {
    results = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(results));
  }

  /**
   * The results that the fabric's {@code expect} demands; probes that no rule covers are absent.
   */
  public static Reachability expected(Fabric fabric) {
    SequencedMap<ReachProbe, Boolean> results = new LinkedHashMap<>();
    for (ReachProbe probe : ReachProbe.all(fabric)) {
      fabric.expect().reversed().stream()
          .filter(probe::isCoveredBy)
          .findFirst()
          .ifPresent(rule -> results.put(probe, rule.reach()));
    }
    return new Reachability(results);
  }

  /** False also for a probe that was not sent. */
  public boolean reached(ReachProbe probe) {
    return results.getOrDefault(probe, false);
  }

  /** Compares every probe of the reference; one that is absent here counts as not reached. */
  public List<Difference> differencesFrom(Reachability reference) {
    return reference.results.keySet().stream()
        .filter(probe -> reached(probe) != reference.reached(probe))
        .map(probe -> new Difference(probe, reached(probe)))
        .toList();
  }

  /** Like {@code 28 of 30 probes answered}. */
  public String summary() {
    return Collections.frequency(results.values(), true)
        + " of "
        + results.size()
        + " probes answered";
  }

  /** A table with a row for each sender and a column for each destination. */
  public List<String> matrix() {
    Map<String, ReachProbe> columns = new LinkedHashMap<>();
    results.keySet().forEach(probe -> columns.putIfAbsent(probe.destination(), probe));
    List<String> order = List.copyOf(columns.keySet());
    List<String> senders =
        results.keySet().stream()
            .map(ReachProbe::from)
            .distinct()
            .sorted(Comparator.comparingInt(order::indexOf))
            .toList();
    List<StringBuilder> lines =
        Stream.concat(Stream.of("from \\ to", ""), senders.stream())
            .map(StringBuilder::new)
            .toList();
    for (ReachProbe column : columns.values()) {
      int start = lines.stream().mapToInt(StringBuilder::length).max().orElse(0) + 2;
      lines.forEach(line -> line.repeat(' ', start - line.length()));
      lines.get(0).append(column.to());
      lines.get(1).append(Objects.toString(column.port(), ""));
      for (int row = 0; row < senders.size(); row++) {
        Boolean reached = results.get(new ReachProbe(senders.get(row), column.to(), column.port()));
        lines.get(row + 2).append(reached == null ? "-" : reached ? "ok" : "X");
      }
    }
    return lines.stream()
        .map(line -> line.toString().stripTrailing())
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /** The {@linkplain ReachProbe#document document} of each probe. */
  public List<Map<String, Object>> documents() {
    return results.keySet().stream().map(probe -> probe.document(reached(probe))).toList();
  }
}
