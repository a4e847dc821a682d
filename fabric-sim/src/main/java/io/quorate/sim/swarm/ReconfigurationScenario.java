package io.quorate.sim.swarm;

import io.quorate.fabric.Link;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;

/**
 * A group with spare members repeatedly grows and shrinks, while messages between the leader and
 * its neighbour are reordered and other links are slow. Votes from both sides of a change are then
 * in flight together, and those that the larger group needs arrive late.
 */
final class ReconfigurationScenario {

  private static final int SCENE_ONE_IN = 4;
  private static final int TENTHS = 10;

  private final PaxosGroup group;
  private final Targets targets;
  private final FaultRandom random;
  private final long tickNs;
  private final long startNs;
  private final long endNs;
  private final FaultTimes script;

  ReconfigurationScenario(
      PaxosGroup group, Targets targets, FaultRandom random, long startNs, long endNs) {
    this.group = group;
    this.targets = targets;
    this.random = random;
    this.tickNs = group.tickNs();
    this.startNs = startNs;
    this.endNs = endNs;
    this.script = new FaultTimes(tickNs, startNs, endNs);
  }

  /** Empty in most runs. */
  List<TimedFault> draw() {
    random.turnTo("whether a scene of changes");
    if (group.acceptors().size() == group.members().size() || !random.oneIn(SCENE_ONE_IN)) {
      return List.of();
    }
    random.turnTo("a scene of changes");
    long farNs = ticks(1, 6);
    long holdNs = Math.max(1, ticks(1, 20) / TENTHS);
    double probability = (2 + random.below(4)) / 10.0;
    List<String> near = List.of(targets.leader(), targets.othersByDistance().getFirst());
    for (Link link : targets.betweenMembers()) {
      Fault fault =
          near.containsAll(Targets.ends(link))
              ? new Fault.Reordering(link.name(), probability, holdNs)
              : new Fault.Delay(link.name(), farNs);
      script.add(startNs, endNs - startNs, fault);
    }
    boolean grows = true;
    for (long atNs = startNs + ticks(5, 40); atNs < endNs; atNs += ticks(20, 80)) {
      List<String> acceptors = grows ? group.members() : group.acceptors();
      Change next = new Change.Whole(acceptors, group.members(), Change.DEFAULT, Change.DEFAULT);
      script.add(atNs, 0, new Fault.Reconfigure(group.id(), next));
      grows = !grows;
    }
    return script.faults();
  }

  /** A random time in the inclusive range, in steps of a tenth of a tick. */
  private long ticks(long least, long most) {
    return (least * TENTHS + random.below((most - least) * TENTHS + 1)) * (tickNs / TENTHS);
  }
}
