package io.quorate.fabric.campaign;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.scenario.ServiceBound;
import io.quorate.fabric.scenario.Spared;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.List;

/**
 * A scenario in which one member falls sick and stays so for longer than clients may wait, while
 * the leader changes, it restarts, or its switch loses its flows. Other scenarios change their
 * faults too often for that.
 */
final class SickMinority {

  private static final int SLOW_SCALES = 4;
  private static final double[] CLOCK_RATES = {0.01, 0.1, 0.3, 3, 10, 100};

  private final PaxosGroup group;
  private final SeededRandom random;
  private final List<TimedFault> faults = new ArrayList<>();

  private SickMinority(Fabric fabric, SeededRandom random) {
    this.group = fabric.group();
    this.random = random;
  }

  /** Adds the faults to a scenario that has none, and shortens it to what they need. */
  static Scenario of(Scenario calm) {
    Fabric fabric = calm.fabric().perService().getFirst();
    SickMinority draw = new SickMinority(fabric, new SeededRandom(calm.seed()).split("minority"));
    long settledNs = draw.addFaults();
    long boundNs = ServiceBound.of(fabric, calm.workload()).ns();
    long lengthNs = Math.min(calm.durationNs(), settledNs + boundNs + boundNs / 2);
    FaultSchedule schedule =
        FaultSchedule.inOrder(draw.faults.stream().filter(each -> each.atNs() < lengthNs).toList());
    return new Scenario(
        calm.fabric(), calm.workload(), schedule, calm.seed(), lengthNs, calm.application());
  }

  /** Returns the time of the last fault. */
  private long addFaults() {
    String sick = random.nextInt(2) == 0 ? group.leader() : pick(group.members());
    long atNs = pauseNs();
    if (random.nextInt(2) == 0) {
      add(atNs, new Fault.HandOver(pick(group.members())));
      atNs += pauseNs();
    }
    add(atNs, sickness(sick));
    for (int more = random.nextInt(3); more > 0; more--) {
      atNs += pauseNs();
      Fault handOver = new Fault.HandOver(pick(group.members()));
      add(
          atNs,
          pick(List.of(handOver, handOver, new Fault.FlowWipe(sick), new Fault.Reboot(sick))));
    }
    return atNs;
  }

  private Fault sickness(String member) {
    List<String> others = group.members().stream().filter(each -> !each.equals(member)).toList();
    List<Fault> kinds = new ArrayList<>();
    kinds.add(new Fault.ClockRate(member, clockRate()));
    kinds.add(random.nextInt(2) == 0 ? new Fault.Crash(member) : new Fault.Pause(member));
    if (!others.isEmpty()) {
      List<String> peers = random.nextInt(2) == 0 ? others : List.of(pick(others));
      kinds.add(drop(peers, List.of(member)));
      kinds.add(drop(List.of(member), peers));
    }
    if (group.durability() == Durability.DURABLE) {
      int times = Fault.SlowDisk.TIMES_MOST >> (2 * random.nextInt(SLOW_SCALES));
      kinds.addAll(
          List.of(
              new Fault.DiskFull(member),
              new Fault.SlowDisk(member, times),
              new Fault.LogLost(member)));
    }
    return pick(kinds);
  }

  /** A clock beyond the drift that leases allow for would make reads stale. */
  private double clockRate() {
    boolean hasLeases = group.reads().lease().isOn();
    return Spared.CLOCKS_BEYOND_DRIFT.when(hasLeases)
        ? 1
        : CLOCK_RATES[random.nextInt(CLOCK_RATES.length)];
  }

  private Fault drop(List<String> from, List<String> to) {
    return new Fault.Messages(
        FrameHarm.DROP, Fault.Messages.EVERY, new Fault.Partition(from, to, random.nextInt(3) > 0));
  }

  private void add(long atNs, Fault fault) {
    faults.add(new TimedFault(atNs, fault.isInstant() ? 0 : TimedFault.UNTIL_HEALED, fault));
  }

  private long pauseNs() {
    return (1 + random.nextLong(2L * group.electionTicksMax())) * group.tickNs();
  }

  private <T> T pick(List<T> among) {
    return among.get(random.nextInt(among.size()));
  }
}
