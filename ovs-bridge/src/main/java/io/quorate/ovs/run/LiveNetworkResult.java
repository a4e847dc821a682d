package io.quorate.ovs.run;

import io.quorate.base.json.JsonText;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.file.Units;
import io.quorate.fabric.reach.Reachability;
import io.quorate.fabric.scenario.ProgramVersion;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a live run on a network without Paxos.
 *
 * @param faults how many were injected
 * @param reachability after healing
 * @param violations of {@code expect}, one line each
 * @param appFailures exceptions and exceeded limits of apps
 * @param sampling the summary's lines about samplers, by their labels
 */
public record LiveNetworkResult(
    Fabric fabric,
    long durationNs,
    long faults,
    Reachability reachability,
    List<String> violations,
    List<String> appFailures,
    Map<String, String> sampling) {
  public LiveNetworkResult {
    violations = List.copyOf(violations);
    appFailures = List.copyOf(appFailures);
    sampling = Collections.unmodifiableMap(new LinkedHashMap<>(sampling));
  }

  public boolean isFine() {
    return violations.isEmpty() && appFailures.isEmpty();
  }

  public String text() {
    StringBuilder text = new StringBuilder(String.join("\n", reachability.matrix()) + "\n\n");
    LiveRunDirectory.line(
        text, "fabric", fabric.name() + ", live, " + Units.time(durationNs) + " of real time");
    LiveRunDirectory.line(text, "faults", Long.toString(faults));
    LiveRunDirectory.line(text, "reachability", reachability.summary());
    sampling.forEach((label, line) -> LiveRunDirectory.line(text, label, line));
    appFailures.forEach(each -> LiveRunDirectory.line(text, "APP FAILED", each));
    violations.forEach(each -> LiveRunDirectory.line(text, "VIOLATION", each));
    String verdict = violations.isEmpty() ? "holds" : "does NOT hold";
    LiveRunDirectory.line(
        text, "expect", fabric.expect().isEmpty() ? "no rules, nothing was checked" : verdict);
    return text.toString();
  }

  public String json() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("format", 2L);
    document.put("version", ProgramVersion.current());
    document.put("fabric", fabric.name());
    document.put("duration-ns", durationNs);
    document.put("outcome", isFine() ? "fine" : "violation");
    document.put("faults", faults);
    document.put("violations", violations);
    document.put("app-failures", appFailures);
    document.put("probes", reachability.documents());
    if (!sampling.isEmpty()) {
      document.put("sampling", sampling);
    }
    return JsonText.write(document);
  }
}
