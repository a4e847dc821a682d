package io.quorate.cli.sweep;

import io.quorate.base.file.Units;
import io.quorate.base.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/** The sentences under a plot that come from its runs. Each is empty, or begins with a space. */
final class Captions {

  /** More values of a cost are given as a range. */
  private static final int COSTS_MAX = 4;

  private static final MathContext DIGITS = new MathContext(3);

  private Captions() {}

  /** What the figures leave out. */
  static String warmUp(List<Sample> samples) {
    LongSummaryStatistics ends =
        samples.stream()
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
    return costs(results.samples(), results.fit);
  }

  static String costs(List<Sample> samples, Fit fit) {
    List<JsonObject> runs =
        samples.stream().map(Sample::summary).filter(e -> e.has("cost-ns")).toList();
    List<String> parts = new ArrayList<>();
    for (String place : List.of("member", "host")) {
      List<JsonObject> paying =
          runs.stream().filter(each -> each.texts("cost-places").contains(place)).toList();
      if (!paying.isEmpty()) {
        parts.add(
            "%s, receive %s, send %s"
                .formatted(
                    place.equals("host") ? "on a host" : "in a switch",
                    times(paying, place),
                    times(paying, place + "-send")));
      }
    }
    Stream.of("execute", "hop", "link", "client")
        .forEach(each -> parts.add(each + " " + times(runs, each)));
    String fitted = fit.delays() == null ? "" : " The last two are fitted.";
    return runs.isEmpty()
        ? ""
        : " Simulated costs: %s.%s".formatted(String.join("; ", parts), fitted);
  }

  private static String times(List<JsonObject> runs, String cost) {
    List<String> texts =
        runs.stream()
            .map(each -> each.object("cost-ns").number(cost))
            .distinct()
            .sorted()
            .map(ns -> ns == 0 ? "0" : Units.time(ns))
            .toList();
    return texts.size() > COSTS_MAX
        ? "from " + texts.getFirst() + " to " + texts.getLast()
        : String.join(" or ", texts);
  }

  /** To three digits. A no-break space keeps the unit on the number's line. */
  static String seconds(long ns) {
    return BigDecimal.valueOf(ns, 9).round(DIGITS).stripTrailingZeros().toPlainString() + "\u00a0s";
  }
}
