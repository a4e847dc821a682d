package io.quorate.sim.swarm;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Reads;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;

/**
 * Scripted fault sequences around the initial leader, whose timing independent draws would rarely
 * produce. After each, the leadership is handed back and the sequence repeats. Only for durable
 * groups.
 */
final class LeaderScenarios {

  /** Of {@value #ODDS} runs, so many have a scene. */
  private static final int WITH_READS = 10;

  private static final int ELSE = 3;
  private static final int ODDS = 15;
  private static final int TENTHS = 10;
  private static final double HURRIED = 3;
  private static final int QUIET_TICKS = 3;
  private static final int SLOW_LEAST = 16;
  private static final int SLOW_SCALES = 4;

  private enum Scene {
    /** Clients on the leader's side keep using it while the others elect a new leader. */
    STRANDED,
    /** As above, but links go down, so the others notice at once. */
    UNPLUGGED,
    /**
     * The leader's links are slow and its messages are lost, so its last acknowledgements arrive
     * stale.
     */
    FAR_AND_UNHEARD,
    /** The leader hands over and receives nothing from its successor. */
    CUT_FROM_SUCCESSOR,
    /**
     * A lagging member is elected and proposes chosen slots again; votes take longer than heartbeat
     * acknowledgements.
     */
    LAGGING_LEADER,
    /**
     * The leader alone votes for its proposals, then misses what the others choose in those slots;
     * then the interim leader fails.
     */
    OLD_VOTES,
    /**
     * The leader's messages are lost; then it receives votes for the same slots without their
     * values.
     */
    VOTES_WITHOUT_VALUES
  }

  private final PaxosGroup group;
  private final Targets targets;
  private final ClockFaults clocks;
  private final FaultRandom random;
  private final long tickNs;
  private final long startNs;
  private final long endNs;
  private final FaultTimes script;

  LeaderScenarios(
      PaxosGroup group,
      Targets targets,
      ClockFaults clocks,
      FaultRandom random,
      long startNs,
      long endNs) {
    this.group = group;
    this.targets = targets;
    this.clocks = clocks;
    this.random = random;
    this.tickNs = group.tickNs();
    this.startNs = startNs;
    this.endNs = endNs;
    this.script = new FaultTimes(tickNs, startNs, endNs);
  }

  /** One repeated sequence; empty in most runs. */
  List<TimedFault> draw() {
    random.turnTo("whether a scene");
    boolean readsTakeSlots = group.reads().path() == Reads.Path.LOG;
    if (targets.forget() || !targets.canStrand()) {
      return List.of();
    }
    if (random.below(ODDS) >= (readsTakeSlots ? ELSE : WITH_READS)) {
      return List.of();
    }
    random.turnTo("a scene");
    Scene scene = random.pick(fitting(readsTakeSlots));
    if (clocks.areBound()) {
      apart();
    }
    long atNs = startNs + ticks(5, 40);
    while (atNs < endNs) {
      atNs = play(scene, atNs);
      script.add(atNs, 0, new Fault.HandOver(targets.leader()));
      atNs += ticks(10, 40);
    }
    return script.faults();
  }

  private List<Scene> fitting(boolean readsTakeSlots) {
    if (group.reads().lease().isOn()) {
      return List.of(
          Scene.STRANDED,
          Scene.UNPLUGGED,
          Scene.FAR_AND_UNHEARD,
          Scene.FAR_AND_UNHEARD, // Seldom does a read come at the right time.
          Scene.CUT_FROM_SUCCESSOR,
          Scene.LAGGING_LEADER);
    }
    List<Scene> aboutVotes = List.of(Scene.OLD_VOTES, Scene.VOTES_WITHOUT_VALUES);
    List<Scene> aboutReads = List.of(Scene.STRANDED, Scene.LAGGING_LEADER);
    return readsTakeSlots || random.oneIn(3) ? aboutVotes : aboutReads;
  }

  /** The leader's clock as slow as it may be, so that it trusts a lease for longest. */
  private void apart() {
    script.add(startNs, endNs - startNs, new Fault.ClockRate(targets.leader(), clocks.slowest()));
    for (String node : targets.others()) {
      script.add(startNs, endNs - startNs, new Fault.ClockRate(node, clocks.fastest()));
    }
  }

  /** Returns the time at which the sequence ends. */
  private long play(Scene scene, long atNs) {
    return switch (scene) {
      case STRANDED -> {
        hush(atNs);
        script.add(atNs, aloneNs(), targets.stranded());
        keepClients(atNs, aloneNs());
        yield atNs + aloneNs() + ticks(5, 20);
      }
      case UNPLUGGED -> {
        hush(atNs);
        for (String link : targets.waysOut()) {
          script.add(atNs, aloneNs(), new Fault.LinkDown(link));
        }
        keepClients(atNs, aloneNs());
        yield atNs + aloneNs() + ticks(5, 20);
      }
      case FAR_AND_UNHEARD -> farAndUnheard(atNs);
      case CUT_FROM_SUCCESSOR -> deafToItsHeir(atNs);
      case LAGGING_LEADER -> ledByOneBehind(atNs);
      case OLD_VOTES -> oldVotes(atNs);
      case VOTES_WITHOUT_VALUES -> votesWithoutValues(atNs);
    };
  }

  /** Keeps the next leader from redirecting the old one's switch, whose clients then stay. */
  private void keepClients(long atNs, long lengthNs) {
    script.add(atNs, lengthNs, new Fault.ControllerCut(targets.leader()));
  }

  /** As long as an election may take, or as a lease may last. */
  private long aloneNs() {
    double slow = clocks.areBound() ? clocks.slowest() : 1;
    int most = Math.max(group.electionTicksMax(), group.reads().lease().ticks());
    return script.rounded((long) (most * tickNs / slow)) + 10 * tickNs;
  }

  /**
   * Blocks requests from the far side, because an open slot would hold up all reads at the leader.
   */
  private void hush(long untilNs) {
    hush(untilNs, QUIET_TICKS * tickNs);
  }

  private void hush(long untilNs, long lengthNs) {
    for (String node : targets.farSide()) {
      script.add(untilNs - lengthNs, lengthNs, new Fault.Pause(node));
    }
  }

  /**
   * Messages sent before the cut are still acknowledged. The delay grows in steps, so that
   * followers do not time out. Far-side clients are let through when the last follower's lease
   * promise expires.
   */
  private long farAndUnheard(long atNs) {
    long stepNs = script.rounded(group.electionTicksMin() * tickNs / 3);
    long farNs = (2L + random.below(3)) * stepNs;
    long unheardNs = atNs + 2 * farNs + ticks(0, group.heartbeatTicks());
    long answeredNs = unheardNs + farNs + tickNs;
    long freeNs = answeredNs + script.rounded((long) (leaseNs() / clocks.fastest()));
    long lengthNs = freeNs + 2 * farNs - unheardNs;
    for (String link : targets.waysOut()) {
      for (long beginNs = atNs; beginNs < atNs + 2 * farNs; beginNs += 2 * stepNs) {
        script.add(beginNs, unheardNs + lengthNs - beginNs, new Fault.Delay(link, stepNs));
      }
    }
    hush(freeNs + script.rounded(random.below(farNs)), freeNs - unheardNs + 2 * farNs);
    script.add(unheardNs, lengthNs, targets.dumb());
    keepClients(unheardNs, lengthNs);
    script.add(answeredNs, unheardNs + lengthNs - answeredNs, targets.stranded());
    return unheardNs + lengthNs + ticks(5, 20);
  }

  private long leaseNs() {
    return group.reads().lease().ticks() * tickNs;
  }

  private long deafToItsHeir(long atNs) {
    hush(atNs);
    script.add(atNs, 0, new Fault.HandOver(random.pick(targets.others())));
    long deafNs = Math.max(startNs, atNs + (random.below(10) - 2) * (tickNs / TENTHS));
    boolean dumb = random.oneIn(2);
    script.add(deafNs, aloneNs(), dumb ? targets.stranded() : targets.deaf(targets.leader()));
    keepClients(deafNs, aloneNs());
    return deafNs + aloneNs() + ticks(5, 20);
  }

  private long ledByOneBehind(long atNs) {
    String next = random.pick(targets.linkedOthers());
    long deafNs = ticks(3, 20);
    script.add(atNs, deafNs, targets.deaf(next));
    long goneNs = atNs + deafNs - random.below(4) * (tickNs / TENTHS);
    long lengthNs = 2L * group.electionTicksMax() * tickNs;
    script.add(goneNs, lengthNs, new Fault.Crash(targets.leader()));
    hurry(next, atNs, deafNs + lengthNs);
    int times = SLOW_LEAST << random.below(SLOW_SCALES);
    targets.others().forEach(node -> script.add(goneNs, lengthNs, new Fault.SlowDisk(node, times)));
    return goneNs + lengthNs + ticks(5, 20);
  }

  private long oldVotes(long atNs) {
    String next = random.pick(targets.others());
    long dumbNs = notHeard(atNs, next);
    long deafNs = ticks(2, 30);
    script.add(atNs + dumbNs, deafNs, targets.deaf(targets.leader()));
    long goneNs = atNs + dumbNs + deafNs - random.below(4) * (tickNs / TENTHS);
    long lengthNs = 2L * group.electionTicksMax() * tickNs;
    script.add(goneNs, lengthNs, new Fault.Crash(next));
    return goneNs + lengthNs + ticks(5, 20);
  }

  private long votesWithoutValues(long atNs) {
    long dumbNs = notHeard(atNs, random.pick(targets.others()));
    long lossyNs = group.electionTicksMax() * tickNs;
    double share = (3 + random.below(4)) / 10.0;
    for (String link : targets.waysOut()) {
      script.add(atNs + dumbNs - ticks(0, 5), lossyNs, new Fault.Loss(link, share));
    }
    return atNs + dumbNs + lossyNs + ticks(5, 20);
  }

  /** Drops the leader's messages until another member is elected, preferably the given one. */
  private long notHeard(long atNs, String next) {
    int least = group.electionTicksMin() + group.retransmitTicks();
    long lengthNs = ticks(least, Math.max(least, group.electionTicksMax()) + 10);
    script.add(atNs, lengthNs, targets.dumb());
    hurry(next, atNs, lengthNs);
    return lengthNs;
  }

  /** Makes this member's election timer expire first. */
  private void hurry(String node, long atNs, long lengthNs) {
    if (!clocks.areBound()) {
      script.add(atNs, lengthNs, new Fault.ClockRate(node, HURRIED));
    }
  }

  /** A random time in the inclusive range, in steps of a tenth of a tick. */
  private long ticks(int least, int most) {
    return script.rounded(least * tickNs + random.below((most - least) * tickNs + 1));
  }
}
