package io.quorate.sim.shrink;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Switch;
import io.quorate.fabric.Tenant;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.RequestList;
import io.quorate.fabric.run.Scenario;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes services, hosts and switches. The rest must be a valid fabric that still has the targets
 * of all faults and the clients of all listed requests.
 */
final class SmallerFabric {

  static final DeltaDebugging<Tenant> SERVICES =
      new DeltaDebugging<>(
          scenario -> scenario.fabric().services(), SmallerFabric::keepingServices);

  /** Hosts before switches: what comes last is removed first. */
  static final DeltaDebugging<String> NODES =
      new DeltaDebugging<>(scenario -> names(scenario.fabric()), SmallerFabric::keepingNodes);

  private SmallerFabric() {}

  /** Makes all later runs cheaper, if the failure allows. */
  static void dropSpareHosts(ShrinkSearch search) {
    Fabric fewer = FewerHosts.of(search.best().fabric());
    Scenario candidate = fewer.equals(search.best().fabric()) ? null : of(search.best(), fewer);
    if (candidate != null) {
      search.acceptWithAnySeed(candidate);
    }
  }

  private static List<String> names(Fabric fabric) {
    return Stream.concat(
            fabric.switches().stream().map(Switch::name), fabric.hosts().stream().map(Host::name))
        .toList();
  }

  private static @Nullable Scenario keepingServices(Scenario from, List<Tenant> kept) {
    if (kept.isEmpty()) {
      return null;
    }
    Fabric old = from.fabric();
    List<Integer> groups = kept.stream().map(each -> each.group().id()).toList();
    List<String> nodes = new ArrayList<>();
    old.switches().forEach(each -> nodes.add(each.name()));
    old.hosts().stream()
        .filter(host -> host.group() == Host.EVERY || groups.contains(host.group()))
        .forEach(host -> nodes.add(host.name()));
    return of(from, fabric(old, kept, nodes::contains));
  }

  private static @Nullable Scenario keepingNodes(Scenario from, List<String> kept) {
    Fabric old = from.fabric();
    Predicate<String> stays =
        name ->
            kept.contains(name)
                && old.hosts().stream()
                    .filter(host -> host.name().equals(name))
                    .allMatch(host -> kept.contains(host.attachedTo()));
    List<Tenant> services = new ArrayList<>();
    for (Tenant each : old.services()) {
      PaxosGroup group = each.group();
      if (!stays.test(group.leader()) || group.members().stream().filter(stays).count() < 2) {
        return null;
      }
      services.add(new Tenant(each.service(), group.keeping(stays)));
    }
    return of(from, fabric(old, services, stays));
  }

  static Fabric fabric(Fabric old, List<Tenant> services, Predicate<String> stays) {
    return old.withNetwork(
        services,
        old.switches().stream()
            .filter(each -> stays.test(each.name()))
            .map(each -> keeping(each, stays))
            .toList(),
        old.hosts().stream().filter(each -> stays.test(each.name())).toList(),
        old.links().stream().filter(each -> stays.test(each.a()) && stays.test(each.b())).toList());
  }

  private static Switch keeping(Switch each, Predicate<String> stays) {
    return each.with(each.ports().stream().filter(port -> stays.test(port.peer())).toList());
  }

  /** Validates the scenario by writing and reading its files; null if they are refused. */
  private static @Nullable Scenario of(Scenario from, Fabric smaller) {
    try {
      Fabric fabric = asInItsFile(smaller);
      List<String> nodes = names(fabric);
      List<TimedFault> faults =
          from.faults().faults().stream().map(each -> keeping(each, nodes)).toList();
      FaultSchedule schedule =
          FaultFile.parse(file("faults", FaultFile.write(new FaultSchedule(faults))), fabric);
      Scenario scenario = from.with(fabric).with(schedule);
      boolean hasAll =
          RequestList.clients(scenario).containsAll(FewerRequests.clients(scenario))
              && FewerRequests.of(scenario).stream()
                  .allMatch(each -> each.node().isEmpty() || nodes.contains(each.node()));
      return hasAll ? scenario : null;
    } catch (BadFile unfit) {
      return null;
    }
  }

  /** The fabric that a saved run will have, whose ports and addresses are numbered anew. */
  static Fabric asInItsFile(Fabric fabric) {
    return FabricFile.parse(file("fabric", FabricFile.write(fabric)))
        .withCode(fabric.ownProtocol(), fabric.ownService());
  }

  private static TextFile file(String name, String text) {
    return TextFile.of(name, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Restricts a partition to the remaining nodes. */
  private static TimedFault keeping(TimedFault timed, List<String> nodes) {
    return switch (timed.fault()) {
      case Fault.Partition sides -> timed.with(keeping(sides, nodes));
      case Fault.Messages(var harm, int count, Fault.Partition sides) ->
          timed.with(new Fault.Messages(harm, count, keeping(sides, nodes)));
      default -> timed;
    };
  }

  private static Fault.Partition keeping(Fault.Partition sides, List<String> nodes) {
    return new Fault.Partition(
        sides.from().stream().filter(nodes::contains).toList(),
        sides.to().stream().filter(nodes::contains).toList(),
        sides.oneWay());
  }
}
