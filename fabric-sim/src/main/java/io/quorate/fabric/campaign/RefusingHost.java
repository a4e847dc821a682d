package io.quorate.fabric.campaign;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Scenario;
import io.quorate.hosts.ServiceHosts;
import io.quorate.sim.hosts.RefusedWrites;
import io.quorate.sim.swarm.DrawnServers;
import io.quorate.sim.swarm.HostFaults;
import io.quorate.sim.swarm.RefusalFaults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A scenario in which one host refuses a few writes, amid the {@link RefusalFaults} that may hide
 * that. Random clients would soon read or overwrite the refused key, which exposes the host or
 * mends it. So the requests are listed, and leave the key alone until that host is the only one
 * that runs, or until its state may have been copied.
 */
final class RefusingHost {

  private static final int ROUNDS_MAX = 3;
  private static final int OTHER_FAULTS_ONE_IN = 6;
  private static final int HABIT_ONE_IN = 8;
  private static final int COPIES_ONE_IN = 3;
  private static final int DROPS_ONE_IN = 4;

  /** Where states are to be copied, so many more requests fill the short log. */
  private static final int COPIES_LOAD = 12;

  /** Each client host has a process for other keys, one for the write, and two that read it. */
  private static final int PROCESSES = 4;

  private static final int OTHER_KEYS = 3;

  /** Habits that neither hide a refusal nor let a second host differ. */
  private static final List<ServerHabit> HARMLESS =
      List.of(
          ServerHabit.OWN, ServerHabit.SLOW, ServerHabit.KEPT_SOCKET, ServerHabit.NO_QUICK_CHECK);

  private final Scenario calm;
  private final SeededRandom random;
  private final int serviceIndex;
  private final Fabric service;
  private final long timeoutNs;
  private final List<Host> clients;
  private final List<ListedRequest> requests = new ArrayList<>();
  private final boolean hasCopies;
  private int values;

  private RefusingHost(Scenario calm, Application application) {
    this.calm = calm;
    this.random = new SeededRandom(calm.seed()).split("refusing host");
    List<Fabric> services = calm.fabric().perService();
    this.service =
        pick(services.stream().filter(each -> RefusedWrites.suits(each, application)).toList());
    this.serviceIndex = services.indexOf(service);
    this.timeoutNs = ServiceHosts.patienceNs(service.group());
    this.clients = service.hosts().stream().filter(e -> e.role() == Host.Role.CLIENT).toList();
    this.hasCopies = random.nextInt(COPIES_ONE_IN) == 0;
  }

  /** True if a service of the fabric can have the habit, and a run is long enough for a round. */
  static boolean suits(Fabric fabric, Application application, long durationNs) {
    return fabric.hosts().stream().anyMatch(each -> each.role() == Host.Role.CLIENT)
        && fabric.perService().stream().anyMatch(each -> RefusedWrites.suits(each, application))
        && durationNs >= RefusalFaults.ROUND_TIMEOUTS * ServiceHosts.patienceNs(fabric.group());
  }

  /**
   * Adds the faults to a scenario that has none, and shortens it to what they need.
   *
   * @param written the campaign's workload, which is kept if it has any setting
   */
  static Scenario of(Scenario calm, Workload written, Application application) {
    return new RefusingHost(calm, application).draw(written, (Protocol) application);
  }

  private Scenario draw(Workload written, Protocol given) {
    Host refuser = RefusedWrites.refuser(service, calm.seed());
    RefusalFaults draw =
        new RefusalFaults(
            service, refuser, RefusedWrites.voters(service), random.split("faults"), timeoutNs);
    long endNs = 0;
    for (int round = 0;
        round < (hasCopies ? 1 : ROUNDS_MAX) && endNs < calm.durationNs();
        round++) {
      Host writer = pick(clients);
      RefusalFaults.Round times =
          hasCopies ? draw.addRoundOfCopies(endNs) : draw.addRound(endNs, writer);
      addRequests("full" + round, writer, times);
      endNs = Math.min(calm.durationNs(), times.endNs());
    }
    addOtherRequests(endNs);
    List<TimedFault> faults = new ArrayList<>(draw.before(endNs));
    if (random.nextInt(OTHER_FAULTS_ONE_IN) == 0) {
      faults.addAll(new HostFaults(service, random.split("hosts"), 0, endNs).beside(faults));
    }
    Protocol protocol =
        written.equals(Workload.DEFAULT) && given == Protocol.KEY_VALUE && !hasCopies
            ? pick(List.of(given, given, Protocol.MEMCACHED, Protocol.MEMCACHED_RETRY))
            : given;
    boolean isKept = !written.equals(Workload.DEFAULT.withProtocol(written.protocol()));
    return new Scenario(
        calm.fabric(),
        isKept ? written : listed(protocol, endNs),
        DrawnServers.with(habits(protocol), FaultSchedule.inOrder(faults)),
        calm.seed(),
        endNs,
        protocol);
  }

  private Set<ServerHabit> habits(Protocol protocol) {
    Set<ServerHabit> habits = EnumSet.of(ServerHabit.REFUSED_WRITES);
    if (random.nextBoolean()) {
      habits.add(ServerHabit.DETERMINISTIC);
    }
    if (hasCopies) {
      habits.add(ServerHabit.SHORT_LOG);
      if (LastingService.suits(calm.fabric(), protocol)) {
        Stream.of(ServerHabit.IMAGES, ServerHabit.RESTARTS)
            .filter(_ -> random.nextBoolean())
            .forEach(habits::add);
      }
    } else if (random.nextInt(DROPS_ONE_IN) == 0) {
      habits.add(ServerHabit.DROPPED_WRITES);
    }
    HARMLESS.stream().filter(_ -> random.nextInt(HABIT_ONE_IN) == 0).forEach(habits::add);
    return habits;
  }

  /** Most clients are patient, because a retry of the write gives its hosts another vote. */
  private Workload listed(Protocol protocol, long endNs) {
    long retryNs = timeoutNs * pick(List.of(1, 6, 6));
    return Workload.DEFAULT
        .withProtocol(protocol)
        .withPace(PROCESSES, 0, OTHER_KEYS, 0, retryNs, retryNs)
        .listing(
            requests.stream()
                .filter(each -> each.atNs() < endNs)
                .sorted(Comparator.comparingLong(ListedRequest::atNs))
                .toList());
  }

  private void addRequests(String key, Host writer, RefusalFaults.Round times) {
    add(writer, 1, times.writeNs(), "put " + key + " " + value(true));
    int reads = 0;
    for (long atNs : times.readsNs()) {
      add(pick(clients), 2 + reads++ % 2, atNs, "get " + key);
    }
  }

  /** A host shows as silent only while a request waits for it. */
  private void addOtherRequests(long endNs) {
    long gapNs = timeoutNs / (hasCopies ? COPIES_LOAD : 1);
    for (long atNs = 0; atNs < endNs; atNs += random.nextLong(gapNs)) {
      String key = "k" + random.nextInt(OTHER_KEYS);
      add(
          pick(clients),
          0,
          atNs,
          random.nextBoolean() ? "get " + key : "put " + key + " " + value(false));
    }
  }

  private String value(boolean isAtRisk) {
    String value;
    do {
      value = "v" + ++values;
    } while (RefusedWrites.isAtRisk(value) != isAtRisk);
    return value;
  }

  private void add(Host client, int process, long atNs, String text) {
    String name = ClientProcesses.processName(client.name(), serviceIndex * PROCESSES + process);
    requests.add(new ListedRequest(name, atNs, text));
  }

  private <T> T pick(List<T> among) {
    return among.get(random.nextInt(among.size()));
  }
}
