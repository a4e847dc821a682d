package io.quorate.ovs.mininet;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.RoleChoices;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.ovs.mininet.Mininet.Port;
import io.quorate.ovs.mininet.Mininet.Trunk;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds out what to attach to: the network, its links' delays, the roles, and so the fabric. */
record Discovery(
    Mininet found,
    AttachRoles roles,
    List<Trunk> trunks,
    TreeWatch tree,
    List<RoutedClient> routed,
    Fabric fabric) {

  /** In a smaller group, a member that restarts has nobody to recover its state from. */
  private static final int VOLATILE_VOTERS_MIN = 3;

  /**
   * Leaves the network as it was.
   *
   * @param faults throws {@link BadFile} for a fabric that they do not fit. The fabric then gets
   *     disks, or the switches that no path needs, if that helps
   */
  static Discovery of(
      String name,
      AttachOptions options,
      boolean startsServers,
      Shell shell,
      Function<Fabric, FaultSchedule> faults,
      AttachListener listener) {
    OvsCommands ovs = new OvsCommands(shell, options.ovsDirectory());
    Mininet found = new Mininet(ovs, shell, options.namedSwitches());
    Map<Trunk, Long> delaysNs = usable(LinkProbe.measure(found, ovs), found, options);
    SwitchGraph graph = SwitchGraph.of(delaysNs.keySet());
    AttachRoles roles = new AttachRoles(found, graph, options);
    roles.needed().forEach(each -> refuseAttached(found, each));
    List<Trunk> trunks =
        delaysNs.keySet().stream()
            .filter(each -> roles.segment().containsAll(each.switches()))
            .toList();
    List<Port> ports =
        roles.segment().stream().flatMap(each -> found.ports(each).stream()).toList();
    TreeWatch tree = new TreeWatch(ovs, ports, trunks);
    refuseCut(found, trunks, roles);
    tree.requireSettled(listener);
    AttachedFabricFile file =
        new AttachedFabricFile(found, shell, roles, options, delaysNs, tree::blocks, startsServers);
    Durability wanted =
        roles.voters().size() < VOLATILE_VOTERS_MIN ? Durability.DURABLE : options.durability();
    Fabric fabric =
        Stream.of(graph.between(roles.needed()), roles.segment())
            .flatMap(switches ->
                Stream.of(wanted, Durability.DURABLE)
                    .map(each -> file.fabric(name, switches, each)))
            .filter(each -> fits(each, faults))
            .findFirst()
            .orElseGet(() -> file.fabric(name, roles.segment(), Durability.DURABLE));
    var _ = faults.apply(fabric);
    return new Discovery(found, roles, trunks, tree, file.routed(), fabric);
  }

  /** The network's hosts that take part. A baseline has servers of its own. */
  List<Mininet.FoundHost> usedHosts() {
    return fabric.baseline() == Baseline.SWITCHES ? roles.participants() : roles.clients();
  }

  /**
   * A real restart takes seconds, so members that restart in turn may all be without their state at
   * once, which only disks survive.
   */
  private static boolean fits(Fabric fabric, Function<Fabric, FaultSchedule> faults) {
    try {
      long restarted =
          faults.apply(fabric).faults().stream()
              .map(TimedFault::fault)
              .filter(each -> each instanceof Fault.Crash || each instanceof Fault.Reboot)
              .flatMap(each -> new RoleChoices(fabric, each).reach().stream())
              .map(Fault::target)
              .filter(fabric.group().members()::contains)
              .distinct()
              .count();
      return restarted <= 1 || fabric.group().durability() == Durability.DURABLE;
    } catch (BadFile no) {
      return false;
    }
  }

  private static void refuseCut(Mininet found, List<Trunk> trunks, AttachRoles roles) {
    List<Trunk> up =
        trunks.stream()
            .filter(each -> found.end(each.a()).map(NetworkInterface::running).orElse(true))
            .toList();
    List<String> reached = SwitchGraph.of(up).joinedTo(roles.leader());
    for (String each : roles.needed()) {
      if (!reached.contains(each)) {
        throw new TopologyException(
            "%s cannot reach %s, because a link is down; bring it up with Mininet's link command, or name other --switches"
                .formatted(roles.leader(), each));
      }
    }
  }

  /**
   * Leaves out the switches of another attachment, unless they are named. A fabric pairs the ports
   * of parallel links in ascending order, so a link that crosses an earlier one is left out too.
   */
  private static Map<Trunk, Long> usable(
      Map<Trunk, Long> delaysNs, Mininet found, AttachOptions options) {
    List<String> taken = new ArrayList<>(found.switches());
    taken.removeIf(each -> options.namedSwitches().contains(each) || !hasOurPort(found, each));
    Map<Trunk, Long> usable = new LinkedHashMap<>();
    delaysNs.forEach((trunk, delayNs) -> {
      boolean crosses =
          usable.keySet().stream()
              .filter(earlier -> earlier.switches().equals(trunk.switches()))
              .anyMatch(earlier ->
                  (found.planned(earlier.a()) < found.planned(trunk.a()))
                      != (found.planned(earlier.b()) < found.planned(trunk.b())));
      if (!crosses && trunk.switches().stream().noneMatch(taken::contains)) {
        usable.put(trunk, delayNs);
      }
    });
    return usable;
  }

  private static boolean hasOurPort(Mininet found, String switchName) {
    return found.ports(switchName).stream().anyMatch(Port::isOurs);
  }

  private static void refuseAttached(Mininet found, String switchName) {
    if (hasOurPort(found, switchName)) {
      throw new TopologyException(
          switchName + " is already attached; stop that process, or run quorate attach --clean");
    }
  }
}
