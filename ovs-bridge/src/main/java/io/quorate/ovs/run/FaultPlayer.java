package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.PlayedFaults;
import io.quorate.fabric.fault.RoleResolver;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.report.Label;
import io.quorate.ovs.topology.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Plays a fault schedule in real time. Injecting a fault takes time, so later ones may start late,
 * but none is skipped or shortened. A fault that names a role waits until a member has that role,
 * at most until the duration is over.
 */
public final class FaultPlayer {
  private static final long POLL_MS = 20;
  private static final long MS = 1_000_000;

  /** Steps of the same time follow their {@code place} in the schedule. */
  private record Step(long atNs, int place, TimedFault timed, boolean begins) {}

  private final RoleResolver roles;
  private final BiConsumer<Fault, Boolean> injector;
  private final Consumer<String> logger;
  private final List<MergedHistory.FaultMark> marks = new ArrayList<>();
  private final List<TimedFault> begun = new ArrayList<>();

  /**
   * The faults that have been injected so far. Each has its scheduled time, plus any time that the
   * fault waited for its target, such as a leader, to exist.
   */
  private final List<TimedFault> begunAsScheduled = new ArrayList<>();

  private LongSupplier missed = () -> 0;
  private FaultSchedule written = FaultSchedule.NONE;
  private List<TimedFault> played = List.of();

  public FaultPlayer(
      RoleResolver roles, BiConsumer<Fault, Boolean> injector, Consumer<String> logger) {
    this.roles = roles;
    this.injector = injector;
    this.logger = logger;
  }

  /**
   * Returns when the duration is over and every fault has ended.
   *
   * @param poll called between steps with whether all faults are over; true ends the run early
   */
  public void play(
      FaultSchedule schedule, long originNs, long durationNs, Predicate<Boolean> poll) {
    play(schedule, originNs, durationNs, poll, () -> false);
  }

  /** The same, but once {@code cancelled} is true, ends the active faults and skips the rest. */
  void play(
      FaultSchedule schedule,
      long originNs,
      long durationNs,
      Predicate<Boolean> poll,
      BooleanSupplier cancelled) {
    written = schedule;
    played = new ArrayList<>(schedule.faults());
    PriorityQueue<Step> steps =
        new PriorityQueue<>(Comparator.comparingLong(Step::atNs).thenComparingInt(Step::place));
    schedule.faults().stream()
        .filter(timed -> timed.atNs() < durationNs)
        .forEach(timed -> steps.add(new Step(timed.atNs(), steps.size(), timed, true)));
    List<TimedFault> active = new ArrayList<>();
    boolean done = false;
    for (long at = 0;
        ((at < durationNs && !done) || !steps.isEmpty()) && !cancelled.getAsBoolean();
        at = System.nanoTime() - originNs) {
      while (!steps.isEmpty() && steps.peek().atNs() <= at) {
        Step step = steps.remove();
        TimedFault timed = step.timed();
        if (!step.begins()) {
          end(timed.fault(), originNs);
          active.remove(timed);
          roles.end(step.place());
          continue;
        }
        Fault resolved = roles.begin(step.place(), timed.fault());
        timed = resolved == null ? timed.at((at / MS + POLL_MS) * MS) : timed.with(resolved);
        played.set(step.place(), timed);
        if (resolved == null) {
          if (timed.atNs() < durationNs) {
            steps.add(new Step(timed.atNs(), step.place(), timed, true));
          }
          continue;
        }
        begunAsScheduled.add(timed);
        inject(timed.fault(), true, originNs);
        if (!timed.fault().isInstant()) {
          active.add(timed);
          if (timed.endNs() < durationNs) {
            steps.add(
                new Step(
                    System.nanoTime() - originNs + timed.durationNs(), step.place(), timed, false));
          }
        }
      }
      done = poll.test(steps.isEmpty() && active.isEmpty());
      long dueNs = steps.isEmpty() ? Long.MAX_VALUE : steps.peek().atNs() - at;
      Wait.sleep(Math.clamp(dueNs / MS, 1, POLL_MS));
    }
    active.forEach(each -> end(each.fault(), originNs));
  }

  private void inject(Fault fault, boolean begins, long originNs) {
    long nowNs = System.nanoTime();
    String what = fault.describe() + (begins ? " begins" : " ends");
    logger.accept(String.format(Locale.ROOT, "%.1f s: %s", (nowNs - originNs) / 1e9, what));
    marks.add(new MergedHistory.FaultMark(begins ? "start" : "stop", fault.describe(), nowNs));
    if (begins) {
      begun.add(new TimedFault(nowNs - originNs, 0, fault));
    }
    injector.accept(fault, begins);
  }

  /** Ends a fault, and notes how long it has really lasted. */
  private void end(Fault fault, long originNs) {
    inject(fault, false, originNs);
    for (int i = 0; i < begun.size(); i++) {
      TimedFault timed = begun.get(i);
      if (timed.fault().equals(fault) && timed.durationNs() == 0) {
        begun.set(i, timed.lasting(System.nanoTime() - originNs - timed.atNs()));
        return;
      }
    }
  }

  public List<MergedHistory.FaultMark> marks() {
    return marks;
  }

  /** The faults so far, with their real times. */
  public List<TimedFault> begun() {
    return begun;
  }

  List<TimedFault> begunAsScheduled() {
    return begunAsScheduled;
  }

  /**
   * The fault schedule, with the actual member for each fault that targeted a role such as leader.
   */
  public PlayedFaults played() {
    return new PlayedFaults(written, played);
  }

  /**
   * The report's lines that say which member was hit by each fault on a role such as leader. Empty
   * if no such fault was due.
   */
  Map<String, String> figures(Fabric fabric) {
    List<String> lines = played().describe(fabric);
    return lines.isEmpty() ? Map.of() : Map.of(Label.ROLES.word(), String.join("\n", lines));
  }

  /** Has {@link #injected} leave out so many faults: those whose frames never came. */
  public void discount(LongSupplier missedFaults) {
    missed = missedFaults;
  }

  public long injected() {
    return begun.size() - missed.getAsLong();
  }
}
