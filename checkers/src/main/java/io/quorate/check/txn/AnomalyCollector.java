package io.quorate.check.txn;

import io.quorate.check.history.History;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects anomalies. All are counted, and the first few of each kind are kept. */
final class AnomalyCollector {
  private static final int KEPT_MAX = 8;

  private final Map<AnomalyKind, List<Anomaly>> kept = new EnumMap<>(AnomalyKind.class);
  private final Map<AnomalyKind, Integer> counts = new EnumMap<>(AnomalyKind.class);
  private final Set<Level> ruledOut = EnumSet.noneOf(Level.class);
  private final List<String> remarks = new ArrayList<>();
  private final History history;
  private boolean assumes;

  AnomalyCollector(History history) {
    this.history = history;
  }

  void add(Anomaly anomaly) {
    List<Anomaly> same = kept.computeIfAbsent(anomaly.kind(), k -> new ArrayList<>());
    if (same.size() < KEPT_MAX) {
      same.add(anomaly);
    }
    counts.merge(anomaly.kind(), 1, Integer::sum);
    ruledOut.addAll(anomaly.kind().ruledOut());
  }

  void add(AnomalyKind kind, List<Integer> operations, String account) {
    add(new Anomaly(kind, operations, List.of(), account));
  }

  /** Adds an anomaly whose description is followed by a listing of its operations. */
  void report(AnomalyKind kind, List<Integer> operations, String account) {
    add(kind, operations, account + Descriptions.list(history, operations));
  }

  void remark(String sentence) {
    if (remarks.size() < KEPT_MAX) {
      remarks.add(sentence);
    }
  }

  /** Records an assumption that the user has not stated, and that therefore forbids a pass. */
  void assume(String sentence) {
    assumes = true;
    remark(sentence);
  }

  boolean hasAssumed() {
    return assumes;
  }

  boolean isEmpty() {
    return counts.isEmpty();
  }

  boolean isRuledOut(Level level) {
    return ruledOut.contains(level);
  }

  /** The anomalies that are kept, the gravest first. */
  List<Anomaly> anomalies() {
    List<Anomaly> all = new ArrayList<>();
    kept.values().forEach(all::addAll);
    return all;
  }

  Map<AnomalyKind, Integer> counts() {
    return counts;
  }

  Set<Level> ruledOut() {
    return ruledOut;
  }

  List<String> remarks() {
    return remarks;
  }

  /**
   * Reports each group of several transactions that read one version of a key and then wrote it.
   */
  void lostUpdates(Collection<List<Integer>> groups, String key, String verb) {
    for (List<Integer> group : groups) {
      if (group.size() > 1) {
        report(
            AnomalyKind.LOST_UPDATE,
            group,
            "%s transactions read the same version of key %s, and each then %s it"
                .formatted(group.size(), key, verb));
      }
    }
  }
}
