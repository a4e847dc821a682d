package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Machine;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.machines.Part;
import io.quorate.ovs.server.ServicePort;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A machine was away, from its last answer until it had its part again. */
public record Outage(Machine machine, long fromNs, long untilNs, boolean isRestart) {

  /**
   * The outages as faults that the simulator can play: a restart crashes a machine's switches and
   * servers, and a silence cuts it off. If all others are silent at once, it is the observer that
   * was cut off.
   */
  public static List<TimedFault> asFaults(
      List<Outage> seen, Fabric fabric, Part observer, long originNs) {
    List<TimedFault> all = new ArrayList<>();
    for (Outage each : seen) {
      List<Outage> silences = seen.stream().filter(each::isSilentWith).toList();
      long silent = silences.stream().map(Outage::machine).distinct().count();
      boolean isOwn = silent == observer.machines().all().size() - 1;
      long fromNs = Math.max(originNs, each.fromNs);
      if (each.untilNs > fromNs && (!isOwn || each.equals(silences.getFirst()))) {
        each.faults(fabric, isOwn ? observer.machine() : each.machine)
            .forEach(
                fault -> all.add(new TimedFault(fromNs - originNs, each.untilNs - fromNs, fault)));
      }
    }
    return all;
  }

  private boolean isSilentWith(Outage other) {
    return !isRestart && !other.isRestart && fromNs < other.untilNs && other.fromNs < untilNs;
  }

  private Stream<Fault> faults(Fabric fabric, Machine struck) {
    List<String> switches = fabric.switches().stream().map(Switch::name).toList();
    List<String> own = switches.stream().filter(struck.runs()::contains).toList();
    if (!isRestart) {
      List<String> others = switches.stream().filter(each -> !own.contains(each)).toList();
      return own.isEmpty() || others.isEmpty()
          ? Stream.of()
          : Stream.of(new Fault.Partition(own, others, false));
    }
    Stream<String> servers =
        ServicePort.of(fabric).stream()
            .map(each -> each.host().name())
            .filter(struck.runs()::contains);
    return Stream.concat(own.stream().map(Fault.Crash::new), servers.map(Fault.HostCrash::new));
  }

  public Outage until(long timeNs) {
    return new Outage(machine, fromNs, timeNs, isRestart);
  }
}
