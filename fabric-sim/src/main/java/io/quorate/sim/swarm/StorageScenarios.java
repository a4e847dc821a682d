package io.quorate.sim.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.paxos.Quorums;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Scripts in which a new leader needs what members of a durable group have stored: a member that
 * caught up from a snapshot, all members after they stopped at once, or a member with an older copy
 * of its disk. The members that could report the state are up just long enough.
 */
final class StorageScenarios {

  private static final int SCENE_ONE_IN = 7;
  private static final int TENTHS = 10;
  private static final int SLOW_LEAST = 32;
  private static final int SLOW_SCALES = 3;

  /** The least for which a member is away that is to fall behind by more than a window. */
  private static final int AWAY_TICKS = 40;

  private static final int LONGER_TICKS = 120;

  /** Windows that clients fill, and such as are passed while a member is away. */
  private static final int FULL_SLOTS = 16;

  private static final int PASSED_SLOTS = 128;

  private enum Scene {
    /**
     * Requests are executed, but their replies are lost. Then a member that was down until just now
     * becomes the leader, and gets the retries.
     */
    LED_BY_WHO_WAS_AWAY,
    /** All stop at the same time, as when the power fails, while most disks are slow. */
    ALL_STOP,
    /**
     * One is given an older copy of its disk, and those who voted with it are gone as soon as they
     * have told it so: the rest never heard of what they have chosen.
     */
    SET_BACK_AND_NEEDED,

    /**
     * A far leader learns from all others what is chosen, and they do not hear each other. It tells
     * one more who was away, and is gone.
     */
    ONE_KNOWS_MORE
  }

  private final PaxosGroup group;
  private final boolean hasState;
  private final Quorums quorums;
  private final Targets targets;
  private final FaultRandom dice;
  private final long tickNs;
  private final long startNs;
  private final long endNs;
  private final FaultTimes cues;

  StorageScenarios(Fabric fabric, Targets targets, FaultRandom dice, long startNs, long endNs) {
    this.group = fabric.group();
    this.hasState = fabric.service().delivery() == Service.Delivery.STATE_MACHINE;
    this.quorums = group.quorums();
    this.targets = targets;
    this.dice = dice;
    this.tickNs = group.tickNs();
    this.startNs = startNs;
    this.endNs = endNs;
    this.cues = new FaultTimes(tickNs, startNs, endNs);
  }

  /** One of them; nothing in most runs. Any one member can be spared. */
  List<TimedFault> draw() {
    dice.turnTo("whether a scene of memory");
    int oneIn = mayKnowMore() ? SCENE_ONE_IN / 2 : SCENE_ONE_IN;
    if (!targets.canStrand() || targets.others().size() < 2 || !dice.oneIn(oneIn)) {
      return List.of();
    }
    dice.turnTo("whether the witnesses restart");
    boolean isPowerCut = dice.oneIn(2);
    dice.turnTo("a scene of memory");
    switch (dice.pick(fitting())) {
      case LED_BY_WHO_WAS_AWAY -> ledByWhoWasAway();
      case ALL_STOP -> allStop();
      case SET_BACK_AND_NEEDED -> {
        if (isPowerCut) {
          setBackInAPowerCut();
        } else {
          setBackAndNeeded();
        }
      }
      case ONE_KNOWS_MORE -> oneKnowsMore();
    }
    return cues.faults();
  }

  /**
   * A member that was down gets a snapshot only if it lacks more than a window, and only if the
   * service has a state. Stopping all members matters only when the window is full.
   */
  private List<Scene> fitting() {
    List<Scene> fitting = new ArrayList<>();
    if (quorums.phase2() > 1) {
      fitting.add(Scene.SET_BACK_AND_NEEDED);
    }
    if (group.windowSlots() <= FULL_SLOTS || fitting.isEmpty()) {
      fitting.add(Scene.ALL_STOP);
    }
    if (group.windowSlots() <= PASSED_SLOTS && hasState) {
      fitting.add(Scene.LED_BY_WHO_WAS_AWAY);
    }
    if (mayKnowMore()) {
      fitting.addAll(Collections.nCopies(fitting.size(), Scene.ONE_KNOWS_MORE));
    }
    return fitting;
  }

  /** True if two that have delivered a slot are too few for others to forget it: in few fabrics. */
  private boolean mayKnowMore() {
    return group.windowSlots() <= PASSED_SLOTS
        && hasState
        && quorums.meetingPhase1() > 2
        && quorums.phase2() > 2;
  }

  private void ledByWhoWasAway() {
    String away = targets.othersByDistance().getLast();
    long atNs = startNs + ticks(5, 40);
    long backNs = atNs + ticks(AWAY_TICKS, LONGER_TICKS);
    cues.add(atNs, backNs - atNs, targets.deaf(away));
    int toldTicks = group.heartbeatTicks() + group.retransmitTicks();
    long leadsNs = backNs + ticks(toldTicks, 3L * toldTicks);
    long unheardNs = backNs - ticks(1, 5);
    for (Fault.Partition answers : targets.answers()) {
      cues.add(unheardNs, leadsNs + ticks(2, 20) - unheardNs, answers);
    }
    cues.add(leadsNs, 0, new Fault.HandOver(away));
  }

  /** The disk of one is quick, so that it has voted for more than the others have delivered. */
  private void allStop() {
    String quick = dice.pick(targets.others());
    int times = SLOW_LEAST << dice.below(SLOW_SCALES);
    for (String node : targets.members()) {
      if (!node.equals(quick)) {
        cues.add(startNs, endNs - startNs, new Fault.SlowDisk(node, times));
      }
    }
    long atNs = startNs + ticks(10, 60);
    while (atNs < endNs) {
      for (String node : targets.members()) {
        cues.add(atNs + ticks(0, 1), ticks(1, 10), new Fault.Crash(node));
      }
      atNs += ticks(group.electionTicksMax(), 3L * group.electionTicksMax());
    }
  }

  /**
   * The group has run for a while, or who is needed would be taken for new. Who has told it that
   * its disk is old is gone before it could have learned from them what it lacks.
   */
  private void setBackAndNeeded() {
    List<String> others = targets.othersByDistance();
    List<String> voters = others.subList(0, quorums.phase2() - 1);
    String setBack = voters.getFirst();
    long atNs = startNs + 2L * group.electionTicksMax() * tickNs + ticks(0, 40);
    long backNs = atNs + ticks(5, 60);
    long goneNs = backNs + ticks(2, Math.max(3, group.retransmitTicks()));
    long lengthNs = 2L * group.electionTicksMax() * tickNs;
    cues.add(atNs, backNs - atNs, new Fault.DiskSetBack(setBack));
    for (String node : others.subList(voters.size(), others.size())) {
      cues.add(atNs - ticks(0, 3), goneNs + ticks(0, 3) - atNs, targets.deaf(node));
    }
    cues.add(goneNs, lengthNs, new Fault.Crash(targets.leader()));
    for (String node : voters.subList(1, voters.size())) {
      cues.add(goneNs, lengthNs, new Fault.Crash(node));
    }
  }

  /**
   * The witnesses restart as the copy returns, and so forget what its member had said. They stay up
   * long enough for the member to catch up, and then fail.
   */
  private void setBackInAPowerCut() {
    List<String> others = targets.othersByDistance();
    List<String> witnesses = new ArrayList<>(others.subList(1, quorums.phase2() - 1));
    witnesses.add(targets.leader());
    long electionNs = group.electionTicksMax() * tickNs;
    long atNs = startNs + 2 * electionNs + ticks(0, 40);
    long backNs = atNs + ticks(5, 20);
    long goneNs = backNs + electionNs + 4L * group.retransmitTicks() * tickNs;
    cues.add(atNs, backNs - atNs, new Fault.DiskSetBack(others.getFirst()));
    for (String node : others.subList(quorums.phase2() - 1, others.size())) {
      cues.add(atNs, goneNs - atNs, targets.deaf(node));
    }
    for (String node : witnesses) {
      cues.add(backNs - tickNs, ticks(2, 4), new Fault.Crash(node));
      cues.add(goneNs, 2 * electionNs, new Fault.Crash(node));
    }
  }

  private void oneKnowsMore() {
    List<String> others = targets.othersByDistance();
    String away = others.getFirst();
    long farNs = ticks(1, 6);
    for (String link : targets.waysOut()) {
      cues.add(startNs, endNs - startNs, new Fault.Delay(link, farNs));
    }
    long atNs = startNs + ticks(5, 40);
    long deafNs = atNs + ticks(AWAY_TICKS, LONGER_TICKS);
    long backNs = deafNs + 2 * farNs + tickNs;
    int toldTicks = group.heartbeatTicks() + group.retransmitTicks();
    long goneNs = backNs + 4 * farNs + ticks(toldTicks, 2L * toldTicks);
    cues.add(atNs, backNs - atNs, targets.deaf(away));
    for (String node : others.subList(1, others.size())) {
      cues.add(deafNs, goneNs - deafNs, targets.deaf(node));
    }
    long lengthNs = 3L * group.electionTicksMax() * tickNs;
    cues.add(goneNs, lengthNs, new Fault.Crash(targets.leader()));
  }

  /** Between so many ticks, both possible, in tenths of a tick. */
  private long ticks(long least, long most) {
    return (least * TENTHS + dice.below((most - least) * TENTHS + 1)) * (tickNs / TENTHS);
  }
}
