package io.quorate.sim.explore;

import io.quorate.sim.explore.Actor.Act;
import io.quorate.sim.explore.ActorHost.Done;
import io.quorate.sim.explore.ActorHost.Parcel;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the states of single members and the messages between them, and runs the code under test
 * once for each state and stimulus. A state is kept as the stimuli that first led to it, and is
 * made again by repeating them, so actors need not be copied.
 */
final class LocalStates {

  /**
   * The result of a step.
   *
   * @param next the member's state, or {@link #BROKEN}
   * @param cuts the places among its acts at which a crash differs from one before or after the
   *     step
   */
  record Result(int next, int emission, List<Integer> cuts, Set<Situation> situations) {}

  /** What a step means to the other members: numbers of messages, and facts. */
  record Emission(List<Integer> sent, List<Past.Fact> facts, boolean isSilent) {
    Emission(List<Integer> sent, List<Past.Fact> facts) {
      this(sent, facts, sent.isEmpty() && facts.stream().noneMatch(Past.Fact::isRemembered));
    }
  }

  /** The number of the emission without messages and facts. */
  static final int NOTHING = 0;

  static final int BROKEN = -1;

  /** Rough heap use of a state and of a step, beside their keys. */
  private static final int STATE_BYTES = 80;

  private static final int STEP_BYTES = 40;
  private static final int NO_DISK = -1;
  private static final Set<Situation> NO_SITUATION = EnumSet.noneOf(Situation.class);

  /** A state, and the last step of a way to it; {@code before} is null before the first start. */
  private record Local(
      int member,
      int memory,
      int disk,
      int records,
      boolean isUp,
      @Nullable Local before,
      Stimulus last) {}

  private final IntFunction<Actor> actors;
  private final Tuples fingerprints = new Tuples(4);
  private final Tuples stateKeys = new Tuples(3);
  private final List<Local> states = new ArrayList<>();
  private final Tuples stepKeys = new Tuples(4);
  private final List<@Nullable Result> steps = new ArrayList<>();
  private final Tuples parcelKeys = new Tuples(4);
  private final List<Parcel> parcels = new ArrayList<>();
  private final Numbering<Emission> emissions = new Numbering<>();

  LocalStates(IntFunction<Actor> actors) {
    this.actors = actors;
    emissions.number(new Emission(List.of(), List.of()));
  }

  /** A member before its first start. */
  int unstarted(int member) {
    return number(
        new Local(member, -1, 0, 0, false, null, new Stimulus(member, Stimulus.Kind.CRASH, 0)));
  }

  int member(int state) {
    return states.get(state).member();
  }

  boolean isUp(int state) {
    return states.get(state).isUp();
  }

  /** The number of records on the member's disk, as long as that disk matters. */
  int records(int state) {
    return states.get(state).records();
  }

  Emission emission(int number) {
    return emissions.get(number);
  }

  Parcel parcel(int number) {
    return parcels.get(number);
  }

  int number(Parcel parcel) {
    Fingerprint fingerprint = new Fingerprint();
    fingerprint.add(parcel);
    int number = parcelKeys.number(fingerprint.parts());
    if (number == parcels.size()) {
      parcels.add(parcel);
    }
    return number;
  }

  /** The same state of a member that will not crash again, so that its disk does not matter. */
  int withoutDisk(int state) {
    Local local = states.get(state);
    return local.disk() == NO_DISK || !local.isUp()
        ? state
        : number(
            new Local(
                local.member(), local.memory(), NO_DISK, 0, true, local.before(), local.last()));
  }

  /** Returns null if the step cannot happen. */
  @Nullable Result step(int state, Stimulus stimulus) {
    @SuppressWarnings("EnumOrdinal") // The key does not outlive the search.
    int kind = stimulus.kind().ordinal();
    int number = stepKeys.number(state, kind, stimulus.argument(), stimulus.cut());
    if (number == steps.size()) {
      steps.add(run(states.get(state), stimulus));
    }
    return steps.get(number);
  }

  ActorHost newHost(int member) {
    return new ActorHost(actors.apply(member), this::parcel);
  }

  private @Nullable Result run(Local from, Stimulus stimulus) {
    ActorHost host = restore(from);
    Done done = host.step(stimulus);
    if (done == null) {
      return null;
    }
    List<Integer> sent = new ArrayList<>();
    for (Act act : done.acts()) {
      if (act instanceof Actor.Send(int to, Object message)) {
        sent.add(number(new Parcel(from.member(), to, message)));
      }
    }
    int emission = emissions.number(new Emission(sent, done.facts()));
    Set<Situation> situations = done.situations().isEmpty() ? NO_SITUATION : done.situations();
    if (done.broken() != null) {
      return new Result(BROKEN, emission, List.of(), situations);
    }
    int memory = fingerprints.number(host.memoryFingerprint());
    int disk = from.disk() == NO_DISK ? NO_DISK : fingerprints.number(host.diskFingerprint());
    int next =
        number(new Local(from.member(), memory, disk, host.records(), host.isUp(), from, stimulus));
    return new Result(next, emission, cuts(done.acts()), situations);
  }

  /** A crash between two acts matters if one is a save: otherwise it only loses messages. */
  private static List<Integer> cuts(List<Act> acts) {
    return List.copyOf(
        IntStream.range(1, acts.size())
            .filter(
                at -> acts.get(at - 1) instanceof Actor.Save || acts.get(at) instanceof Actor.Save)
            .boxed()
            .toList());
  }

  private ActorHost restore(Local state) {
    List<Stimulus> way = new ArrayList<>();
    for (Local at = state; at.before() != null; at = at.before()) {
      way.add(at.last());
    }
    ActorHost host = newHost(state.member());
    way.reversed().forEach(host::step);
    return host;
  }

  private int number(Local local) {
    int number = stateKeys.number(local.member(), local.memory(), local.disk());
    if (number == states.size()) {
      states.add(local);
    }
    return number;
  }

  int size() {
    return states.size();
  }

  long bytes() {
    return fingerprints.bytes()
        + stateKeys.bytes()
        + stepKeys.bytes()
        + (long) STATE_BYTES * states.size()
        + (long) STEP_BYTES * steps.size();
  }
}
