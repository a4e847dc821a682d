package io.quorate.sim.hosts;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.sim.ServedPort;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The invariant "saves take turns": while all hosts are healthy, an image pauses only one host. */
public final class SaveWatch {

  private final Surroundings context;
  private final List<ServedPort> servers;
  private final ViolationSink report;

  /** By host, when a slow save last paused its server. */
  private final Map<String, Long> pausedNs = new TreeMap<>();

  SaveWatch(Surroundings context, List<ServedPort> servers, ViolationSink report) {
    this.context = context;
    this.servers = servers;
    this.report = report;
  }

  /** When a slow save last paused the host's server; 0 if none has. */
  public long pausedNs(String host) {
    return pausedNs.getOrDefault(host, 0L);
  }

  /** Call at short intervals. */
  public void check() {
    String[] paused =
        servers.stream()
            .filter(ServedPort::isBeingImaged)
            .map(each -> each.host().name())
            .toArray(String[]::new);
    if (paused.length > 0 && context.habits().contains(ServerHabit.SLOW_IMAGES)) {
      List.of(paused).forEach(host -> pausedNs.put(host, context.simulator().nowNs()));
    }
    if (context.habits().contains(ServerHabit.SLOW_LOOKS)) { // A save lies between two looks.
      servers.forEach(each -> pausedNs.merge(each.host().name(), each.savedNs, Math::max));
    }
    if (paused.length > 1 && context.isUndisturbed()) {
      report.violation(
          Invariant.SAVES_TAKE_TURNS
              .broken(String.join(" and ", paused) + " are paused for images at the same time")
              .at(paused));
    }
  }
}
