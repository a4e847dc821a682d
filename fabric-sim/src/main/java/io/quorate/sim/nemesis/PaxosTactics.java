package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.scenario.DiskTolerance;
import io.quorate.fabric.scenario.Spared;
import io.quorate.paxos.message.Message;
import io.quorate.sim.swarm.Swarm;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Tactics with what only the shipped protocol has: hand-overs, reads, changes, and lost disks. */
final class PaxosTactics {
  private static final int DRAWS_MAX = 64;
  private static final int COPIES = 8;
  private static final int LOSSES = 6;
  private static final String PREPARE = Message.Prepare.class.getSimpleName();

  /** The length of a drawn schedule, in the longest election timeouts. */
  private static final int EPISODE_ELECTIONS = 3;

  private static final int DISK_EPISODE_ELECTIONS = 7;

  private final StagedRun stage;
  private final SeededRandom random;
  private final Fabric fabric;
  private final PaxosGroup group;

  /** True if a member that has lost its disk may not have got a new vote. */
  private boolean lacksAVote;

  PaxosTactics(StagedRun stage) {
    this.stage = stage;
    this.random = stage.random;
    this.fabric = stage.scenario.fabric();
    this.group = fabric.group();
  }

  /** Lets some links lose, repeat, damage or reorder a few frames. */
  void addNoise() {
    List<Link> between = fabric.switchLinks().stream().filter(each -> !each.backup()).toList();
    List<Link> ofClients = stage.clients().stream().flatMap(stage::links).toList();
    List<Fault> faults = new ArrayList<>();
    if (!between.isEmpty()) {
      faults.add(new Fault.Duplication(pick(between).name(), 0.1));
      faults.add(new Fault.Corruption(pick(between).name(), 0.02));
      faults.add(new Fault.Loss(pick(between).name(), 0.02));
      faults.add(new Fault.Reordering(pick(between).name(), 0.05, 2 * group.tickNs()));
    }
    faults.add(new Fault.Duplication(pick(ofClients).name(), 0.1));
    faults.stream().filter(_ -> random.nextInt(3) > 0).forEach(stage::begin);
  }

  private <T> T pick(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  /** Copies of a hand-over's messages arrive again just before the successor is cut off. */
  void handOver() {
    List<Integer> successor = stage.except(stage.roles.leader()).subList(0, 1);
    List<Integer> others = stage.except(successor);
    TimedFault copies = stage.harm(FrameHarm.DUPLICATE, COPIES, successor, others, false);
    stage.begin(new Fault.HandOver(stage.name(successor.getFirst())));
    if (stage.await(Sighting::wins, stage.timeoutNs()) != null) {
      stage.pass(stage.timeoutNs() / 2);
      stage.release(copies);
      stage.isolate(FrameHarm.DROP, successor);
      stage.elect(others);
    }
  }

  /**
   * A leader that only gets reads is cut off, with the slowest clock that its lease allows. The
   * last answers of its followers may reach it late.
   */
  void strandWithReaders() {
    int leader = stage.roles.leader();
    List<Integer> others = stage.except(leader);
    // A write that cannot be chosen would hold up all later reads.
    stage.silenceClients(stage.scenario.workload().readers());
    double drift = group.reads().lease().driftPpm() / 1e6;
    for (int member : drift > 0 ? stage.members() : List.<Integer>of()) {
      stage.begin(
          new Fault.ClockRate(stage.name(member), member == leader ? 1 - drift : 1 + drift));
    }
    long heartbeatNs = group.heartbeatTicks() * group.tickNs();
    long leaseNs = group.reads().lease().ticks() * group.tickNs();
    stage.pass(2 * heartbeatNs);
    stage.begin(new Fault.ControllerCut(stage.name(leader)));
    TimedFault late = stage.cutOneWay(FrameHarm.HOLD, others, List.of(leader));
    stage.pass(2 * heartbeatNs);
    stage.cutOneWay(FrameHarm.DROP, List.of(leader), others);
    stage.pass(leaseNs / 2);
    if (random.nextBoolean()) {
      stage.release(late);
      stage.pass(group.tickNs());
      stage.cutOneWay(FrameHarm.DROP, others, List.of(leader));
    }
    stage.pass(leaseNs + heartbeatNs);
  }

  /** Replaces a voter, and cuts the leader off while the change is under way. */
  void changeTheGroup() {
    List<Integer> order = stage.except(List.of());
    List<String> leaving = random.nextBoolean() ? List.of(stage.name(order.getFirst())) : List.of();
    List<String> joining = List.of(stage.name(order.getLast()));
    stage.begin(new Fault.Reconfigure(group.id(), new Change.Steps(leaving, joining, List.of())));
    if (random.nextBoolean()) {
      stage.awaitThin(Coverage.Move.CUT, _ -> true);
      int leader = stage.roles.leader();
      TimedFault cut = stage.isolate(stage.dropOrHold(), List.of(leader));
      stage.elect(stage.except(leader));
      stage.end(cut);
    }
    restoreTheGroup();
  }

  /**
   * Adds a voter, and leaves the leader just a quorum of the old configuration, to which some
   * proposals get lost. Slots on both sides of the change are then open at once.
   */
  void outgrowTheQuorum() {
    List<Integer> leader = List.of(stage.roles.leader());
    List<Integer> others = stage.except(leader);
    List<Integer> quorum = others.subList(0, group.quorums().phase2() - 1);
    int joining = others.getLast();
    stage.isolate(FrameHarm.DROP, others.subList(quorum.size(), group.acceptors().size() - 1));
    Change grow = new Change.Steps(List.of(), List.of(stage.name(joining)), List.of());
    stage.begin(new Fault.Reconfigure(group.id(), grow));
    stage.await(
        each -> each.member() == joining && each.replies() && each.step().message().equals(PREPARE),
        stage.timeoutNs());
    stage.cutOneWay(FrameHarm.DROP, leader, List.of(joining));
    for (int left = LOSSES; left > 0; left--) {
      stage.awaitTimes(
          1 + random.nextInt(3), each -> leader.contains(each.member()) && each.step().sends());
      stage.harm(FrameHarm.DROP, 1, leader, quorum, true);
    }
    stage.pass(stage.timeoutNs() / 2);
    stage.heal();
    stage.await(_ -> !stage.isReconfiguring());
    restoreTheGroup();
  }

  boolean canRenewAVote() {
    return fabric.others().isEmpty()
        && DiskTolerance.dispensable(fabric, List.of()).containsAll(group.acceptors());
  }

  /**
   * A member loses its disk, and the operator takes its vote away and gives it a new one. Another
   * member can then lose its disk too.
   */
  void renewAVote() {
    if (Spared.DISKS_OF_A_QUORUM.when(lacksAVote) || stage.isReconfiguring()) {
      return;
    }
    String member = pick(group.acceptors());
    stage.begin(new Fault.DiskLost(member));
    stage.pass(random.nextLong(2 * stage.timeoutNs()));
    lacksAVote = !change(DiskTolerance.renewal(group, member));
  }

  /** Returns true once the first configuration is in force again. */
  private boolean restoreTheGroup() {
    return change(List.of(DiskTolerance.firstConfiguration(group)));
  }

  private boolean change(List<Change> changes) {
    changes.forEach(each -> stage.begin(new Fault.Reconfigure(group.id(), each)));
    stage.pass(group.tickNs());
    return stage.await(_ -> !stage.isReconfiguring()) != null;
  }

  /** Drops a few proposals, too briefly for an election to repair that. */
  void muteBriefly() {
    int leader = stage.roles.leader();
    stage.cutOneWay(FrameHarm.DROP, List.of(leader), stage.except(leader));
    stage.pass(stage.timeoutNs() / 4);
  }

  /** Plays a short schedule of random faults. */
  void storm() {
    play(Swarm::drawCommon, EPISODE_ELECTIONS, false);
  }

  /** Plays one of the scripted sequences. */
  void script() {
    play(Swarm::script, EPISODE_ELECTIONS, false);
  }

  /**
   * Plays a sequence in which a member gets another disk. Nothing may follow, since the member may
   * have lost its vote. Returns false if the group cannot have such a fault now.
   */
  boolean exchangeADisk() {
    return stage.hasDisks() && play(Swarm::script, DISK_EPISODE_ELECTIONS, true);
  }

  /**
   * A member without a disk restarts. Another answers it and restarts too, which the first can only
   * hear from the rest. Nothing may follow, since too few may be left to recover from.
   */
  void restartAnInformant() {
    List<Integer> order = stage.except(List.of());
    List<Integer> asker = order.subList(0, 1);
    List<Integer> informant = order.subList(1, 2);
    List<Integer> rest = order.subList(2, order.size());
    TimedFault late = stage.cutOneWay(stage.dropOrHold(), asker, rest);
    stage.begin(new Fault.Reboot(stage.name(asker.getFirst())));
    stage.pass(stage.timeoutNs() / 4);
    stage.cutOneWay(FrameHarm.DROP, informant, asker);
    stage.begin(new Fault.Reboot(stage.name(informant.getFirst())));
    stage.pass(stage.timeoutNs() / 4);
    stage.release(late);
    stage.pass(2 * stage.timeoutNs());
  }

  private interface Drawing {
    FaultSchedule draw(Fabric fabric, RandomGenerator random, long startNs, long endNs);
  }

  /** Drawn schedules assume the first configuration and the first leader. */
  private boolean play(Drawing drawing, int elections, boolean withDisks) {
    if (!returnToTheFirstLeader() || (withDisks && !mayExchangeADisk())) {
      return false;
    }
    long startNs = (stage.nowNs() / group.tickNs() + 1) * group.tickNs();
    long endNs = startNs + (long) elections * group.electionTicksMax() * group.tickNs();
    for (int i = 0; i < DRAWS_MAX && endNs < stage.scenario.durationNs(); i++) {
      List<TimedFault> faults = drawing.draw(fabric, random, startNs, endNs).faults();
      if (!faults.isEmpty()
          && faults.stream().anyMatch(PaxosTactics::exchangesADisk) == withDisks) {
        faults.forEach(
            each -> stage.add(each.lasting(Math.min(each.durationNs(), endNs - each.atNs()))));
        stage.pass(endNs + 1 - stage.nowNs());
        if (!withDisks
            && faults.stream().anyMatch(each -> each.fault() instanceof Fault.Reconfigure)) {
          restoreTheGroup();
        }
        return true;
      }
    }
    return false;
  }

  /**
   * A script keeps up those who know what an older copy lacks. Under another leader it would
   * silence them, and lose writes that no protocol can keep.
   */
  private boolean mayExchangeADisk() {
    return !Spared.SILENT_WITNESSES.when(
        lacksAVote || stage.isReconfiguring() || !stage.isLedBy(group.node(group.leader())));
  }

  private static boolean exchangesADisk(TimedFault timed) {
    return FaultEffect.LOSES_VOTES.isOf(timed.fault())
        || timed.fault() instanceof Fault.DiskForeign;
  }

  private boolean returnToTheFirstLeader() {
    int first = group.node(group.leader());
    if (stage.roles.leader() != first) {
      stage.begin(new Fault.HandOver(group.leader()));
      stage.await(each -> each.wins() && each.member() == first, stage.timeoutNs());
    }
    return stage.roles.leader() == first;
  }
}
