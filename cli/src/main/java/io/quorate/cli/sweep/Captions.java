package io.quorate.cli.sweep;

import io.quorate.base.file.Units;
import io.quorate.base.json.JsonObject;
import io.quorate.fabric.Baseline;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The sentences under a plot that come from its runs. Each is empty, or begins with a space. */
final class Captions {

  /** More values of a cost are given as a range. */
  private static final int COSTS_MAX = 4;

  private static final MathContext DIGITS = new MathContext(3);

  /** Where a message takes time: at a member on a switch or a host, or at a server. */
  private enum Place {
    SWITCH,
    HOST,
    SERVER
  }

  private Captions() {}

  /** What the figures leave out. */
  static String warmUp(Results results) {
    LongSummaryStatistics ends =
        results.samples().stream()
            .map(Sample::summary)
            .filter(each -> each.has("measured"))
            .mapToLong(each -> each.object("measured").number("from-ns"))
            .summaryStatistics();
    if (ends.getMax() <= 0) {
      return "";
    }
    String least = seconds(ends.getMin());
    String most = seconds(ends.getMax());
    return " A warm-up of %s is left out."
        .formatted(least.equals(most) ? least : least + " to " + most);
  }

  /** Every cost that the simulator has assumed, also if it is 0 or varies. */
  static String costs(Results results) {
    Map<Place, TreeSet<Long>> costs = new TreeMap<>();
    for (Sample run : results.samples()) {
      JsonObject summary = run.summary();
      if (summary.has("cost-ns")) {
        Baseline baseline = Baseline.named(summary.text("baseline"));
        long serverNs = summary.object("cost-ns").number("host");
        boolean hasServers = serverNs > 0 || summary.number("host-packets") > 0;
        if (hasServers) {
          costs.computeIfAbsent(Place.SERVER, _ -> new TreeSet<>()).add(serverNs);
        }
        // The member before a lone server only stands for a wire.
        if (baseline.isReplicated() || !hasServers) {
          costs
              .computeIfAbsent(
                  baseline.isOnHosts() ? Place.HOST : Place.SWITCH, _ -> new TreeSet<>())
              .add(summary.object("cost-ns").number("member"));
        }
      }
    }
    List<String> parts = new ArrayList<>();
    costs.forEach((place, timesNs) ->
        parts.add(times(timesNs) + " at a " + place.name().toLowerCase(Locale.ROOT)));
    return parts.isEmpty()
        ? ""
        : " A simulated message takes " + String.join(", and ", parts) + ".";
  }

  private static String times(SortedSet<Long> timesNs) {
    List<String> texts = timesNs.stream().map(ns -> ns == 0 ? "no time" : Units.time(ns)).toList();
    return texts.size() > COSTS_MAX
        ? "from " + texts.getFirst() + " to " + texts.getLast()
        : String.join(" or ", texts);
  }

  /** To three digits. A no-break space keeps the unit on the number's line. */
  static String seconds(long ns) {
    return BigDecimal.valueOf(ns, 9).round(DIGITS).stripTrailingZeros().toPlainString() + "\u00a0s";
  }
}
