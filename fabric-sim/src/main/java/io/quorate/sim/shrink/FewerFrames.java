package io.quorate.sim.shrink;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.NthFrame;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.link.Medium;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replaces a fault of a link's random frames, or of all, by one of the few frames that matter. */
final class FewerFrames {

  /** Frames of each direction that are considered. */
  private static final int COUNTED = 512;

  /** A longer list says less than the fault that it would replace. */
  private static final int NAMED_MAX = 6;

  /** Other faults share a link's generator, so the first prediction of its frames may be wrong. */
  private static final int PREDICTIONS = 16;

  private final ShrinkSearch search;

  /** The fault's place in the schedule. */
  private final int index;

  private FewerFrames(ShrinkSearch search, int index) {
    this.search = search;
    this.index = index;
  }

  static void name(ShrinkSearch search) {
    for (int index = 0; index < search.best().faults().faults().size(); index++) {
      new FewerFrames(search, index).name();
    }
  }

  private void name() {
    Scenario before = search.best();
    RunResult result = search.result();
    boolean isNamed = fault(before) instanceof Fault.Frames;
    for (int i = 0; i < PREDICTIONS && !isNamed; i++) {
      Fault.Frames frames = predicted(before, before.seed() + i);
      Scenario candidate = frames == null ? null : with(before, frames);
      isNamed = candidate != null && search.acceptIfFailing(candidate);
    }
    if (!isNamed) {
      return;
    }
    DeltaDebugging<NthFrame> removal =
        new DeltaDebugging<>(each -> named(each).frames(), this::keeping);
    removal.roughly(search, ShrinkSearch::acceptIfFailing);
    if (named(search.best()).frames().size() <= COUNTED / 4) {
      removal.in(search, ShrinkSearch::acceptIfFailing);
    }
    if (named(search.best()).frames().size() > NAMED_MAX) {
      search.returnTo(before, result);
    }
  }

  private Fault fault(Scenario scenario) {
    return scenario.faults().faults().get(index).fault();
  }

  private Fault.Frames named(Scenario scenario) {
    return (Fault.Frames) fault(scenario);
  }

  private @Nullable Scenario keeping(Scenario scenario, List<NthFrame> kept) {
    Fault.Frames all = named(scenario);
    return kept.isEmpty()
        ? null
        : with(scenario, new Fault.Frames(all.link(), all.harm(), kept, all.delayNs()));
  }

  /** Null if another fault is triggered by the replaced one. */
  private @Nullable Scenario with(Scenario scenario, Fault other) {
    List<TimedFault> faults = new ArrayList<>(scenario.faults().faults());
    faults.set(index, faults.get(index).with(other));
    FaultSchedule schedule = FaultSchedule.keeping(faults);
    return schedule.faults().equals(faults) ? scenario.with(schedule) : null;
  }

  private Fault.@Nullable Frames predicted(Scenario scenario, long seed) {
    return switch (fault(scenario)) {
      case Fault.Loss loss -> struck(scenario, seed, loss, FrameHarm.DROP, 0);
      // A checksum turns most damaged frames into lost ones.
      case Fault.Corruption damage -> struck(scenario, seed, damage, FrameHarm.DROP, 0);
      case Fault.Duplication twice -> struck(scenario, seed, twice, FrameHarm.DUPLICATE, 0);
      case Fault.Reordering held ->
          struck(
              scenario, seed, held, FrameHarm.HOLD, shareOf(held.holdNs(), seed - scenario.seed()));
      case Fault.Delay(String link, long extraNs) ->
          struck(scenario, seed, new Fault.Loss(link, 1), FrameHarm.DELAY, extraNs);
      default -> null;
    };
  }

  /** A reordering holds each frame for another time, so predictions try the quarters in turn. */
  private static long shareOf(long holdNs, long prediction) {
    return Math.ceilDiv(holdNs * (4 - prediction % 4), 4);
  }

  private static Fault.@Nullable Frames struck(
      Scenario scenario, long seed, Fault.OfFrames fault, FrameHarm harm, long delayNs) {
    Link link =
        scenario.fabric().links().stream()
            .filter(each -> each.name().equals(fault.link()))
            .findFirst()
            .orElseThrow();
    List<NthFrame> frames =
        Stream.of(link.a(), link.b())
            .flatMap(
                end -> Medium.struck(new SeededRandom(seed), link, end, fault, COUNTED).stream())
            .toList();
    return frames.isEmpty() ? null : new Fault.Frames(link.name(), harm, frames, delayNs);
  }
}
