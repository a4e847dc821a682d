package io.quorate.fabric.campaign;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.scenario.DiskTolerance;
import io.quorate.paxos.Durability;
import io.quorate.sim.swarm.DrawnServers;
import io.quorate.sim.swarm.Swarm;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Generates scenarios with the failures that a long-running service on disks meets: power cuts of
 * all machines, trimmed logs, lost disks, damaged files, failed syncs, requests that crash the
 * server, and restarts from saved files. Half of these scenarios have the usual random faults as
 * well.
 */
final class LastingService {

  private static final long MS = 1_000_000;
  private static final int POWER_CUTS_MAX = 3;
  private static final int LOST_DISK_ONE_IN = 6;

  /** A member is away for most of such a run, so only the operator can skip a fatal request. */
  private static final int ABSENCE_ONE_IN = 5;

  /** An outage lasts up to 1 ms, or twice that, and so on up to half a second. */
  private static final int OUTAGE_SCALES = 10;

  private LastingService() {}

  static boolean suits(Fabric fabric, Application application) {
    return (application == Protocol.KEY_VALUE
            || application == Protocol.REDIS
            || application instanceof RealServer)
        && fabric.services().stream()
            .allMatch(each ->
                each.service().delivery() == Service.Delivery.PACKETS
                    && each.group().durability() == Durability.DURABLE);
  }

  /** Adds the faults to a scenario that has none. */
  static Scenario of(Scenario calm) {
    SeededRandom random = new SeededRandom(calm.seed()).split("lasting");
    List<TimedFault> faults = new ArrayList<>();
    if (random.nextBoolean()) {
      faults.addAll(Swarm.drawFor(calm.fabric(), random, calm.durationNs()).faults());
    }
    for (int left = 1 + random.nextInt(POWER_CUTS_MAX); left > 0; left--) {
      long atNs = random.nextLong(calm.durationNs());
      for (Switch each : calm.fabric().switches()) {
        long outageNs = 1 + random.nextLong(MS << random.nextInt(OUTAGE_SCALES));
        faults.add(new TimedFault(atNs, outageNs, new Fault.Crash(each.name())));
      }
      List<String> spare = DiskTolerance.dispensable(calm.fabric(), faults);
      if (!spare.isEmpty() && random.nextInt(LOST_DISK_ONE_IN) == 0) {
        faults.add(new TimedFault(atNs, 0, new Fault.DiskLost(pick(spare, random))));
      }
    }
    if (random.nextInt(ABSENCE_ONE_IN) == 0) {
      Fault away = new Fault.Crash(pick(calm.fabric().group().members(), random));
      faults.add(
          new TimedFault(
              random.nextLong(1 + calm.durationNs() / 8), TimedFault.UNTIL_HEALED, away));
    }
    List<TimedFault> drawn = List.copyOf(faults);
    faults.removeIf(each ->
        drawn.stream().anyMatch(other -> DiskTolerance.mayHide(calm.fabric(), each, other)));
    return calm.with(DrawnServers.with(habits(calm, faults), FaultSchedule.inOrder(faults)));
  }

  /** The logs are short, and mostly kept so by images. */
  private static Set<ServerHabit> habits(Scenario calm, List<TimedFault> faults) {
    SeededRandom random = new SeededRandom(calm.seed()).split("lasting servers");
    Set<ServerHabit> habits =
        EnumSet.of(ServerHabit.DETERMINISTIC, ServerHabit.ON_DISK, ServerHabit.SHORT_LOG);
    switch (random.nextInt(8)) {
      case 0 -> habits.add(ServerHabit.UNSAVED);
      case 1 -> {} // The user's commands save the servers.
      case 2 -> habits.add(ServerHabit.IMAGES);
      case 3 -> habits.add(ServerHabit.SLOW_IMAGES);
      case 4 -> habits.addAll(List.of(ServerHabit.SLOW_IMAGES, ServerHabit.DAMAGED_IMAGES));
      default -> habits.add(ServerHabit.DAMAGED_IMAGES);
    }
    if (random.nextInt(4) > 0) {
      habits.add(ServerHabit.FATAL_REQUESTS);
    }
    if (random.nextInt(4) == 0) {
      habits.add(ServerHabit.SLOW);
    }
    if (random.nextBoolean()) {
      habits.add(ServerHabit.UNLIMITED_LOG);
    }
    if (random.nextInt(3) == 0 && !DiskTolerance.dispensable(calm.fabric(), faults).isEmpty()) {
      habits.add(ServerHabit.BAD_DISK);
    }
    if (random.nextInt(3) > 0 && calm.application() instanceof Protocol) {
      habits.add(ServerHabit.RESTARTS);
    }
    if (random.nextInt(3) == 0) {
      habits.add(ServerHabit.FAILED_SYNCS);
    }
    return habits;
  }

  private static String pick(List<String> members, SeededRandom random) {
    return members.get(random.nextInt(members.size()));
  }
}
