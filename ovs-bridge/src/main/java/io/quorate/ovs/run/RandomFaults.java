package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.plan.Routes;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Draws faults for a live Paxos fabric. The simulator's last milliseconds and may cost the group
 * its quorum for good; these last long enough for real processes to notice, and are survivable.
 *
 * <p>Switches, links and service hosts each suffer one fault at a time, so up to three overlap.
 * Only those that carry the service while nothing has failed are struck.
 */
public final class RandomFaults {

  private static final long MS = 1_000_000;

  /** A killed switch process needs seconds to start and catch up, before the next may fail. */
  private static final int SWITCH_REST_MS = 6_000;

  private static final int OTHER_REST_MS = 2_000;
  private static final int LENGTH_MS_MIN = 200;
  private static final int LENGTH_MS_MAX = 3_000;

  private final Fabric fabric;
  private final List<Link> carriers;
  private final RandomGenerator random;
  private final long durationNs;
  private final List<TimedFault> drawn = new ArrayList<>();

  private RandomFaults(Fabric fabric, long seed, long durationNs) {
    this.fabric = fabric;
    this.carriers = carriers(fabric);
    this.random = new Random(new SeededRandom(seed).nextLong());
    this.durationNs = durationNs;
  }

  /** The links of clients and service hosts, and the shortest paths between those and members. */
  private static List<Link> carriers(Fabric fabric) {
    Set<String> hosts = new LinkedHashSet<>();
    Set<String> ends = new LinkedHashSet<>();
    for (Fabric service : fabric.perService()) {
      ends.addAll(service.group().members());
      for (Host host : service.hosts()) {
        if (host.role() == Host.Role.CLIENT || service.serves(host)) {
          hosts.add(host.name());
          ends.add(host.attachedTo());
        }
      }
    }
    Routes routes = new Routes(fabric, _ -> true);
    return fabric.links().stream()
        .filter(
            link ->
                fabric.switchLinks().contains(link)
                    ? !link.backup() && joinsAny(ends, link, routes)
                    : hosts.contains(link.a()) || hosts.contains(link.b()))
        .toList();
  }

  private static boolean joinsAny(Set<String> ends, Link link, Routes routes) {
    long length = routes.distance(link.a(), link.b());
    for (String from : ends) {
      for (String to : ends) {
        if (routes.distance(from, link.a()) + length + routes.distance(link.b(), to)
            == routes.distance(from, to)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Direct links get no faults. */
  public static FaultSchedule draw(Fabric fabric, LinkMode links, long seed, long durationNs) {
    RandomFaults faults = new RandomFaults(fabric, seed, durationNs);
    faults.fill(SWITCH_REST_MS, faults.ofSwitches());
    faults.fill(OTHER_REST_MS, faults.ofHosts());
    if (links == LinkMode.EMULATED) {
      faults.fill(OTHER_REST_MS, faults.ofLinks());
    }
    return FaultSchedule.inOrder(faults.drawn);
  }

  private void fill(int restMs, List<Supplier<Fault>> kinds) {
    long atNs = random.nextInt(restMs) * MS;
    while (atNs < durationNs && !kinds.isEmpty()) {
      Fault fault = pick(kinds).get();
      long lengthNs = fault.isInstant() ? 0 : random.nextInt(LENGTH_MS_MIN, LENGTH_MS_MAX) * MS;
      drawn.add(new TimedFault(atNs, lengthNs, fault));
      atNs += lengthNs + random.nextInt(restMs, 2 * restMs) * MS;
    }
  }

  private List<Supplier<Fault>> ofSwitches() {
    List<String> all =
        fabric.switches().stream()
            .map(Switch::name)
            .filter(
                name ->
                    carriers.stream().anyMatch(link -> List.of(link.a(), link.b()).contains(name)))
            .toList();
    List<String> members = fabric.group().acceptors();
    List<Supplier<Fault>> kinds = new ArrayList<>();
    kinds.add(() -> new Fault.Pause(pick(all)));
    kinds.add(() -> new Fault.FlowWipe(pick(all)));
    kinds.add(() -> new Fault.ControllerCut(pick(all)));
    kinds.add(() -> new Fault.HandOver(pick(members)));
    // Without disks, a member that is still recovering when the next one dies may be one too many.
    if (fabric.services().stream()
        .allMatch(each -> each.group().durability() == Durability.DURABLE)) {
      kinds.add(() -> new Fault.Crash(pick(all)));
      kinds.add(() -> new Fault.Crash(pick(members)));
      kinds.add(() -> new Fault.Reboot(pick(members)));
      kinds.add(() -> new Fault.LogTorn(pick(members)));
      kinds.add(() -> new Fault.DiskFull(pick(members)));
    }
    return kinds;
  }

  private List<Supplier<Fault>> ofHosts() {
    List<String> hosts = serviceHosts();
    if (hosts.isEmpty()) {
      return List.of();
    }
    List<Supplier<Fault>> kinds = new ArrayList<>();
    kinds.add(() -> new Fault.HostCrash(pick(hosts)));
    kinds.add(() -> new Fault.HostPause(pick(hosts)));
    // Without a majority, an empty server's reply may reach a client before a switch has seen it.
    if (fabric.services().stream().allMatch(each -> each.service().agree() == Service.MAJORITY)) {
      kinds.add(() -> new Fault.HostReboot(pick(hosts)));
    }
    return kinds;
  }

  private List<String> serviceHosts() {
    return ServicePort.of(fabric).stream().map(each -> each.host().name()).toList();
  }

  private List<Supplier<Fault>> ofLinks() {
    List<String> links = carriers.stream().map(Link::name).toList();
    // No switch can see that a host's own link doubles or reorders a request.
    List<String> hosts = serviceHosts();
    List<String> others =
        carriers.stream()
            .filter(each -> !hosts.contains(each.a()) && !hosts.contains(each.b()))
            .map(Link::name)
            .toList();
    return List.of(
        () -> new Fault.LinkDown(pick(links)),
        () -> new Fault.Loss(pick(links), probability()),
        () -> new Fault.Duplication(pick(others), probability()),
        () -> new Fault.Corruption(pick(links), probability()),
        () -> new Fault.Reordering(pick(others), probability(), random.nextInt(1, 20) * MS),
        () -> new Fault.Delay(pick(links), random.nextInt(1, 50) * MS));
  }

  private double probability() {
    return random.nextInt(1, 31) / 100.0;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
