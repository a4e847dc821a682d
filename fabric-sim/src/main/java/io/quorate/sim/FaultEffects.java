package io.quorate.sim;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.link.Impairment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The links, switches and hosts of a run, and what each kind of fault does to them. Faults that
 * overlap on one link or switch compose; the end of one never undoes another.
 */
final class FaultEffects {
  private static final Impairment BLOCK = new Impairment.Block();
  private final Consumer<Fault.Reconfigure> operator;
  private final Map<String, Cable> cables = new LinkedHashMap<>();
  private final Map<String, SwitchCondition> switches = new LinkedHashMap<>();

  /** Carries out a reload. */
  Consumer<Fabric> reloader =
      changed -> {
        throw new IllegalArgumentException(changed.name() + " cannot be reloaded in this run");
      };

  FaultEffects(
      List<Cable> cables,
      Map<String, ? extends SwitchFaults> switches,
      Consumer<Fault.Reconfigure> operator) {
    this.operator = operator;
    replace(cables, switches);
  }

  /** Switches that stay keep their condition. */
  void replace(List<Cable> newCables, Map<String, ? extends SwitchFaults> newSwitches) {
    cables.clear();
    newCables.forEach(cable -> cables.put(cable.link().name(), cable));
    switches.keySet().retainAll(newSwitches.keySet());
    newSwitches.forEach((name, node) -> switches.putIfAbsent(name, new SwitchCondition(node)));
  }

  /** True if a reload has removed the fault's switch or link. */
  boolean lack(Fault fault) {
    return (fault instanceof Fault.OfSwitch of && !switches.containsKey(of.node()))
        || (fault instanceof Fault.OfLink on && !cables.containsKey(on.link()));
  }

  /** True for an active fault of particular frames, none of which has come. */
  boolean hasMissed(Fault fault) {
    return fault instanceof Fault.Frames frames
        && !cable(frames.link()).forth().hasStruck(frames)
        && !cable(frames.link()).back().hasStruck(frames);
  }

  /** Begins or ends a fault. An instant one only begins. */
  void apply(Fault fault, boolean on) {
    switch (fault) {
      case Fault.Crash(String node) -> condition(node).crash(on ? 1 : -1);
      case Fault.Pause(String node) -> condition(node).pause(on ? 1 : -1);
      case Fault.HostCrash(String host) -> server(host).crash(on);
      case Fault.HostPause(String host) -> server(host).pause(on);
      case Fault.HostReboot(String host) -> server(host).restart();
      case Fault.Servers _, Fault.Disturb _ -> {} // The run was built so.
      case Fault.LinkDown(String link) -> carrier(cable(link), !on);
      case Fault.Partition partition -> partition(partition, on);
      case Fault.Loss(String link, double p) -> impair(link, new Impairment.Loss(p), on);
      case Fault.Duplication(String link, double p) ->
          impair(link, new Impairment.Duplication(p), on);
      case Fault.Reordering(String link, double p, long holdNs) ->
          impair(link, new Impairment.Reordering(p, holdNs), on);
      case Fault.Delay(String link, long extraNs) ->
          impair(link, new Impairment.Delay(extraNs), on);
      case Fault.OneWayDelay(String link, String sender, String _, long extraNs) ->
          impair(laneFrom(sender, cable(link)), new Impairment.Delay(extraNs), on);
      case Fault.Frames frames -> impair(frames.link(), new Impairment.Chosen(frames), on);
      case Fault.Messages messages ->
          members(messages).forEach(member -> condition(member).harmMessages(messages, on));
      case Fault.Corruption(String link, double p) ->
          impair(link, new Impairment.Corruption(p), on);
      case Fault.ClockRate(String node, double rate) -> condition(node).drift(rate, on);
      case Fault.DiskFull(String node) -> condition(node).fillDisk(on);
      case Fault.SlowDisk(String node, int times) -> condition(node).slowDisk(times, on);
      case Fault.LogLost(String node) -> condition(node).loseLog(on);
      case Fault.DiskSetBack(String node) -> condition(node).setDiskBack(on);
      case Fault.DiskForeign(String node) -> condition(node).mountForeignDisk(on);
      case Fault.ControllerCut(String node) -> condition(node).cutController(on);
      case Fault.ControllerDelay(String node, long extraNs) ->
          condition(node).delayController(on ? extraNs : -extraNs);
      case Fault.DataPlaneDown() -> switches.values().forEach(each -> each.dropDataPlane(on));
      case Fault.FlowWipe(String node) -> condition(node).wipeFlows();
      case Fault.ClockJump(String node, int ticks) -> condition(node).jump(ticks);
      case Fault.Reboot(String node) -> condition(node).reboot();
      case Fault.LogTorn(String node) -> condition(node).tearLog();
      case Fault.DiskLost(String node) -> condition(node).loseDisk();
      case Fault.HandOver(String to) -> switches.values().forEach(each -> each.handOver(to));
      case Fault.Reconfigure requested -> operator.accept(requested);
      case Fault.Reload(Fabric changed) -> reloader.accept(changed);
    }
  }

  private static Stream<String> members(Fault.Messages fault) {
    return Stream.concat(fault.between().from().stream(), fault.between().to().stream());
  }

  private static void carrier(Cable cable, boolean up) {
    if (up) {
      cable.bringUp();
    } else {
      cable.takeDown();
    }
  }

  private void impair(String link, Impairment impairment, boolean on) {
    impair(cable(link).forth(), impairment, on);
    impair(cable(link).back(), impairment, on);
  }

  private static Lane laneFrom(String sender, Cable cable) {
    return cable.forth().from().name().equals(sender) ? cable.forth() : cable.back();
  }

  private static void impair(Lane lane, Impairment impairment, boolean on) {
    if (on) {
      lane.impose(impairment);
    } else {
      lane.lift(impairment);
    }
  }

  /** A link with an end on neither side is left alone. */
  private void partition(Fault.Partition partition, boolean on) {
    for (Cable cable : cables.values()) {
      blockIfParted(cable.forth(), partition, on);
      blockIfParted(cable.back(), partition, on);
    }
  }

  private static void blockIfParted(Lane lane, Fault.Partition partition, boolean on) {
    if (partition.cuts(lane.from().name(), lane.to().name())) {
      impair(lane, BLOCK, on);
    }
  }

  void checkNames(Fault fault) {
    switch (fault) {
      case Fault.OfSwitch each -> condition(each.node());
      case Fault.OfHost each -> server(each.host());
      case Fault.OfLink each -> cable(each.link());
      case Fault.HandOver(String to) -> condition(to);
      case Fault.Messages messages -> members(messages).forEach(this::condition);
      case Fault.Servers _, Fault.Disturb _ -> {}
      // The operator of the group knows its members.
      case Fault.Partition _, Fault.Reconfigure _, Fault.DataPlaneDown _, Fault.Reload _ -> {}
    }
  }

  private Cable cable(String link) {
    Cable cable = cables.get(link);
    if (cable == null) {
      throw new IllegalArgumentException("no link is named " + link);
    }
    return cable;
  }

  private ServedPort server(String name) {
    return cables.values().stream()
        .flatMap(cable -> Stream.of(cable.forth().from(), cable.forth().to()))
        .map(node ->
            node instanceof HostNode host && host.name().equals(name) ? host.server() : null)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no service host is named " + name));
  }

  private SwitchCondition condition(String node) {
    SwitchCondition condition = switches.get(node);
    if (condition == null) {
      throw new IllegalArgumentException("no switch is named " + node);
    }
    return condition;
  }
}
