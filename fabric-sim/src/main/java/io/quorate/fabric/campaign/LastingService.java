package io.quorate.fabric.campaign;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.client.RetryIds;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.swarm.DrawnServers;
import io.quorate.fabric.swarm.Swarm;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.List;

/**
 * A scenario of what a service on disks meets in a year: power cuts of all machines, trimmed logs,
 * damaged images and fatal requests. Half of these scenarios have the usual random faults as well.
 */
final class LastingService {

  private static final long MS = 1_000_000;
  private static final int POWER_CUTS_MAX = 3;

  /** An outage lasts up to 1 ms, or twice that, and so on up to half a second. */
  private static final int OUTAGE_SCALES = 10;

  private LastingService() {}

  static boolean suits(Fabric fabric, Application application) {
    return (application == Protocol.KEY_VALUE
            || application == Protocol.REDIS
            || (application instanceof RealServer && RetryIds.of(application) == null))
        && fabric.services().stream()
            .allMatch(
                each ->
                    each.service().delivery() == Service.Delivery.PACKETS
                        && each.group().durability() == Durability.DURABLE);
  }

  /** Adds the faults to a scenario that has none. */
  static Scenario of(Scenario calm) {
    SeededRandom random = new SeededRandom(calm.seed()).split("lasting");
    List<TimedFault> faults = new ArrayList<>();
    if (random.nextBoolean()) {
      faults.addAll(
          Swarm.drawFor(calm.application(), calm.fabric(), random, calm.durationNs()).faults());
    }
    // These would take synced data too, and the other members must be up to make up for that.
    faults.removeIf(
        each ->
            each.fault() instanceof Fault.DiskLost || each.fault() instanceof Fault.DiskSetBack);
    for (int left = 1 + random.nextInt(POWER_CUTS_MAX); left > 0; left--) {
      long atNs = random.nextLong(calm.durationNs());
      for (Switch each : calm.fabric().switches()) {
        long outageNs = 1 + random.nextLong(MS << random.nextInt(OUTAGE_SCALES));
        faults.add(new TimedFault(atNs, outageNs, new Fault.Crash(each.name())));
      }
    }
    return calm.with(DrawnServers.lasting(FaultSchedule.inOrder(faults), calm.seed()));
  }
}
