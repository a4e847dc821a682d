package io.quorate.ovs.run;

import io.quorate.check.history.History;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.scenario.HealthyQuorum;
import io.quorate.fabric.scenario.ServiceBound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * How long the clients of one service waited in a live run, and how long of that they all had a way
 * to a {@link HealthyQuorum}. It is reported and fails no run: a busy machine can stall every
 * member at once, and only the injected faults are known.
 */
final class ClientWaits {

  private static final long MS = 1_000_000;

  private final Fabric fabric;
  private final Map<String, Fault> byDescription = new HashMap<>();
  private final List<Fault> active = new ArrayList<>();

  /** Members that may have lost their vote for good. */
  private final Set<String> sick = new HashSet<>();

  /** By process, when its pending request was sent. */
  private final Map<Integer, Long> pending = new HashMap<>();

  private boolean isReconfigured;
  private boolean isPromised;
  private long steadySinceNs;
  private long longestNs;
  private long longestPromisedNs;

  private ClientWaits(Fabric fabric, FaultSchedule faults) {
    this.fabric = fabric;
    faults.faults().forEach(each -> byDescription.put(each.fault().describe(), each.fault()));
    this.isPromised = isPromised();
  }

  /** The text of the report's line. {@code fabric} is as the service sees it. */
  static String text(Fabric fabric, Workload workload, FaultSchedule faults, History history) {
    ClientWaits waits = new ClientWaits(fabric, faults);
    history.forEachEvent(
        event -> {
          switch (event.type()) {
            case INVOKE -> waits.pending.put(event.process(), event.timeNs());
            case OK, FAIL, INFO -> waits.ended(event.process(), event.timeNs());
          }
        },
        mark ->
            waits.changed(String.valueOf(mark.value()), "start".equals(mark.f()), mark.timeNs()));
    if (!waits.pending.isEmpty()) {
      return "unknown, with " + Line.counted(waits.pending.size(), "request") + " open at the end";
    }
    if (fabric.ownProtocol() != null) { // The bound follows from the timeouts of Paxos.
      return String.format(Locale.ROOT, "%,d ms", waits.longestNs / MS);
    }
    long boundNs = ServiceBound.of(fabric, workload).ns();
    return String.format(
        Locale.ROOT,
        "%,d ms; with a way to a healthy quorum %,d ms, %s the bound of %,d ms",
        waits.longestNs / MS,
        waits.longestPromisedNs / MS,
        waits.longestPromisedNs > boundNs ? "BEYOND" : "within",
        boundNs / MS);
  }

  private void ended(int process, long nowNs) {
    Long sentNs = pending.remove(process);
    if (sentNs != null) {
      waited(sentNs, nowNs);
    }
  }

  private void waited(long sentNs, long nowNs) {
    longestNs = Math.max(longestNs, nowNs - sentNs);
    if (isPromised) {
      longestPromisedNs = Math.max(longestPromisedNs, nowNs - Math.max(sentNs, steadySinceNs));
    }
  }

  private void changed(String description, boolean begins, long nowNs) {
    pending.values().forEach(sentNs -> waited(sentNs, nowNs));
    Fault fault = byDescription.get(description);
    if (!begins) {
      active.remove(fault);
    } else if (fault != null && !fault.isInstant()) {
      active.add(fault);
    }
    if (fault != null && FaultEffect.LOSES_VOTES.isOf(fault)) {
      sick.add(fault.target());
    }
    isReconfigured |= fault instanceof Fault.Reconfigure;
    steadySinceNs = nowNs;
    isPromised = isPromised();
  }

  private boolean isPromised() {
    Set<String> down = new HashSet<>();
    fabric.switchLinks().stream().filter(this::isDown).forEach(link -> down.add(link.name()));
    HealthyQuorum quorum =
        new HealthyQuorum.Network(fabric)
            .under(new HealthyQuorum.Conditions(active, sick, down, fabric.group().initial()));
    return !isReconfigured
        && fabric.hosts().stream()
            .filter(host -> host.role() == Host.Role.CLIENT)
            .allMatch(quorum::serves);
  }

  private boolean isDown(Link link) {
    return active.contains(new Fault.LinkDown(link.name()))
        || active.contains(new Fault.Crash(link.a()))
        || active.contains(new Fault.Crash(link.b()));
  }
}
