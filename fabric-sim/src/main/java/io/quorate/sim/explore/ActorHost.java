package io.quorate.sim.explore;

import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.sim.explore.Actor.Act;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Runs one member: keeps its disk, carries out its acts, and crashes it. */
final class ActorHost {

  /** A message in the network. */
  record Parcel(int from, int to, Object message) {}

  /**
   * What a step did.
   *
   * @param acts those that were carried out
   * @param broken what ended the step early, if anything did
   */
  record Done(
      List<Act> acts,
      List<Past.Fact> facts,
      Set<Situation> situations,
      @Nullable BrokenRule broken) {}

  private final Actor actor;
  private final IntFunction<Parcel> parcels;
  private final List<Object> disk = new ArrayList<>();
  private int starts;
  private boolean isUp;

  /**
   * A replica that times out on another member goes on without that member's state. After a
   * rollback that may lose writes, as the manual says, so such a member's clock stands still here.
   */
  private boolean isRolledBack;

  ActorHost(Actor actor, IntFunction<Parcel> parcels) {
    this.actor = actor;
    this.parcels = parcels;
  }

  Actor actor() {
    return actor;
  }

  boolean isUp() {
    return isUp;
  }

  /** The number of records on the disk. */
  int records() {
    return disk.size();
  }

  /** Returns null for a time-out of a member that has no timer; the host is spoilt then. */
  @Nullable Done step(Stimulus stimulus) {
    List<Act> acts = new ArrayList<>();
    List<Past.Fact> facts = new ArrayList<>();
    try {
      List<Act> asked = ask(stimulus);
      if (asked == null) {
        return null;
      }
      boolean isCut = stimulus.cut() != Stimulus.WHOLE;
      for (Act act : isCut ? asked.subList(0, stimulus.cut()) : asked) {
        acts.add(act);
        actor.witness(act, facts);
        if (act instanceof Actor.Save(Object record)) {
          disk.add(record);
        }
      }
      isUp = !isCut && !stimulus.kind().stops() && (isUp || stimulus.kind() == Stimulus.Kind.START);
      if (isUp) {
        actor.stepped(facts);
      } else {
        actor.stop();
      }
      return new Done(acts, facts, actor.takeSituations(), null);
    } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
      return new Done(acts, facts, actor.takeSituations(), BrokenRule.of(thrown));
    }
  }

  private @Nullable List<Act> ask(Stimulus stimulus) {
    return switch (stimulus.kind()) {
      case START -> actor.start(++starts, List.copyOf(disk));
      case RECEIVE -> {
        Parcel parcel = parcels.apply(stimulus.argument());
        yield actor.receive(parcel.from(), parcel.message());
      }
      case REQUEST, RETRY -> actor.request(stimulus.argument());
      case READ, CHANGE, HAND_OVER -> actor.take(stimulus);
      case TICK -> isUp && !isRolledBack ? actor.take(stimulus) : List.of();
      case TIMEOUT -> {
        List<Act> acts = new ArrayList<>();
        yield !isRolledBack && actor.timeOut(acts) ? acts : null;
      }
      case CRASH -> List.of();
      case LOST_DISK -> {
        disk.clear();
        disk.add(new Actor.Erased());
        yield List.of();
      }
      case ROLLBACK -> {
        disk.subList(stimulus.argument(), disk.size()).clear();
        isRolledBack = true;
        yield List.of();
      }
      case LOSS -> throw new IllegalArgumentException("a lost message reaches no member");
    };
  }

  int[] memoryFingerprint() {
    Fingerprint fingerprint = new Fingerprint();
    fingerprint.add(isUp ? starts : -starts);
    fingerprint.add(isRolledBack ? 1 : 0);
    actor.addTo(fingerprint);
    return fingerprint.parts();
  }

  int[] diskFingerprint() {
    Fingerprint fingerprint = new Fingerprint();
    fingerprint.add(disk);
    return fingerprint.parts();
  }
}
