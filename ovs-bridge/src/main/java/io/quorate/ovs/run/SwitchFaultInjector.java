package io.quorate.ovs.run;

import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.LivePlayer;
import io.quorate.fabric.plan.Participants;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.switchprocess.CacheLease;
import io.quorate.ovs.switchprocess.ParticipantsFile;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Injects switch faults with signals, file damage and bridge deletion; docs/run/live.md lists what
 * each does. Overlapping faults compose. Operators reach the processes through this class, because
 * it knows which are running.
 */
public final class SwitchFaultInjector implements LiveOperators.Switches {

  private final Deployment live;
  private final Map<String, SwitchFaultState> switches = new LinkedHashMap<>();

  /** Faults that keep the data plane of all switches down. */
  private int planeFaults;

  /** Clears the faults that an earlier run may have left. */
  SwitchFaultInjector(Deployment live, FabricProcesses processes, long seed) {
    this.live = live;
    Random random = new Random(seed);
    for (Switch each : live.switches()) {
      SwitchFaultState state = new SwitchFaultState(live, processes, each.name(), random);
      state.tellProcess();
      switches.put(each.name(), state);
    }
  }

  /** Rejects link faults unless the links are emulated. */
  public static void check(FaultSchedule schedule, LinkMode links) {
    LinkFaultInjector.check(links, schedule, SwitchFaultInjector::isOfLinks);
  }

  static boolean isOfLinks(Fault fault) {
    return LivePlayer.of(fault) == LivePlayer.LINKS;
  }

  void apply(Fault fault, boolean on) {
    switch (fault) {
      case Fault.DataPlaneDown() -> dropDataPlane(on);
      case Fault.FlowWipe(String node) -> wipe(node);
      case Fault.HandOver(String to) ->
          switches.values().forEach(each -> each.tell(new SwitchRequest.HandOver(to)));
      case Fault.OfSwitch struck -> at(struck.node()).apply(struck, on);
      case Fault.OfLink _,
          Fault.OfHost _,
          Fault.Partition _,
          Fault.Messages _,
          Fault.Reconfigure _,
          Fault.Servers _,
          Fault.Disturb _,
          Fault.Reload _ ->
          throw new IllegalArgumentException("not a switch fault: " + fault);
    }
    switches.values().forEach(each -> each.settle(planeFaults == 0));
  }

  @Override
  public <A extends Record> @Nullable A send(
      String switchName, SwitchRequest request, Class<A> answerType) {
    return at(switchName).send(request, answerType);
  }

  @Override
  public void publish(List<Participants> participants) {
    ParticipantsFile.write(live, participants);
    switches.values().forEach(SwitchFaultState::notice);
  }

  private SwitchFaultState at(String node) {
    return Objects.requireNonNull(switches.get(node), node);
  }

  private void dropDataPlane(boolean on) {
    if (!(live instanceof LiveFabric own)) {
      // Others use this Open vSwitch. It stops for us alone: our flows go, and cannot come back.
      for (String name : switches.keySet()) {
        at(name).apply(new Fault.ControllerCut(name), on);
        if (on) {
          wipe(name);
        }
      }
      return;
    }
    planeFaults += on ? 1 : -1;
    if (on && planeFaults == 1) {
      own.stopSwitchDaemon(false);
    } else if (planeFaults == 0) {
      own.startSwitchDaemon();
    }
  }

  private void wipe(String node) {
    if (planeFaults == 0 && at(node).hasBridge()) {
      CacheLease.change(live, node, () -> live.wipe(node));
    }
  }
}
