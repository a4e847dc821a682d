package io.quorate.sim.explore;

import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.sim.explore.ActorHost.Parcel;
import io.quorate.sim.explore.Stimulus.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** The state in which a search begins: all members have started, and the opening is played. */
final class FirstState {
  private final LocalStates locals;
  private final int[] states;
  private final Queue<Integer> inFlight = new ArrayDeque<>();
  private final List<Stimulus> run = new ArrayList<>();
  private Past past;
  private boolean isBroken;

  /**
   * @param settles false to leave the messages of the start on their way, and play no opening
   */
  FirstState(SearchScope scope, LocalStates locals, Past empty, boolean settles) {
    this.locals = locals;
    this.past = empty;
    this.states = new int[scope.nodes() + 1];
    for (int member = 1; member < states.length; member++) {
      states[member] = locals.unstarted(member);
      take(new Stimulus(member, Kind.START, 0));
    }
    if (settles) {
      settle(Opening.NOBODY);
      for (Opening.Cue cue : scope.opening().cues()) {
        take(cue.stimulus());
        settle(cue.isolated());
      }
    }
  }

  private void settle(int isolated) {
    while (!inFlight.isEmpty() && !isBroken) {
      int number = inFlight.remove();
      Parcel parcel = locals.parcel(number);
      if (parcel.from() == isolated || parcel.to() == isolated) {
        run.add(new Stimulus(parcel.to(), Kind.LOSS, number));
      } else {
        take(new Stimulus(parcel.to(), Kind.RECEIVE, number));
      }
    }
  }

  private void take(Stimulus stimulus) {
    LocalStates.Result result = isBroken ? null : locals.step(states[stimulus.member()], stimulus);
    if (result == null) {
      return;
    }
    run.add(stimulus);
    states[stimulus.member()] = result.next();
    isBroken = result.next() == LocalStates.BROKEN;
    LocalStates.Emission emission = locals.emission(result.emission());
    inFlight.addAll(emission.sent());
    try {
      emission.facts().forEach(fact -> past = past.after(fact));
    } catch (BrokenRule _) {
      isBroken = true;
    }
  }

  /** True if a rule breaks in the last step of {@link #run}; nothing else has a meaning then. */
  boolean isBroken() {
    return isBroken;
  }

  /** The steps that lead here. */
  List<Stimulus> run() {
    return run;
  }

  int stateOf(int member) {
    return states[member];
  }

  /** The numbers of the messages on their way, in the order of sending. */
  List<Integer> inFlight() {
    return List.copyOf(inFlight);
  }

  Past past() {
    return past;
  }
}
