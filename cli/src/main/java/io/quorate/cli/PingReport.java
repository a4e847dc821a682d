package io.quorate.cli;

import io.quorate.base.json.JsonText;
import io.quorate.fabric.reach.Difference;
import io.quorate.fabric.reach.Reachability;
import io.quorate.fabric.report.Document;
import io.quorate.sim.network.PingAll;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What {@code ping} prints: a matrix, and its comparisons with other results. */
final class PingReport implements Document {

  private static final int DIFFERENCES_SHOWN_MAX = 40;

  private record Comparison(
      String name, int probes, List<Difference> differences, List<String> violations) {}

  private final PingAll result;
  private final List<Comparison> comparisons = new ArrayList<>();

  PingReport(PingAll result) {
    this.result = result;
  }

  /** A network that a violation stopped has no results to compare, so only that is listed. */
  void compare(String name, PingAll actual, Reachability reference) {
    List<String> violations =
        actual.violations().stream().map(each -> each.invariant() + ": " + each.what()).toList();
    List<Difference> differences =
        violations.isEmpty() ? actual.reachability().differencesFrom(reference) : List.of();
    comparisons.add(new Comparison(name, reference.results().size(), differences, violations));
  }

  boolean isFine() {
    return comparisons.stream()
        .allMatch(each -> each.differences().isEmpty() && each.violations().isEmpty());
  }

  @Override
  public String text() {
    List<String> lines = new ArrayList<>();
    if (result.violations().isEmpty()) {
      lines.addAll(result.reachability().matrix());
      lines.add("");
      lines.add(result.reachability().summary());
      if (!result.addresses().isEmpty()) {
        lines.add(
            result.addresses().entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", ", "DHCP: ", "")));
      }
    }
    for (Comparison each : comparisons) {
      lines.add(each.name() + ": " + verdict(each));
      each.violations().forEach(violation -> lines.add("  VIOLATION " + violation));
      each.differences().stream()
          .limit(DIFFERENCES_SHOWN_MAX)
          .forEach(difference -> lines.add("  " + difference));
      if (each.differences().size() > DIFFERENCES_SHOWN_MAX) {
        lines.add(
            "  and " + (each.differences().size() - DIFFERENCES_SHOWN_MAX) + " more (--json)");
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private static String verdict(Comparison comparison) {
    if (!comparison.violations().isEmpty()) {
      return "the simulation was stopped";
    }
    if (comparison.probes() == 0) {
      return "nothing to compare";
    }
    int count = comparison.differences().size();
    return (count == 0 ? "no difference" : count == 1 ? "1 DIFFERENCE" : count + " DIFFERENCES")
        + " in "
        + comparison.probes()
        + (comparison.probes() == 1 ? " probe" : " probes");
  }

  @Override
  public String json() {
    Map<String, Object> leases = new LinkedHashMap<>();
    result.addresses().forEach((host, config) -> leases.put(host, config.toString()));
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("outcome", isFine() ? "fine" : "violation");
    object.put("probes", result.reachability().documents());
    object.put("dhcp", leases);
    object.put("comparisons", comparisons.stream().map(PingReport::json).toList());
    return JsonText.writeIndented(object) + "\n";
  }

  private static Map<String, Object> json(Comparison comparison) {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("name", comparison.name());
    object.put("compared", comparison.probes());
    object.put(
        "differences",
        comparison.differences().stream()
            .map(each -> each.probe().document(each.reached()))
            .toList());
    object.put("violations", comparison.violations());
    return object;
  }
}
