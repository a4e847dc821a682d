package io.quorate.sim.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.scenario.Spared;
import io.quorate.fabric.switchprogram.ProtocolCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Draws fault schedules in the swarm style (Groce, Zhang, Eide, Chen and Regehr, "Swarm testing",
 * ISSTA 2012): which kinds of fault occur at all is itself drawn, for a run with few kinds gets
 * into states that a run with all of them, each a little, never reaches. How many, when, how long,
 * how strong and where are drawn too.
 *
 * <p>Drawn schedules are hard but fair: safety must hold without a majority, and progress return
 * with it. {@link Spared} lists what is not drawn. This class draws the common faults of switches
 * and of the links between them. {@link ScriptedScenarios} replaces them in some runs, and {@link
 * RareFaults}, {@link DiskLosses} and {@link HostFaults} add to them.
 *
 * <ul>
 *   <li>Most single crashes, pauses and isolations hit the initial leader. Several members, or all,
 *       may be down at once. Half of the faults begin soon after another, and a few last until
 *       healing. Links between switches fail in every way; clients' links less often.
 *   <li>Clocks run up to ten times too fast or slow, and jump by up to thousands of ticks. With
 *       {@code reads: lease} each clock gets at most one fault, stays within {@code drift}, and
 *       never jumps.
 *   <li>Members restart alone and in turn. In a volatile group usually no more restart at once than
 *       can recover, and sometimes one too many.
 *   <li>In a durable group disks fill up, and slow down by up to 256 times. If the group tolerates
 *       it, members lose their disks, or get older copies.
 *   <li>Some runs play a scripted sequence instead: the initial leader is isolated, or slow and
 *       then cut off (with {@code controller-cut}, so that its clients stay); all members stop
 *       while disks are slow; a lagging or restored member is needed for a quorum.
 *   <li>With standby members or learners, the group is reconfigured, mostly by replacing one
 *       member, even while the leader is down or another change is pending. In a few runs, a member
 *       gets an empty, restored or foreign disk during a replacement.
 *   <li>{@code log-torn}, {@code log-lost}, {@code disk-foreign}, {@code controller-cut}, {@code
 *       data-plane-down}, {@code link-down} of a client and {@code disk-full} of all members at
 *       once each come in one of twelve runs without a script.
 *   <li>With {@code delivery: packets}, service hosts fail in about half of the runs: one, those of
 *       one switch, several or all. They crash and pause, and their links lose, corrupt and delay
 *       frames or go down. They also reboot, beside any other fault.
 * </ul>
 */
public final class Swarm {

  /** Times are counted in ticks of the group's clock, because its time-outs are. */
  private static final int SPACING_TICKS = 500;

  private static final int MORE_MAX = 7;

  private static final int UNTIL_HEALED_ONE_IN = 20;
  private static final int LOSSES_ONE_IN = 8;
  private static final int REBOOT_TICKS = 100;
  private static final int RELAYED_ONE_IN = 3;
  private static final int RELAY_TICKS = 12;

  /**
   * What may go wrong. Each kind has a stream of random numbers of its own, and looks only at what
   * those before it have drawn: one that is added at the end changes no seed in which it is off.
   */
  private enum Kind {
    CRASH,
    PAUSE,
    LINK_DOWN,
    PARTITION,
    LOSS,
    DUPLICATION,
    REORDERING,
    DELAY,
    CORRUPTION,
    FLOW_WIPE,
    HAND_OVER,
    CLOCK_RATE,
    CLOCK_JUMP,
    REBOOT,
    DISK_FULL,
    SLOW_DISK,
    STRANDED,
    RECONFIGURE,
    DISK_LOST
  }

  private final FaultRandom draws;
  private final List<Targets> groups;

  /** The targets of the group for which faults are being drawn. */
  private Targets targets;

  private final ClockFaults clocks;
  private final ChangeScenarios changes;
  private final CatchUpFaults catchUps;
  private final FaultTimes times;
  private final long tickNs;
  private final long electionNs;
  private final long startNs;
  private final long endNs;
  private final List<TimedFault> drawn = new ArrayList<>();

  private Swarm(Fabric fabric, FaultRandom draws, long startNs, long endNs) {
    this.draws = draws;
    this.groups = fabric.perService().stream().map(each -> new Targets(each, draws)).toList();
    this.targets = groups.getFirst();
    this.clocks = new ClockFaults(draws, ClockFaults.strictest(fabric));
    this.changes = new ChangeScenarios(fabric, draws);
    this.catchUps = new CatchUpFaults(fabric.group(), draws, endNs);
    this.tickNs = fabric.group().tickNs();
    this.electionNs = tickNs * fabric.group().electionTicksMax();
    this.times = new FaultTimes(tickNs, startNs, endNs);
    this.startNs = startNs;
    this.endNs = endNs;
  }

  /**
   * Draws a schedule.
   *
   * @param random called once for its {@code nextLong()}, on which all that is drawn depends
   * @param startNs virtual time before which nothing happens, at least 0
   * @param endNs virtual time by which every fault has ended, but those that last until healed
   */
  public static FaultSchedule draw(
      Fabric fabric, RandomGenerator random, long startNs, long endNs) {
    FaultRandom draws = new FaultRandom(random);
    List<TimedFault> drawn = drawWithDiskLosses(fabric, draws, startNs, endNs);
    drawn.addAll(new HostFaults(fabric, draws, startNs, endNs).beside(drawn));
    return FaultSchedule.inOrder(drawn);
  }

  /** Like {@link #draw}, but service hosts and their links have no faults of their own. */
  public static FaultSchedule drawSparingHosts(
      Fabric fabric, RandomGenerator random, long startNs, long endNs) {
    return FaultSchedule.inOrder(
        drawWithDiskLosses(fabric, new FaultRandom(random), startNs, endNs));
  }

  /** Like {@link #drawSparingHosts}, and without {@link RareFaults} and {@link DiskLosses}. */
  public static FaultSchedule drawCommon(
      Fabric fabric, RandomGenerator random, long startNs, long endNs) {
    return FaultSchedule.inOrder(
        drawSwitches(fabric, new FaultRandom(random), startNs, endNs, false));
  }

  /** The faults that suit the fabric's protocol. */
  public static FaultSchedule drawFor(Fabric fabric, RandomGenerator random, long endNs) {
    return Spared.HOSTS_OF_A_USERS_PROTOCOL.when(fabric.ownProtocol() != null)
        ? ProtocolCode.suiting(fabric, drawCommon(fabric, random, 0, endNs))
        : draw(fabric, random, 0, endNs);
  }

  private static List<TimedFault> drawWithDiskLosses(
      Fabric fabric, FaultRandom draws, long startNs, long endNs) {
    List<TimedFault> drawn = drawSwitches(fabric, draws, startNs, endNs, true);
    if (fabric.hasPaxos() && new Swarm(fabric, draws, startNs, endNs).script(fabric).isEmpty()) {
      return DiskLosses.addTo(drawn, fabric, draws, startNs, endNs);
    }
    return drawn;
  }

  private static List<TimedFault> drawSwitches(
      Fabric fabric, FaultRandom draws, long startNs, long endNs, boolean withRare) {
    if (startNs < 0 || endNs <= startNs) {
      throw new IllegalArgumentException("no time from " + startNs + " to " + endNs);
    }
    if (!fabric.hasPaxos()) {
      return new ArrayList<>(new NetworkSwarm(fabric, draws, startNs, endNs).draw().faults());
    }
    List<TimedFault> drawn = new Swarm(fabric, draws, startNs, endNs).draw(fabric, withRare);
    boolean setsBack = drawn.stream().anyMatch(each -> each.fault() instanceof Fault.DiskSetBack);
    if (fabric.hasNetwork() && !Spared.SILENT_WITNESSES.when(setsBack)) {
      draws.turnTo("network");
      drawn = new NetworkSwarm(fabric, draws, startNs, endNs).beside(drawn);
    }
    return new ArrayList<>(drawn);
  }

  /** Like {@link #draw}, but empty unless the draw is a scripted sequence. */
  public static FaultSchedule script(
      Fabric fabric, RandomGenerator random, long startNs, long endNs) {
    Swarm swarm = new Swarm(fabric, new FaultRandom(random), startNs, endNs);
    return FaultSchedule.inOrder(swarm.script(fabric).orElse(List.of()));
  }

  private Optional<List<TimedFault>> script(Fabric fabric) {
    return new ScriptedScenarios(fabric, groups, draws, startNs, endNs)
        .draw(clocks, catchUps, changes.arePossible(), canSpareOne());
  }

  private List<TimedFault> draw(Fabric fabric, boolean withRare) {
    Optional<List<TimedFault>> script = script(fabric);
    if (script.isPresent()) {
      return script.get();
    }
    kinds().forEach(this::drawAll);
    if (withRare) {
      drawn.addAll(RareFaults.draw(fabric, draws, times, drawn));
    }
    return drawn;
  }

  /** True if every group tolerates the loss of any one member. */
  private boolean canSpareOne() {
    return groups.stream().allMatch(Targets::canSpareOne) && !changes.arePossible();
  }

  /** Each kind that the fabric has targets for is on or off by the toss of a coin; never none. */
  private List<Kind> kinds() {
    List<Kind> possible = new ArrayList<>(List.of(Kind.values()));
    if (groups.stream().anyMatch(Targets::forget)) {
      possible.removeAll(List.of(Kind.DISK_FULL, Kind.SLOW_DISK));
    }
    if (!changes.arePossible()) {
      possible.remove(Kind.RECONFIGURE);
    }
    if (Spared.DISKS_OF_A_QUORUM.when(!canSpareOne())) {
      possible.remove(Kind.DISK_LOST);
    }
    if (!targets.hasSwitchLinks()) {
      possible.removeAll(List.of(Kind.LINK_DOWN, Kind.PARTITION));
    }
    if (!groups.stream().allMatch(Targets::canStrand)) {
      possible.remove(Kind.STRANDED);
    }
    if (!targets.hasImpairableLinks()) {
      possible.removeAll(
          List.of(Kind.LOSS, Kind.DUPLICATION, Kind.REORDERING, Kind.DELAY, Kind.CORRUPTION));
    }
    if (clocks.areBound()) {
      possible.remove(Kind.CLOCK_JUMP);
    }
    List<Kind> on = new ArrayList<>();
    for (Kind kind : possible) {
      draws.turnTo("whether " + kind);
      if (draws.oneIn(2)) {
        on.add(kind);
      }
    }
    draws.turnTo("at least one");
    return on.isEmpty() ? List.of(draws.pick(possible)) : on;
  }

  private void drawAll(Kind kind) {
    draws.turnTo(kind.name());
    if (groups.size() > 1) {
      targets = draws.pick(groups);
    }
    long windowTicks = (endNs - startNs) / tickNs;
    int more = (int) Math.min(MORE_MAX, windowTicks / SPACING_TICKS);
    int count = 1 + draws.below(1 + more);
    if (kind == Kind.CRASH && targets.members().size() > 1 && draws.oneIn(2)) {
      crashSeveral();
      return;
    }
    if (kind == Kind.CLOCK_RATE && clocks.areBound()) {
      driftWithinBound();
      return;
    }
    if (kind == Kind.REBOOT && draws.oneIn(2)) {
      rebootSeveral();
      return;
    }
    if (kind == Kind.STRANDED) {
      strand();
      return;
    }
    if (kind == Kind.DISK_LOST) {
      loseDisk();
      return;
    }
    for (int i = 0; i < count; i++) {
      add(someTime(), drawOne(kind));
    }
  }

  /**
   * Isolates the leader long enough for an election, sometimes right after a hand-over request.
   * With leases, its clock runs as slowly as allowed.
   */
  private void strand() {
    long atNs = someTime();
    long lengthNs = rounded(electionNs + draws.below(2 * electionNs), tickNs / 10);
    long endsNs = Math.min(endNs, atNs + lengthNs);
    drawn.add(new TimedFault(atNs, endsNs - atNs, drawOne(Kind.STRANDED)));
    if (draws.oneIn(2)) {
      fallBack(endsNs);
    }
    if (draws.oneIn(clocks.areBound() ? 2 : 4)) {
      long requestNs = Math.max(startNs, atNs - draws.below(4L) * (tickNs / 10));
      drawn.add(new TimedFault(requestNs, 0, new Fault.HandOver(draws.pick(targets.others()))));
    }
    boolean clocksAreRight =
        drawn.stream().noneMatch(timed -> timed.fault() instanceof Fault.ClockRate);
    if (clocks.areBound() && clocksAreRight) {
      Fault slow = new Fault.ClockRate(targets.leader(), clocks.slowest());
      drawn.add(new TimedFault(startNs, endNs - startNs, slow));
    }
  }

  /**
   * When the initial leader returns, crashes as many others as the group tolerates, so that its
   * outdated votes are needed.
   */
  private void fallBack(long backNs) {
    List<String> others = draws.shuffled(targets.others());
    for (String node : others.subList(0, Math.min(others.size(), targets.spare()))) {
      long atNs = backNs - rounded(draws.below(RELAY_TICKS * tickNs), tickNs / 10);
      if (atNs >= startNs && atNs < endNs) {
        long lengthNs = rounded(electionNs + draws.below(2 * electionNs), tickNs / 10);
        drawn.add(new TimedFault(atNs, Math.min(lengthNs, endNs - atNs), new Fault.Crash(node)));
      }
    }
  }

  /** One loss after the startup; {@link DiskLosses} draws earlier and further ones. */
  private void loseDisk() {
    long atNs = someTime();
    Fault.DiskLost lost = (Fault.DiskLost) drawOne(Kind.DISK_LOST);
    if (atNs < catchUps.knownNs(startNs)) {
      add(atNs, new Fault.Reboot(draws.pick(targets.members())));
    } else if (draws.oneIn(2)) {
      drawn.addAll(catchUps.interrupted(lost.node(), atNs));
    } else {
      add(atNs, lost);
    }
  }

  /** One fault a clock, for several together would take it beyond the bound. */
  private void driftWithinBound() {
    List<String> order = draws.shuffled(targets.members());
    for (String node : order.subList(0, 1 + draws.below(order.size()))) {
      add(someTime(), new Fault.ClockRate(node, clocks.rate()));
    }
  }

  private Fault drawOne(Kind kind) {
    return switch (kind) {
      case CRASH -> new Fault.Crash(targets.victim());
      case PAUSE -> new Fault.Pause(targets.victim());
      case CLOCK_RATE -> new Fault.ClockRate(targets.victim(), clocks.rate());
      case CLOCK_JUMP -> new Fault.ClockJump(targets.victim(), clocks.jump());
      case REBOOT -> new Fault.Reboot(draws.pick(targets.members()));
      case DISK_FULL -> new Fault.DiskFull(draws.pick(targets.members()));
      case SLOW_DISK -> new Fault.SlowDisk(draws.pick(targets.members()), 2 << draws.below(8));
      case DISK_LOST -> new Fault.DiskLost(draws.pick(targets.members()));
      case STRANDED -> targets.stranded();
      case HAND_OVER -> new Fault.HandOver(draws.pick(targets.members()));
      case RECONFIGURE -> changes.draw();
      case FLOW_WIPE -> new Fault.FlowWipe(targets.victim());
      case LINK_DOWN -> new Fault.LinkDown(targets.switchLink());
      case PARTITION -> targets.partition();
      case LOSS -> new Fault.Loss(targets.impairableLink(), draws.probability());
      case DUPLICATION -> new Fault.Duplication(targets.impairableLink(), draws.probability());
      case CORRUPTION -> new Fault.Corruption(targets.impairableLink(), draws.probability());
      case REORDERING ->
          new Fault.Reordering(targets.impairableLink(), draws.probability(), linkTimeNs());
      case DELAY -> new Fault.Delay(targets.impairableLink(), linkTimeNs());
    };
  }

  /** Members crash one after the other, chasing the leadership, or several nearly at once. */
  private void crashSeveral() {
    List<String> order = draws.shuffled(targets.members());
    boolean inTurn = draws.oneIn(2);
    int most = targets.forget() && !draws.oneIn(LOSSES_ONE_IN) ? targets.spare() : order.size();
    int many = inTurn ? most : 1 + draws.below(most);
    long atNs = someTime();
    long stepNs = inTurn ? times.anyDuration(draws) : tickNs;
    for (String node : order.subList(0, many)) {
      if (atNs < endNs) {
        add(atNs, new Fault.Crash(node));
      }
      atNs += 1 + draws.below(2 * stepNs);
    }
  }

  /**
   * Restarts members in turn, with time to recover; sometimes all at once, or too many to recover.
   */
  private void rebootSeveral() {
    List<String> order = draws.shuffled(targets.members());
    boolean atOnce = draws.oneIn(LOSSES_ONE_IN);
    int many = atOnce && targets.forget() ? targets.spare() + 1 : order.size();
    long atNs = someTime();
    for (String node : order.subList(0, many)) {
      if (atNs < endNs) {
        add(atNs, new Fault.Reboot(node));
      }
      atNs += atOnce ? 0 : (REBOOT_TICKS + draws.below(REBOOT_TICKS)) * tickNs;
    }
  }

  private void add(long atNs, Fault fault) {
    if (fault.isInstant()) {
      drawn.add(new TimedFault(atNs, 0, fault));
      return;
    }
    long lengthNs = Math.min(times.anyDuration(draws), endNs - atNs);
    boolean untilHealed = draws.oneIn(UNTIL_HEALED_ONE_IN);
    drawn.add(new TimedFault(atNs, untilHealed ? TimedFault.UNTIL_HEALED : lengthNs, fault));
    boolean cutsOff = fault instanceof Fault.Crash || fault instanceof Fault.Partition;
    if (cutsOff && !untilHealed && draws.oneIn(RELAYED_ONE_IN)) {
      relay(atNs + lengthNs);
    }
  }

  /**
   * Crashes a member just as another returns, so that the next leader lags and holds votes that no
   * other member has.
   */
  private void relay(long backNs) {
    long aboutNs = draws.below(2 * RELAY_TICKS * tickNs) - RELAY_TICKS * tickNs;
    long atNs = Math.max(startNs, backNs + rounded(aboutNs, tickNs / 10));
    if (atNs < endNs) {
      Fault fault = new Fault.Crash(draws.pick(targets.members()));
      drawn.add(new TimedFault(atNs, Math.min(times.anyDuration(draws), endNs - atNs), fault));
    }
  }

  private long someTime() {
    return times.someTime(draws, drawn);
  }

  /** From an eighth of a tick to some tens of ticks, each scale as likely as the next. */
  private long linkTimeNs() {
    long scaleNs = Math.max(1, tickNs / 8) << draws.below(8);
    return rounded(scaleNs + draws.below(scaleNs), tickNs / 100);
  }

  /** Down to a multiple of the step, so that schedules read well. */
  private static long rounded(long ns, long stepNs) {
    return ns - (stepNs == 0 ? 0 : ns % stepNs);
  }
}
