package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.MemberStep;
import io.quorate.fabric.run.Rehearsal;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.scenario.Spared;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What tactics are written with: waiting for moments of a rehearsal, and faults of members by their
 * node ids. Every wait has a limit, and returns null at once when the run is over.
 */
final class StagedRun {
  static final long MS = 1_000_000;

  /** Long enough for a message to be saved and answered. */
  static final long ANSWER_NS = 2 * MS;

  /** A hurried member times out after about this long: many round trips, and a few requests. */
  private static final long HURRIED_NS = 20 * MS;

  /** Long enough for released messages to arrive, and too short for an answer. */
  private static final long INSTANT_NS = 10_000;

  /** A member that is hurried alone is to time out before the others. */
  private static final double FAVOURED_RATE = 3;

  private static final int TIMEOUTS_TO_WAIT = 5;
  private static final int FURTHER_RESTART_ONE_IN = 8;
  private static final int RIVAL_BIDS_MAX = 6;
  private static final double CHANCE_OF_A_MOMENT = 0.12;

  final Scenario scenario;
  final SeededRandom random;
  final RoleTracker roles;
  final Rehearsal rehearsal;

  /** The first voters, with the changes that were asked of a user's protocol. */
  final List<Integer> voters;

  private final Coverage coverage;
  private final PaxosGroup group;
  private final long durationNs;
  private final boolean mayHurry;
  private final List<TimedFault> active = new ArrayList<>();
  private List<TimedFault> hurries = List.of();
  private boolean hasRestarted;

  /** The shortest time after which a member has timed out; 0 while that is unknown. */
  private long timeoutNs;

  StagedRun(Scenario scenario, SeededRandom random, Coverage coverage) {
    this.scenario = scenario;
    this.random = random;
    this.coverage = coverage;
    this.group = scenario.fabric().group();
    this.voters = new ArrayList<>(group.initial().acceptors());
    this.durationNs = scenario.durationNs();
    this.roles = new RoleTracker(group.members().size(), group.node(group.leader()));
    this.mayHurry =
        !Spared.CLOCKS_BEYOND_DRIFT.when(
            scenario.fabric().services().stream()
                .anyMatch(each -> each.group().reads().lease().isOn()));
    this.rehearsal = new Rehearsal(scenario);
    if (scenario.fabric().ownProtocol() == null) {
      timeoutNs = group.electionTicksMin() * group.tickNs();
    }
  }

  long nowNs() {
    return rehearsal.nowNs();
  }

  boolean isReconfiguring() {
    return rehearsal.isReconfiguring();
  }

  /** What {@link #roles} only guesses. */
  boolean isLedBy(int member) {
    return rehearsal.isLedBy(member);
  }

  boolean isOver() {
    return rehearsal.isOver();
  }

  // ---------------------------------------------------------------- members

  List<Integer> members() {
    return IntStream.rangeClosed(1, group.members().size()).boxed().toList();
  }

  /** The other members in random order, but those last that are not among the voters. */
  List<Integer> except(List<Integer> some) {
    List<Integer> others = new ArrayList<>();
    for (int member : members()) {
      if (!some.contains(member)) {
        others.add(random.nextInt(others.size() + 1), member);
      }
    }
    others.sort(Comparator.comparing(each -> !voters.contains(each)));
    return others;
  }

  List<Integer> except(int member) {
    return except(List.of(member));
  }

  /** The member, and at times as many others as a majority can do without. */
  List<Integer> minorityWith(int member) {
    int companions = random.nextInt(Math.max(1, (voters.size() - 1) / 2));
    return Stream.concat(Stream.of(member), except(member).stream().limit(companions)).toList();
  }

  String name(int member) {
    return group.members().get(member - 1);
  }

  List<String> names(List<Integer> members) {
    return members.stream().sorted().map(this::name).toList();
  }

  // ---------------------------------------------------------------- waiting

  /** The time that a member waits for its leader, or a share of the run while that is unknown. */
  long timeoutNs() {
    return timeoutNs > 0 ? timeoutNs : durationNs / (2 * TIMEOUTS_TO_WAIT);
  }

  /**
   * Learns the timeout from the next bid or win, if it is unknown; nobody hears a leader meanwhile.
   */
  void measureTimeout(Predicate<Sighting> orUntil) {
    long beganNs = rehearsal.nowNs();
    if (timeoutNs == 0) {
      Sighting first = await(orUntil.or(Sighting::bids).or(Sighting::wins));
      long waitedNs = rehearsal.nowNs() - beganNs;
      timeoutNs =
          first != null && (first.bids() || first.wins()) && waitedNs > HURRIED_NS / 2
              ? waitedNs
              : 0;
    }
  }

  /** Waits for a few election timeouts. */
  @Nullable Sighting await(Predicate<Sighting> wanted) {
    return await(wanted, TIMEOUTS_TO_WAIT * timeoutNs());
  }

  @Nullable Sighting await(Predicate<Sighting> wanted, long limitNs) {
    long untilNs = rehearsal.nowNs() + limitNs;
    for (MemberStep step = rehearsal.next(untilNs); step != null; step = rehearsal.next(untilNs)) {
      Sighting sighting = roles.see(step);
      if (wanted.test(sighting)) {
        return sighting;
      }
    }
    return null;
  }

  /** Waits, while a leader is in office, until the condition has held so many times. */
  @Nullable Sighting awaitTimes(int times, Predicate<Sighting> wanted) {
    int[] left = {times};
    return await(each -> wanted.test(each) && --left[0] == 0, timeoutNs());
  }

  /** Waits for a moment to make a move, and prefers situations that have seldom had it. */
  @Nullable Sighting awaitThin(Coverage.Move move, Predicate<Sighting> possible) {
    return await(
        each ->
            possible.test(each)
                && coverage.takes(move, each.situation(), CHANCE_OF_A_MOMENT, random),
        timeoutNs());
  }

  void pass(long timeNs) {
    await(_ -> false, timeNs);
  }

  // ---------------------------------------------------------------- faults

  TimedFault begin(Fault fault) {
    TimedFault timed = rehearsal.begin(fault);
    if (!fault.isInstant()) {
      active.add(timed);
    }
    return timed;
  }

  /** Adds a fault with its own times, which {@link #heal} does not end. */
  void add(TimedFault timed) {
    rehearsal.add(timed);
  }

  void end(@Nullable TimedFault timed) {
    if (timed != null && active.remove(timed)) {
      rehearsal.end(timed);
    }
  }

  /** Ends a fault, and lets the first messages arrive that it kept. */
  void release(@Nullable TimedFault timed) {
    end(timed);
    pass(INSTANT_NS);
  }

  void heal() {
    List.copyOf(active).forEach(this::end);
    hasRestarted = false;
  }

  /** Leaves the active faults out of all healing, and returns what ends them. */
  Runnable keepFaults() {
    List<TimedFault> kept = List.copyOf(active);
    active.clear();
    return () -> kept.forEach(rehearsal::end);
  }

  /** Drops or holds all messages between two sides; null if one is empty. */
  @Nullable TimedFault cut(FrameHarm harm, List<Integer> one, List<Integer> other) {
    return harm(harm, Fault.Messages.EVERY, one, other, false);
  }

  @Nullable TimedFault cutOneWay(FrameHarm harm, List<Integer> from, List<Integer> to) {
    return harm(harm, Fault.Messages.EVERY, from, to, true);
  }

  @Nullable TimedFault harm(
      FrameHarm harm, int count, List<Integer> from, List<Integer> to, boolean oneWay) {
    return from.isEmpty() || to.isEmpty()
        ? null
        : begin(
            new Fault.Messages(harm, count, new Fault.Partition(names(from), names(to), oneWay)));
  }

  @Nullable TimedFault isolate(FrameHarm harm, List<Integer> side) {
    return cut(harm, side, except(side));
  }

  List<Host> clients() {
    return scenario.fabric().hosts().stream()
        .filter(each -> each.role() == Host.Role.CLIENT)
        .toList();
  }

  Stream<Link> links(Host host) {
    return scenario.fabric().links().stream()
        .filter(each -> List.of(each.a(), each.b()).contains(host.name()));
  }

  /** Cuts the clients off, but for the first so many. */
  List<TimedFault> silenceClients(int spared) {
    return clients().stream()
        .skip(spared)
        .flatMap(this::links)
        .map(link -> begin(new Fault.Loss(link.name(), 1)))
        .toList();
  }

  /** Mostly a drop, since what is held comes all at once and takes a while to digest. */
  FrameHarm dropOrHold() {
    return random.nextInt(4) == 0 ? FrameHarm.HOLD : FrameHarm.DROP;
  }

  boolean hasDisks() {
    return group.durability() == Durability.DURABLE;
  }

  /**
   * Cuts the member's power and starts it again at once. Without disks, a second restart between
   * two healings is rare: the group might never recover, which ends the run.
   */
  void restart(int member) {
    if (hasDisks() || !hasRestarted || random.nextInt(FURTHER_RESTART_ONE_IN) == 0) {
      begin(new Fault.Reboot(name(member)));
    }
    hasRestarted = true;
  }

  /**
   * Lets the clocks of these members, and of no others, run so fast that they soon time out. A run
   * then has many elections, however long the protocol's timeouts are.
   */
  private void hurry(List<Integer> members) {
    hurries.forEach(this::end);
    double least = members.size() == 1 ? FAVOURED_RATE : 1;
    double rate =
        Math.clamp(Math.floor((double) timeoutNs / HURRIED_NS), least, Fault.ClockRate.MOST);
    hurries =
        mayHurry && rate >= 2
            ? members.stream().map(each -> begin(new Fault.ClockRate(name(each), rate))).toList()
            : List.of();
  }

  /** Hurries these members until the next step that is wanted. */
  @Nullable Sighting hurryUntil(List<Integer> members, Predicate<Sighting> wanted) {
    hurry(members);
    Sighting sighting = await(wanted);
    hurry(List.of());
    return sighting;
  }

  /**
   * Hurries a member until a step that is wanted. Its rivals get no answers to their bids. The bids
   * themselves arrive, or the member would fall behind in the rounds of the election.
   */
  @Nullable Sighting favour(int member, List<Integer> rivals, Predicate<Sighting> wanted) {
    for (int left = RIVAL_BIDS_MAX; left > 0; left--) {
      Sighting seen =
          hurryUntil(
              List.of(member), wanted.or(each -> each.bids() && rivals.contains(each.member())));
      if (seen == null || wanted.test(seen)) {
        return seen;
      }
      TimedFault deaf = cutOneWay(FrameHarm.DROP, except(seen.member()), List.of(seen.member()));
      Sighting meanwhile = await(wanted, ANSWER_NS);
      end(deaf);
      if (meanwhile != null) {
        return meanwhile;
      }
    }
    return null;
  }

  /** Waits until one of these members has won, whom no leader may reach. */
  @Nullable Sighting elect(List<Integer> members) {
    measureTimeout(Sighting::wins);
    return hurryUntil(members, each -> each.wins() && members.contains(each.member()));
  }
}
