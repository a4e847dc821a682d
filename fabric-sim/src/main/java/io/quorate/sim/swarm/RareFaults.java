package io.quorate.sim.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;
import java.util.function.Supplier;

/**
 * Faults that differ little from commoner ones, or stop everything. Each comes once, in one of
 * {@value #ONE_IN} runs, so that it takes little time from the others.
 */
final class RareFaults {

  private static final int ONE_IN = 12;

  private final FaultRandom draws;
  private final FaultTimes times;
  private final List<TimedFault> others;

  private RareFaults(FaultRandom draws, FaultTimes times, List<TimedFault> others) {
    this.draws = draws;
    this.times = times;
    this.others = others;
  }

  /** Faults to go with the others. */
  static List<TimedFault> draw(
      Fabric fabric, FaultRandom draws, FaultTimes times, List<TimedFault> others) {
    draws.turnTo("group of rare faults");
    Targets targets = new Targets(draws.pick(fabric.perService()), draws);
    RareFaults rare = new RareFaults(draws, times, others);
    rare.perhaps("controller cut", () -> new Fault.ControllerCut(targets.victim()));
    rare.perhaps("data plane", Fault.DataPlaneDown::new);
    List<Link> ofClients =
        fabric.hosts().stream()
            .filter(host -> host.role() == Host.Role.CLIENT)
            .flatMap(host -> Targets.links(fabric, host).stream())
            .toList();
    if (!ofClients.isEmpty()) {
      rare.perhaps("client's link", () -> new Fault.LinkDown(draws.pick(ofClients).name()));
    }
    if (!targets.forget()) {
      rare.perhaps("torn log", () -> new Fault.LogTorn(draws.pick(targets.members())));
      rare.perhaps("lost log", () -> new Fault.LogLost(draws.pick(targets.members())));
      rare.perhaps("foreign disk", () -> new Fault.DiskForeign(draws.pick(targets.members())));
      rare.perhapsFillSharedDisk(targets.members());
    }
    return times.faults();
  }

  private void perhapsFillSharedDisk(List<String> members) {
    draws.turnTo("shared disk");
    if (draws.oneIn(ONE_IN)) {
      long atNs = times.someTime(draws, others);
      long lengthNs = times.anyDuration(draws);
      members.forEach(each -> times.add(atNs, lengthNs, new Fault.DiskFull(each)));
    }
  }

  private void perhaps(String stream, Supplier<Fault> kind) {
    draws.turnTo(stream);
    if (draws.oneIn(ONE_IN)) {
      Fault fault = kind.get();
      times.add(
          times.someTime(draws, others), fault.isInstant() ? 0 : times.anyDuration(draws), fault);
    }
  }
}
