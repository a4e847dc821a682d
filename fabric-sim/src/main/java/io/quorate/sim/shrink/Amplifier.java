package io.quorate.sim.shrink;

import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.fault.TimedMoment;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Proposes scenarios that may fail more reliably: faults tied to events instead of times, stronger
 * or longer faults, and more load.
 */
final class Amplifier {

  private static final long MS = 1_000_000;
  private static final long SUSTAIN_NS = 400 * MS;

  private final Scenario scenario;
  private final List<TimedMoment> moments;

  Amplifier(Scenario scenario, RunResult result) {
    this.scenario = scenario;
    this.moments =
        result.moments().stream()
            .filter(each -> !(each.moment() instanceof Moment.Resolved))
            .toList();
  }

  /** With links and disks that always take the same time. */
  Scenario steady() {
    return scenario.with(SteadyFabric.steady(scenario.fabric()));
  }

  /** With a fault that begins at a named moment. */
  List<Scenario> begins(int index) {
    return with(index, begins(scenario.faults().faults().get(index)));
  }

  /** With a fault that ends at a named moment. */
  List<Scenario> ends(int index) {
    return with(index, ends(scenario.faults().faults().get(index)));
  }

  /** All candidates, the most promising first. */
  List<Scenario> all() {
    List<Scenario> all =
        new ArrayList<>(scenario.workload().listed() == null ? busier() : List.of());
    SteadyFabric.withBackup(scenario.fabric()).forEach(each -> all.add(scenario.with(each)));
    all.add(under(scenario.workload(), 2 * scenario.durationNs()));
    List<TimedFault> faults = scenario.faults().faults();
    for (int index = 0; index < faults.size(); index++) {
      TimedFault now = faults.get(index);
      List<TimedFault> others = new ArrayList<>(begins(now));
      others.addAll(ends(now));
      others.addAll(harder(now));
      all.addAll(with(index, others));
    }
    return all;
  }

  private List<Scenario> busier() {
    List<Scenario> all = new ArrayList<>(sustained());
    all.add(scenario.with(SmallerWorkload.withoutPauses(scenario.workload())));
    all.add(scaled("clients", 2, 1));
    all.add(scaled("clients", 4, 1));
    all.add(scaled("requests", 2, 2));
    all.add(scaled("requests", 4, 4));
    return all;
  }

  /**
   * Gives a rare coincidence many chances. Faults, load and duration have to grow together: a
   * longer fault changes nothing once the clients are done.
   */
  List<Scenario> sustained() {
    Scenario longer =
        under(
            SmallerWorkload.with(scenario.workload(), "requests", 0),
            scenario.durationNs() + SUSTAIN_NS);
    return List.of(
        longer.with(sustaining(fault -> fault instanceof Fault.OfFrames)),
        longer.with(sustaining(fault -> !fault.isInstant())));
  }

  private FaultSchedule sustaining(Predicate<Fault> chosen) {
    return FaultSchedule.keeping(
        scenario.faults().faults().stream()
            .map(each -> chosen.test(each.fault()) ? each.lastingUntilHealed() : each)
            .toList());
  }

  private List<Scenario> with(int index, List<TimedFault> others) {
    List<Scenario> all = new ArrayList<>();
    for (TimedFault other : others) {
      List<TimedFault> changed = new ArrayList<>(scenario.faults().faults());
      changed.set(index, other);
      all.add(scenario.with(FaultSchedule.inOrder(changed)));
    }
    return all;
  }

  private Scenario under(Workload workload, long durationNs) {
    return SimplerTimes.lasting(scenario.with(workload), durationNs);
  }

  /** Multiplies a count of the workload by {@code times} and the duration by {@code longer}. */
  private Scenario scaled(String count, int times, int longer) {
    long now = SmallerWorkload.value(scenario.workload(), count);
    return under(
        SmallerWorkload.with(scenario.workload(), count, Math.min(1_000, times * now)),
        longer * scenario.durationNs());
  }

  /** The fault, triggered by each event shortly before its start. */
  private List<TimedFault> begins(TimedFault timed) {
    Long atNs = timeNs(new Moment.Begins(timed.fault().describe(), 1));
    List<TimedFault> others = new ArrayList<>();
    if (atNs == null || !timed.isTimed() || timed.fault() instanceof Fault.Servers) {
      return others;
    }
    for (TimedMoment each : before(atNs, timed.fault())) {
      others.add(timed.after(each.moment(), rounded(atNs - each.timeNs())));
    }
    return others;
  }

  /** The fault, ended by healing or by each event shortly before its end. */
  private List<TimedFault> ends(TimedFault timed) {
    List<TimedFault> others = new ArrayList<>();
    Long endNs = timeNs(new Moment.Ends(timed.fault().describe(), 1));
    if (timed.fault().isInstant() || timed.durationNs() == TimedFault.UNTIL_HEALED) {
      return others;
    }
    others.add(timed.lastingUntilHealed());
    if (endNs != null && timed.until() == null) {
      for (TimedMoment each : before(endNs, timed.fault())) {
        others.add(timed.until(each.moment(), rounded(endNs - each.timeNs())));
      }
    }
    return others;
  }

  private static List<TimedFault> harder(TimedFault timed) {
    List<TimedFault> others = new ArrayList<>();
    if (!timed.fault().isInstant()
        && timed.until() == null
        && timed.durationNs() < TimedFault.UNTIL_HEALED / 4) {
      others.add(timed.lasting(2 * timed.durationNs()));
    }
    if (timed.fault() instanceof Fault.OfFrames frames) {
      for (double probability : new double[] {0.25, 0.5, 1}) {
        others.add(timed.with(withProbability(frames, probability)));
      }
    }
    return others;
  }

  private static Fault withProbability(Fault.OfFrames fault, double probability) {
    return switch (fault) {
      case Fault.Loss _ -> new Fault.Loss(fault.link(), probability);
      case Fault.Duplication _ -> new Fault.Duplication(fault.link(), probability);
      case Fault.Corruption _ -> new Fault.Corruption(fault.link(), probability);
      case Fault.Reordering(String link, double _, long holdNs) ->
          new Fault.Reordering(link, probability, holdNs);
    };
  }

  private static long rounded(long ns) {
    return ns < MS / 10 ? 0 : ns / (MS / 10) * (MS / 10);
  }

  private @Nullable Long timeNs(Moment moment) {
    return moments.stream()
        .filter(each -> each.moment().equals(moment))
        .map(TimedMoment::timeNs)
        .findFirst()
        .orElse(null);
  }

  /** The latest earlier event of each kind, except those of the fault itself; latest first. */
  private List<TimedMoment> before(long timeNs, Fault fault) {
    Map<Class<?>, TimedMoment> last = new LinkedHashMap<>();
    for (TimedMoment each : moments) {
      boolean own =
          switch (each.moment()) {
            case Moment.Begins(String words, int _) -> words.equals(fault.describe());
            case Moment.Ends(String words, int _) -> words.equals(fault.describe());
            case Moment.Leads _, Moment.Decided _, Moment.Resolved _ -> false;
          };
      if (each.timeNs() <= timeNs && !own) {
        last.remove(each.moment().getClass());
        last.put(each.moment().getClass(), each);
      }
    }
    return new ArrayList<>(last.values()).reversed();
  }
}
