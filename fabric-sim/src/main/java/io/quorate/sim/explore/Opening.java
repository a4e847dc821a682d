package io.quorate.sim.explore;

import io.quorate.sim.explore.Stimulus.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * One fixed run that leads to the state where the search begins. It lets a small scope reach
 * situations that are many steps from the start. After each of its events, messages arrive in order
 * until none is left.
 */
public final class Opening {
  static final int NOBODY = 0;
  static final Opening NONE = of("");

  /**
   * An event.
   *
   * @param isolated the member that loses all messages to and from it meanwhile, or {@link #NOBODY}
   */
  record Cue(Stimulus stimulus, int isolated) {}

  private final String text;
  private final List<Cue> cues;
  private final int isolated;

  private Opening(String text, List<Cue> cues, int isolated) {
    this.text = text;
    this.cues = cues;
    this.isolated = isolated;
  }

  /** An opening without events yet, and the sentence that says where it leads. */
  static Opening of(String text) {
    return new Opening(text, List.of(), NOBODY);
  }

  /** Isolates a member during the events that follow, instead of the one before. */
  Opening isolate(int member) {
    return new Opening(text, cues, member);
  }

  Opening request(int member) {
    return then(member, Kind.REQUEST, count(Kind.REQUEST) + 1);
  }

  Opening change(int member) {
    return then(member, Kind.CHANGE, count(Kind.CHANGE) + 1);
  }

  Opening timeout(int member) {
    return then(member, Kind.TIMEOUT, 0);
  }

  /** Advances the clocks of so many members by a tick. */
  Opening tick(int members) {
    Opening longer = this;
    for (int member = 1; member <= members; member++) {
      longer = longer.then(member, Kind.TICK, 0);
    }
    return longer;
  }

  private Opening then(int member, Kind kind, int argument) {
    List<Cue> more = new ArrayList<>(cues);
    more.add(new Cue(new Stimulus(member, kind, argument), isolated));
    return new Opening(text, List.copyOf(more), isolated);
  }

  List<Cue> cues() {
    return cues;
  }

  int count(Kind kind) {
    int count = 0;
    for (Cue cue : cues) {
      count += cue.stimulus().kind() == kind ? 1 : 0;
    }
    return count;
  }

  /** The fewest nodes with which it can be played. */
  int nodes() {
    return cues.stream()
        .mapToInt(cue -> Math.max(cue.stimulus().member(), cue.isolated()))
        .reduce(1, Math::max);
  }

  /** Where it leads; empty if it has no events. */
  String text() {
    return text;
  }
}
