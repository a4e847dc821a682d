package io.quorate.check.txn;

import io.quorate.check.verdict.Exhaustion;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@link Transactions#check}. {@code INVALID} is a proof. {@code VALID} means that no
 * forbidden anomaly can be inferred.
 *
 * @param level the requested level; null for a bank, counter or set
 * @param anomalies a few of each kind, most severe first, including those that the level allows
 * @param counts the number found of each kind; for cycles, the number of components
 * @param ruledOut the levels that the history violates
 * @param remarks what was assumed or could not be checked; none if the history is valid
 * @param proven whether an order was found that explains all reads
 * @param why the exhausted resource, if any
 * @param judged the number of operations that carried information
 * @param dependencies the number of edges between transactions
 */
public record Judgement(
    Workload workload,
    Ruling ruling,
    @Nullable Level level,
    List<Anomaly> anomalies,
    Map<AnomalyKind, Integer> counts,
    Set<Level> ruledOut,
    List<String> remarks,
    boolean proven,
    @Nullable Exhaustion why,
    int judged,
    long dependencies) {

  public Judgement {
    anomalies = List.copyOf(anomalies);
    counts = Collections.unmodifiableMap(new TreeMap<>(counts));
    Set<Level> levels = EnumSet.noneOf(Level.class);
    levels.addAll(ruledOut);
    ruledOut = Collections.unmodifiableSet(levels);
    remarks = List.copyOf(remarks);
  }

  /** Returns an unknown result that names the ambiguity on which the verdict depends. */
  Judgement unclear(String question) {
    return new Judgement(
        workload,
        Ruling.UNKNOWN,
        level,
        List.of(),
        Map.of(),
        Set.of(),
        List.of(question),
        false,
        Exhaustion.UNSUITED,
        judged,
        dependencies);
  }

  /** Describes the result in several lines, without a trailing newline. */
  public String explanation() {
    StringBuilder text = new StringBuilder(headline());
    for (Anomaly anomaly : anomalies) {
      text.append('\n').append(anomaly.kind().word()).append(": ").append(anomaly.account());
    }
    if (!ruledOut.isEmpty()) {
      text.append("\nruled out: ");
      text.append(ruledOut.stream().map(Level::word).collect(Collectors.joining(", ")));
    }
    for (String remark : remarks) {
      text.append('\n').append(remark);
    }
    return text.toString();
  }

  /** The first line of {@link #explanation}. */
  public String headline() {
    String what = level == null ? named() : level.word();
    return switch (ruling) {
      case VALID -> valid(what);
      case INVALID -> (level == null ? "not a valid " : "not ") + what + ": " + tally();
      case UNKNOWN -> unknown();
    };
  }

  /** Avoids "valid long-fork", which would suggest that a fork was found. */
  private String named() {
    return workload == Workload.LONG_FORK ? "history of " + workload.word() : workload.word();
  }

  private String valid(String what) {
    String of = " in " + judged + (judged == 1 ? " operation" : " operations");
    if (level == null) {
      return "valid " + what + ": no anomalies" + of;
    }
    String found = counts.isEmpty() ? "" : "; it allows " + tally();
    return proven
        ? what + ": an order explains all" + of.substring(" in".length()) + found
        : "no anomaly" + of + " rules out " + what + found;
  }

  private String unknown() {
    String reason =
        switch (why) {
          case TIME -> "the time budget ran out";
          case MEMORY -> "the memory budget ran out";
          case CANCELLED -> "cancelled";
          case UNSUITED -> "this check cannot decide the history";
          case null -> "the history has too little information";
        };
    String found = counts.isEmpty() ? "no forbidden anomaly was found so far" : "found " + tally();
    return "unknown: " + reason + (why == null ? "" : "; " + found);
  }

  private String tally() {
    return counts.entrySet().stream()
        .map(e -> e.getKey().word() + (e.getValue() > 1 ? " (" + e.getValue() + ")" : ""))
        .collect(Collectors.joining(", "));
  }
}
