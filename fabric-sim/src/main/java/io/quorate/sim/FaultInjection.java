package io.quorate.sim;

import io.quorate.fabric.TopologyChange;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.RoleResolver;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.fault.TimedMoment;
import io.quorate.fabric.time.EventTarget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Begins and ends the faults of a schedule at their times. {@link FaultEffects} has their effects.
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

  private final Simulator simulator;
  private final FaultEffects effects;
  private final FaultWatcher watcher;
  private final List<Entry> entries = new ArrayList<>();
  private final Moments moments;
  private final List<Fault> begun = new ArrayList<>();
  private long missedCount;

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
    this.effects = new FaultEffects(cables, switches, operator);
    this.watcher = watcher;
    this.moments = new Moments(simulator::nowNs, this::reached);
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
    effects.reloader =
        changed -> {
          TopologyChange change = TopologyChange.between(fabric.description(), changed);
          List<Entry> active = entries.stream().filter(e -> e.stage == Stage.ACTIVE).toList();
          active.stream()
              .filter(e -> isAbout(e.timed.fault(), change.removed()))
              .forEach(this::end);
          List<Fault> ofAll =
              active.stream().map(e -> e.timed.fault()).filter(FaultInjection::isOfAll).toList();
          ofAll.forEach(fault -> effects.apply(fault, false));
          reload.accept(change);
          effects.replace(fabric.cables(), fabric.switches());
          ofAll.forEach(fault -> effects.apply(fault, true));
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
        .forEach(effects::checkNames);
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

  /** Of the faults that have begun, those that ended before any frame that they name had come. */
  public long missedCount() {
    return missedCount;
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
    if (effects.lack(timed.fault())) {
      entry.stage = Stage.OVER;
      return;
    }
    begun.add(timed.fault());
    boolean isInstant = timed.fault().isInstant();
    entry.stage = isInstant ? Stage.OVER : Stage.ACTIVE;
    effects.apply(timed.fault(), true);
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
    missedCount += effects.hasMissed(entry.timed.fault()) ? 1 : 0;
    effects.apply(entry.timed.fault(), false);
    watcher.ended(entry.timed);
    moments.ended(entry.written.fault(), entry.timed.fault());
    if (roles != null) {
      roles.end(entry.place);
    }
  }
}
