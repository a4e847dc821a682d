package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.reach.Reachability;
import io.quorate.fabric.report.LostFrames;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a live run on a network without Paxos.
 *
 * @param faults how many were injected
 * @param scheduled how many faults the schedule has
 * @param reachability after healing
 * @param violations of {@code expect}, one line each
 * @param appFailures exceptions and exceeded limits of apps
 * @param sampling the summary's lines about samplers, by their labels
 */
public record LiveNetworkResult(
    Fabric fabric,
    long durationNs,
    long faults,
    long scheduled,
    Reachability reachability,
    List<String> violations,
    List<String> appFailures,
    Map<String, String> sampling,
    LostFrames lost) {
  public LiveNetworkResult {
    violations = List.copyOf(violations);
    appFailures = List.copyOf(appFailures);
    sampling = Collections.unmodifiableMap(new LinkedHashMap<>(sampling));
  }

  public boolean isFine() {
    return violations.isEmpty() && appFailures.isEmpty();
  }
}
