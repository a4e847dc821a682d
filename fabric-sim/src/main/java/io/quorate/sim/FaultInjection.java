package io.quorate.sim;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TopologyChange;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.RoleResolver;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.fault.TimedMoment;
import io.quorate.fabric.link.Impairment;
import io.quorate.fabric.time.EventTarget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries a fault schedule out: makes each fault act on links, switches and hosts at its time and
 * undoes it when it ends. Faults that overlap on the same link or switch compose; the end of one
 * never undoes another.
 */
public final class FaultInjection implements EventTarget {

  private enum Stage {
    AWAITED,
    ACTIVE,
    OVER,
    WITHDRAWN
  }

  /** One fault of the schedule and how far it is. */
  private static final class Entry {
    final int place;
    final TimedFault written;

    /**
     * The fault and its start time. A fault that targets a role, such as {@code leader}, is
     * postponed while no member has that role. When the fault begins, the member's name replaces
     * the role.
     */
    TimedFault timed;

    Stage stage = Stage.AWAITED;

    Entry(int place, TimedFault written) {
      this.place = place;
      this.written = written;
      this.timed = written;
    }
  }

  private static final long BEGIN = 0;
  private static final long END = 1;
  private static final long ROLE_POLL_NS = 1_000_000;
  private static final long ROLE_OFFSET_NS = 1_000;
  private static final Impairment BLOCK = new Impairment.Block();

  private final Simulator simulator;
  private final Consumer<Fault.Reconfigure> operator;
  private final FaultWatcher watcher;
  private final Map<String, Cable> cables = new LinkedHashMap<>();
  private final Map<String, SwitchCondition> switches = new LinkedHashMap<>();
  private final List<Entry> entries = new ArrayList<>();
  private final Moments moments;
  private final List<Fault> begun = new ArrayList<>();

  /**
   * Every fault that was scheduled in this run, in the schedule's order. Faults stay in this list
   * after the run has ended them all, so that the run can report which members they hit.
   */
  private final List<Entry> scheduled = new ArrayList<>();

  /**
   * Decides which member a fault hits if the fault's target is a role, such as {@code leader}. Null
   * in a network without Paxos.
   */
  private @Nullable RoleResolver roles;

  private Consumer<Fabric> reloader =
      changed -> {
        throw new IllegalArgumentException(changed.name() + " cannot be reloaded in this run");
      };

  /** For a fabric without reconfigurations. */
  public FaultInjection(
      Simulator simulator,
      List<Cable> cables,
      Map<String, ? extends SwitchFaults> switches,
      FaultWatcher watcher) {
    this(
        simulator,
        cables,
        switches,
        requested -> {
          throw new IllegalArgumentException("this fabric has no group to change: " + requested);
        },
        watcher);
  }

  /**
   * Faults for these links and switches; none yet.
   *
   * @param cables every link of the fabric
   * @param switches every switch, by name
   * @param operator gets the requests to change a group
   * @param watcher is told of each fault's begin and end, just after
   */
  public FaultInjection(
      Simulator simulator,
      List<Cable> cables,
      Map<String, ? extends SwitchFaults> switches,
      Consumer<Fault.Reconfigure> operator,
      FaultWatcher watcher) {
    this.simulator = simulator;
    this.operator = operator;
    this.watcher = watcher;
    this.moments = new Moments(simulator::nowNs, this::reached);
    cables.forEach(cable -> this.cables.put(cable.link().name(), cable));
    switches.forEach((name, faults) -> this.switches.put(name, new SwitchCondition(faults)));
  }

  /** Enables faults that target a role such as {@code leader}. Call before {@link #schedule}. */
  public void resolveRolesBy(RoleResolver resolver) {
    roles = resolver;
  }

  /**
   * Enables reloads. Faults of what a reload removes end with it, and those that would begin while
   * their target is absent are left out.
   *
   * @param reload changes the fabric
   */
  public void onReload(SimulatedFabric fabric, Consumer<TopologyChange> reload) {
    reloader =
        changed -> {
          TopologyChange change = TopologyChange.between(fabric.description(), changed);
          List<Entry> active = entries.stream().filter(e -> e.stage == Stage.ACTIVE).toList();
          active.stream()
              .filter(e -> isAbout(e.timed.fault(), change.removed()))
              .forEach(this::end);
          List<Fault> ofAll =
              active.stream().map(e -> e.timed.fault()).filter(FaultInjection::isOfAll).toList();
          ofAll.forEach(fault -> apply(fault, false));
          reload.accept(change);
          cables.clear();
          fabric.cables().forEach(cable -> cables.put(cable.link().name(), cable));
          switches.keySet().retainAll(fabric.switches().keySet());
          fabric
              .switches()
              .forEach((name, node) -> switches.putIfAbsent(name, new SwitchCondition(node)));
          ofAll.forEach(fault -> apply(fault, true));
        };
  }

  private static boolean isAbout(Fault fault, TopologyChange.Parts parts) {
    return switch (fault) {
      case Fault.OfSwitch of -> parts.switches().stream().anyMatch(e -> e.name().equals(of.node()));
      case Fault.OfLink of -> parts.links().stream().anyMatch(e -> e.name().equals(of.link()));
      default -> false;
    };
  }

  /** True for a fault that must also act on switches and links that come later. */
  private static boolean isOfAll(Fault fault) {
    return fault instanceof Fault.Partition || fault instanceof Fault.DataPlaneDown;
  }

  /**
   * Has every fault of the schedule begin and end at its time, counted from the start of the run,
   * or at the moment that it waits for. A fault whose duration is 0, other than a flow wipe, begins
   * and ends in the same instant.
   *
   * @throws IllegalArgumentException when a fault names a link or switch that the fabric lacks;
   *     nothing is scheduled then
   */
  public void schedule(FaultSchedule schedule) {
    schedule.faults().stream()
        .map(TimedFault::fault)
        .takeWhile(fault -> !(fault instanceof Fault.Reload))
        .filter(fault -> roles == null || !roles.hasRoles(fault))
        .forEach(this::checkNames);
    for (TimedFault timed : Disturbances.others(schedule)) {
      Entry entry = new Entry(scheduled.size(), timed);
      scheduled.add(entry);
      entries.add(entry);
      if (timed.isTimed()) {
        simulator.at(timed.atNs(), this, BEGIN, entry);
      }
    }
    for (TimedFault timed : schedule.faults()) {
      Stream.of(timed.after(), timed.until()).filter(Objects::nonNull).forEach(moments::await);
    }
  }

  /** Ends a scheduled fault at an earlier time than its own, which must be after its start. */
  public void endAt(TimedFault timed, long endNs) {
    entries.stream()
        .filter(entry -> entry.timed.equals(timed))
        .forEach(entry -> simulator.at(endNs, this, END, entry));
  }

  /**
   * True if nothing but the beginnings of faults is due at this later time. A fault that is made to
   * begin or end then acts in the same order as if it had been scheduled from the start.
   */
  public boolean isFree(long timeNs) {
    int others = simulator.pendingAt(timeNs);
    for (Entry entry : entries) {
      others -= entry.timed.isTimed() && entry.timed.atNs() == timeNs ? 1 : 0;
    }
    return others == 0;
  }

  /** Makes one schedule of all that were given, without the faults from this later time on. */
  public void closeAt(long endNs) {
    entries.stream().filter(e -> e.timed.atNs() >= endNs).forEach(e -> e.stage = Stage.WITHDRAWN);
    entries.removeIf(entry -> entry.stage == Stage.WITHDRAWN);
    entries.sort(Comparator.comparingLong(entry -> entry.timed.atNs()));
  }

  /**
   * Schedules the start or end of each fault that was waiting for one of the given events, such as
   * the election of a leader.
   */
  private void reached(List<Moment> come) {
    for (Entry entry : entries) {
      if (entry.stage == Stage.AWAITED && come.contains(entry.timed.after())) {
        simulator.after(entry.timed.atNs(), this, BEGIN, entry);
      } else if (entry.stage == Stage.ACTIVE && come.contains(entry.timed.until())) {
        simulator.after(entry.timed.durationNs(), this, END, entry);
      }
    }
  }

  /**
   * A member has become the leader, in a ballot higher than the previous leader's.
   *
   * @param group id of the Paxos group, or {@link Moment#FIRST_GROUP}
   */
  public void led(int group, String member) {
    moments.led(group, member);
  }

  /**
   * The first switch has delivered what is in a slot.
   *
   * @param group id of the Paxos group, or {@link Moment#FIRST_GROUP}
   */
  public void decided(int group, long slot) {
    moments.decided(group, slot);
  }

  /**
   * Returns a limited number of the run's events that can trigger faults, such as elections. The
   * list ends with records of which member each fault hit in place of a role such as {@code
   * leader}.
   */
  public List<TimedMoment> moments() {
    List<TimedMoment> all = new ArrayList<>(moments.log());
    for (Entry entry : scheduled) {
      TimedFault timed = entry.timed;
      TimedFault played =
          new TimedFault(
              timed.atNs(),
              timed.durationNs(),
              timed.fault(),
              moments.withoutRoles(timed.after()),
              moments.withoutRoles(timed.until()));
      if (!played.equals(entry.written)) {
        all.add(new TimedMoment(simulator.nowNs(), new Moment.Resolved(entry.place, played)));
      }
    }
    return all;
  }

  /** Ends every fault that acts now and calls off those yet to begin. */
  public void healAll() {
    for (Entry entry : entries) {
      if (entry.stage == Stage.ACTIVE) {
        end(entry);
      }
      entry.stage = Stage.OVER;
    }
    entries.clear();
  }

  /** Faults that act now, in the order of the schedule. */
  public List<TimedFault> active() {
    List<TimedFault> active = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry.stage == Stage.ACTIVE) {
        active.add(entry.timed);
      }
    }
    return active;
  }

  /** True if a fault has yet to begin whose time is known by now. */
  public boolean isAnyDue() {
    return entries.stream()
        .filter(entry -> entry.stage == Stage.AWAITED)
        .map(entry -> entry.timed.after())
        .anyMatch(after -> after == null || moments.cameNs(after) != null);
  }

  public long begunCount() {
    return begun.size();
  }

  /** One of the faults that have begun, in their order. A fault counts before it takes effect. */
  public Fault begun(int index) {
    return begun.get(index);
  }

  /** A fault begins or ends; for the simulator. */
  @Override
  public void act(long code, @Nullable Object payload) {
    if (!(payload instanceof Entry entry)) {
      throw new AssertionError("a fault's event carries the fault");
    }
    if (code == BEGIN && entry.stage == Stage.AWAITED) {
      begin(entry);
    } else if (code == END && entry.stage == Stage.ACTIVE) {
      end(entry);
    } else if (entry.stage == Stage.WITHDRAWN) {
      simulator.discount();
    }
  }

  /**
   * Postpones a fault to the next millisecond, because no member has the role that the fault
   * targets, such as {@code leader}.
   *
   * <p>A repetition of the saved run schedules the fault directly at its final time, and must order
   * all events the same way. So the new time avoids other events and the pauses of the simulator's
   * loop, and the faults are sorted as in the saved schedule.
   */
  private void postpone(Entry entry) {
    long nowNs = simulator.nowNs();
    long nextNs = (nowNs / ROLE_POLL_NS + 1) * ROLE_POLL_NS + ROLE_OFFSET_NS;
    while (simulator.pendingAt(nextNs) > 0) {
      nextNs += ROLE_OFFSET_NS;
    }
    entry.timed = entry.timed.at(entry.timed.atNs() + nextNs - nowNs);
    entries.sort(
        Comparator.comparingLong(
            each -> each.timed.isTimed() ? each.timed.atNs() : Long.MAX_VALUE));
    simulator.discount();
    simulator.at(nextNs, this, BEGIN, entry);
  }

  private void begin(Entry entry) {
    if (roles != null) {
      Fault resolved = roles.begin(entry.place, entry.written.fault());
      if (resolved == null) {
        postpone(entry);
        return;
      }
      entry.timed = entry.timed.with(resolved);
    }
    TimedFault timed = entry.timed;
    if ((timed.fault() instanceof Fault.OfSwitch of && !switches.containsKey(of.node()))
        || (timed.fault() instanceof Fault.OfLink on && !cables.containsKey(on.link()))) {
      entry.stage = Stage.OVER;
      return;
    }
    begun.add(timed.fault());
    boolean isInstant = timed.fault().isInstant();
    entry.stage = isInstant ? Stage.OVER : Stage.ACTIVE;
    apply(timed.fault(), true);
    watcher.began(timed);
    moments.begun(entry.written.fault(), timed.fault());
    long endNs = isInstant ? TimedFault.UNTIL_HEALED : endNs(timed);
    if (endNs != TimedFault.UNTIL_HEALED) {
      simulator.at(endNs, this, END, entry);
    }
  }

  /** When a fault that begins now ends, as far as that is known; at once if that has passed. */
  private long endNs(TimedFault timed) {
    Moment until = timed.until();
    long nowNs = simulator.nowNs();
    if (until == null) {
      return timed.durationNs() > TimedFault.UNTIL_HEALED - nowNs
          ? TimedFault.UNTIL_HEALED
          : nowNs + timed.durationNs();
    }
    Long cameNs = moments.cameNs(until);
    return cameNs == null ? TimedFault.UNTIL_HEALED : Math.max(nowNs, cameNs + timed.durationNs());
  }

  private void end(Entry entry) {
    entry.stage = Stage.OVER;
    apply(entry.timed.fault(), false);
    watcher.ended(entry.timed);
    moments.ended(entry.written.fault(), entry.timed.fault());
    if (roles != null) {
      roles.end(entry.place);
    }
  }

  /** Begins or ends a fault. An instant one only begins. */
  private void apply(Fault fault, boolean on) {
    switch (fault) {
      case Fault.Crash(String node) -> condition(node).crash(on ? 1 : -1);
      case Fault.Pause(String node) -> condition(node).pause(on ? 1 : -1);
      case Fault.HostCrash(String host) -> server(host).crash(on);
      case Fault.HostPause(String host) -> server(host).pause(on);
      case Fault.HostReboot(String host) -> server(host).restart();
      case Fault.Servers _, Fault.Disturb _ -> {} // The run was built so.
      case Fault.LinkDown(String link) -> carrier(cable(link), !on);
      case Fault.Partition partition -> partition(partition, on);
      case Fault.Loss(String link, double p) -> impair(link, new Impairment.Loss(p), on);
      case Fault.Duplication(String link, double p) ->
          impair(link, new Impairment.Duplication(p), on);
      case Fault.Reordering(String link, double p, long holdNs) ->
          impair(link, new Impairment.Reordering(p, holdNs), on);
      case Fault.Delay(String link, long extraNs) ->
          impair(link, new Impairment.Delay(extraNs), on);
      case Fault.OneWayDelay(String link, String sender, String _, long extraNs) ->
          impair(laneFrom(sender, cable(link)), new Impairment.Delay(extraNs), on);
      case Fault.Frames frames -> impair(frames.link(), new Impairment.Chosen(frames), on);
      case Fault.Messages messages ->
          members(messages).forEach(member -> condition(member).harmMessages(messages, on));
      case Fault.Corruption(String link, double p) ->
          impair(link, new Impairment.Corruption(p), on);
      case Fault.ClockRate(String node, double rate) -> condition(node).drift(rate, on);
      case Fault.DiskFull(String node) -> condition(node).fillDisk(on);
      case Fault.SlowDisk(String node, int times) -> condition(node).slowDisk(times, on);
      case Fault.LogLost(String node) -> condition(node).loseLog(on);
      case Fault.DiskSetBack(String node) -> condition(node).setDiskBack(on);
      case Fault.DiskForeign(String node) -> condition(node).mountForeignDisk(on);
      case Fault.ControllerCut(String node) -> condition(node).cutController(on);
      case Fault.ControllerDelay(String node, long extraNs) ->
          condition(node).delayController(on ? extraNs : -extraNs);
      case Fault.DataPlaneDown() -> switches.values().forEach(each -> each.dropDataPlane(on));
      case Fault.FlowWipe(String node) -> condition(node).wipeFlows();
      case Fault.ClockJump(String node, int ticks) -> condition(node).jump(ticks);
      case Fault.Reboot(String node) -> condition(node).reboot();
      case Fault.LogTorn(String node) -> condition(node).tearLog();
      case Fault.DiskLost(String node) -> condition(node).loseDisk();
      case Fault.HandOver(String to) -> switches.values().forEach(each -> each.handOver(to));
      case Fault.Reconfigure requested -> operator.accept(requested);
      case Fault.Reload(Fabric changed) -> reloader.accept(changed);
    }
  }

  private static Stream<String> members(Fault.Messages fault) {
    return Stream.concat(fault.between().from().stream(), fault.between().to().stream());
  }

  private static void carrier(Cable cable, boolean up) {
    if (up) {
      cable.bringUp();
    } else {
      cable.takeDown();
    }
  }

  private void impair(String link, Impairment impairment, boolean on) {
    impair(cable(link).forth(), impairment, on);
    impair(cable(link).back(), impairment, on);
  }

  private static Lane laneFrom(String sender, Cable cable) {
    return cable.forth().from().name().equals(sender) ? cable.forth() : cable.back();
  }

  private static void impair(Lane lane, Impairment impairment, boolean on) {
    if (on) {
      lane.impose(impairment);
    } else {
      lane.lift(impairment);
    }
  }

  /** A link with an end on neither side is left alone. */
  private void partition(Fault.Partition partition, boolean on) {
    for (Cable cable : cables.values()) {
      blockIfParted(cable.forth(), partition, on);
      blockIfParted(cable.back(), partition, on);
    }
  }

  private static void blockIfParted(Lane lane, Fault.Partition partition, boolean on) {
    if (partition.cuts(lane.from().name(), lane.to().name())) {
      impair(lane, BLOCK, on);
    }
  }

  private void checkNames(Fault fault) {
    switch (fault) {
      case Fault.OfSwitch each -> condition(each.node());
      case Fault.OfHost each -> server(each.host());
      case Fault.OfLink each -> cable(each.link());
      case Fault.HandOver(String to) -> condition(to);
      case Fault.Messages messages -> members(messages).forEach(this::condition);
      case Fault.Servers _, Fault.Disturb _ -> {}
      // The operator of the group knows its members.
      case Fault.Partition _, Fault.Reconfigure _, Fault.DataPlaneDown _, Fault.Reload _ -> {}
    }
  }

  private Cable cable(String link) {
    Cable cable = cables.get(link);
    if (cable == null) {
      throw new IllegalArgumentException("no link is named " + link);
    }
    return cable;
  }

  private ServedPort server(String name) {
    return cables.values().stream()
        .flatMap(cable -> Stream.of(cable.forth().from(), cable.forth().to()))
        .map(
            node ->
                node instanceof HostNode host && host.name().equals(name) ? host.server() : null)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no service host is named " + name));
  }

  private SwitchCondition condition(String node) {
    SwitchCondition condition = switches.get(node);
    if (condition == null) {
      throw new IllegalArgumentException("no switch is named " + node);
    }
    return condition;
  }
}
