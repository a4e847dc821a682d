package io.quorate.ovs.run;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.plan.Routes;
import io.quorate.fabric.scenario.Spared;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Lease;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Draws faults for a live Paxos fabric. The simulator's last milliseconds and may cost the group
 * its quorum for good; these last long enough for real processes to notice, and are survivable.
 *
 * <p>Switches, links and service hosts each suffer a series of faults, one after another. Some of
 * those get a second fault of the same class beside them. Most faults strike what carries the
 * service while nothing has failed. {@link RandomRepairs} adds lost disks and changes of the group.
 */
public final class RandomFaults {

  private static final long MS = 1_000_000;

  /** A killed switch process needs seconds to start and catch up, before the next may fail. */
  private static final int SWITCH_REST_MS = 6_000;

  private static final int OTHER_REST_MS = 2_000;
  private static final int LENGTH_MS_MIN = 200;
  private static final int LENGTH_MS_MAX = 3_000;
  private static final int PAIR_ONE_IN = 3;
  private static final int ANYWHERE_ONE_IN = 4;
  private static final int JUMP_TICKS_MAX = 500;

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
        .filter(link ->
            fabric.switchLinks().contains(link)
                ? !link.backup() && joinsAny(ends, link, routes)
                : hosts.contains(link.a()) || hosts.contains(link.b()))
        .toList();
  }

  private static boolean joinsAny(Set<String> ends, Link link, Routes routes) {
    if (routes.distance(link.a(), link.b()) > 1) {
      return false;
    }
    for (String from : ends) {
      for (String to : ends) {
        if (routes.passes(from, link.a(), to) && routes.passes(link.a(), link.b(), to)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Direct links get no faults. */
  public static FaultSchedule draw(Fabric fabric, LinkMode links, long seed, long durationNs) {
    return draw(fabric, links, false, seed, durationNs);
  }

  /** As above; {@code hasSteps} is true if the servers are known to run in deterministic mode. */
  public static FaultSchedule draw(
      Fabric fabric, LinkMode links, boolean hasSteps, long seed, long durationNs) {
    RandomFaults faults = new RandomFaults(fabric, seed, durationNs);
    faults.fill(SWITCH_REST_MS, faults.ofSwitches());
    faults.fill(OTHER_REST_MS, faults.ofHosts());
    if (!Spared.LIVE_WITHOUT_MEANS.when(links == LinkMode.DIRECT)) {
      faults.fill(OTHER_REST_MS, faults.ofLinks(hasSteps));
    }
    return ProtocolCode.suiting(fabric, FaultSchedule.inOrder(faults.drawn));
  }

  private void fill(int restMs, List<Supplier<Fault>> kinds) {
    long atNs = random.nextInt(restMs) * MS;
    while (atNs < durationNs && !kinds.isEmpty()) {
      TimedFault first = timed(atNs, pick(kinds).get());
      TimedFault second =
          timed(atNs + random.nextLong(1 + first.durationNs() / MS) * MS, pick(kinds).get());
      drawn.add(first);
      if (random.nextInt(PAIR_ONE_IN) == 0
          && second.atNs() < durationNs
          && mayOverlap(first.fault(), second.fault())) {
        drawn.add(second);
      }
      atNs =
          Math.max(first.endNs(), drawn.getLast().endNs())
              + random.nextInt(restMs, 2 * restMs) * MS;
    }
  }

  private TimedFault timed(long atNs, Fault fault) {
    return new TimedFault(
        atNs, fault.isInstant() ? 0 : random.nextInt(LENGTH_MS_MIN, LENGTH_MS_MAX) * MS, fault);
  }

  private boolean mayOverlap(Fault one, Fault other) {
    return !Spared.LIVE_LOSS_OF_MEMORY.when(erasesMemory(one) && erasesMemory(other))
        && !Spared.CLOCKS_BEYOND_DRIFT.when(
            drift().isPresent()
                && one instanceof Fault.ClockRate
                && other instanceof Fault.ClockRate);
  }

  private boolean erasesMemory(Fault fault) {
    return FaultEffect.LOSES_MEMORY.isOf(fault)
        && members(Durability.VOLATILE).contains(fault.target());
  }

  private List<String> members(Durability durability) {
    return fabric.services().stream()
        .filter(each -> each.group().durability() == durability)
        .flatMap(each -> each.group().members().stream())
        .toList();
  }

  /** The smallest drift that a lease allows for, in parts per million. */
  private OptionalInt drift() {
    return fabric.services().stream()
        .map(each -> each.group().reads().lease())
        .filter(Lease::isOn)
        .mapToInt(Lease::driftPpm)
        .min();
  }

  private Link anyLink(Predicate<Link> suits) {
    List<Link> among =
        random.nextInt(ANYWHERE_ONE_IN) == 0
            ? Stream.concat(carriers.stream(), fabric.switchLinks().stream()).distinct().toList()
            : carriers;
    return pick(among.stream().filter(suits).toList());
  }

  private String anySwitch() {
    boolean isAnywhere = random.nextInt(ANYWHERE_ONE_IN) == 0;
    return pick(
        fabric.switches().stream()
            .map(Switch::name)
            .filter(name ->
                isAnywhere
                    || carriers.stream()
                        .anyMatch(link -> List.of(link.a(), link.b()).contains(name)))
            .toList());
  }

  private List<Supplier<Fault>> ofSwitches() {
    List<String> members =
        fabric.services().stream().flatMap(each -> each.group().acceptors().stream()).toList();
    List<Supplier<Fault>> kinds = new ArrayList<>();
    kinds.add(() -> new Fault.Pause(anySwitch()));
    kinds.add(() -> new Fault.FlowWipe(anySwitch()));
    kinds.add(() -> new Fault.ControllerCut(anySwitch()));
    kinds.add(() -> new Fault.HandOver(pick(members)));
    kinds.add(() -> new Fault.Crash(anySwitch()));
    kinds.add(() -> new Fault.Crash(pick(members)));
    kinds.add(() -> new Fault.Reboot(pick(members)));
    kinds.add(() -> ofClock(pick(members)));
    kinds.add(Fault.DataPlaneDown::new);
    List<String> withDisks = members(Durability.DURABLE);
    if (!withDisks.isEmpty()) {
      kinds.add(() -> new Fault.LogTorn(pick(withDisks)));
      kinds.add(() -> new Fault.LogLost(pick(withDisks)));
      kinds.add(() -> new Fault.DiskFull(pick(withDisks)));
      kinds.add(() -> new Fault.SlowDisk(pick(withDisks), 2 << random.nextInt(6)));
    }
    return kinds;
  }

  private Fault ofClock(String member) {
    int sign = random.nextBoolean() ? 1 : -1;
    if (Spared.CLOCKS_BEYOND_DRIFT.when(drift().isPresent())) {
      return new Fault.ClockRate(member, (1_000_000 + sign * drift().orElseThrow()) / 1e6);
    }
    return random.nextBoolean()
        ? new Fault.ClockRate(member, pick(List.of(0.1, 0.5, 2.0, 10.0)))
        : new Fault.ClockJump(member, sign * random.nextInt(1, JUMP_TICKS_MAX));
  }

  private List<Supplier<Fault>> ofHosts() {
    List<String> hosts = serviceHosts();
    if (hosts.isEmpty()) {
      return List.of();
    }
    List<Supplier<Fault>> kinds = new ArrayList<>();
    kinds.add(() -> new Fault.HostCrash(pick(hosts)));
    kinds.add(() -> new Fault.HostPause(pick(hosts)));
    kinds.add(() -> new Fault.HostReboot(pick(hosts)));
    return kinds;
  }

  private List<String> serviceHosts() {
    return ServicePort.of(fabric).stream().map(each -> each.host().name()).toList();
  }

  private List<Supplier<Fault>> ofLinks(boolean hasSteps) {
    Supplier<String> any = () -> anyLink(_ -> true).name();
    List<String> hosts = Spared.DISORDER_ON_HOST_LINKS.when(!hasSteps) ? serviceHosts() : List.of();
    Supplier<String> other =
        () -> anyLink(each -> !hosts.contains(each.a()) && !hosts.contains(each.b())).name();
    List<Supplier<Fault>> kinds = new ArrayList<>();
    kinds.add(() -> new Fault.LinkDown(any.get()));
    kinds.add(() -> new Fault.Loss(any.get(), probability()));
    kinds.add(() -> new Fault.Duplication(other.get(), probability()));
    kinds.add(() -> new Fault.Corruption(any.get(), probability()));
    kinds.add(() -> new Fault.Reordering(other.get(), probability(), random.nextInt(1, 20) * MS));
    kinds.add(() -> new Fault.Delay(any.get(), random.nextInt(1, 50) * MS));
    if (!fabric.switchLinks().isEmpty()) {
      kinds.add(this::isolation);
    }
    return kinds;
  }

  private Fault isolation() {
    String alone = anySwitch();
    List<String> others =
        fabric.switches().stream().map(Switch::name).filter(each -> !each.equals(alone)).toList();
    return new Fault.Partition(List.of(alone), others, random.nextBoolean());
  }

  private double probability() {
    return random.nextInt(1, 31) / 100.0;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
