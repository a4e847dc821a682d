package io.quorate.sim.explore;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.sim.explore.Moves.Move;
import io.quorate.sim.explore.Sites.SiteStep;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The states of the whole group, and the moves between them. A state is an array of small numbers:
 * at 0 that of its {@link Past} and used allowances, and at each member's id that of its site.
 * Whatever is computed for a part of a state is remembered for all states that share the part.
 */
final class StateSpace {

  /** Is told of the moves from a state. */
  @FunctionalInterface
  interface Successors {
    /**
     * Takes one move.
     *
     * @param move its index among the member's
     * @param length its number of steps
     * @param next null if a rule breaks in its last step
     */
    void accept(int member, int move, int length, int @Nullable [] next);
  }

  private static final int BROKEN = -1;
  private static final int NOWHERE = -2;
  private static final int RECENT_BITS = 18;

  /** A remembered move has a site, used allowances, an emission and a length. */
  private static final int MOVE_INTS = 4;

  /** Rough heap use of a past. */
  private static final int PAST_BYTES = 500;

  private final SearchScope scope;
  private final boolean reduces;
  private final LocalStates locals;
  private final Sites network;
  private final Tuples sites = new Tuples();
  private final Tuples shared = new Tuples(2);
  private final Numbering<Past> pasts = new Numbering<>();
  private final Tuples pastKeys = new Tuples(2);
  private final PagedInts nextPasts = new PagedInts();
  private final Tuples moveKeys = new Tuples(2);
  private final PagedInts moveStarts = new PagedInts();
  private final PagedInts moves = new PagedInts();

  /** A cache, by site and emission, of the site that has received the emission's messages. */
  private final long[] recentSends = new long[1 << RECENT_BITS];

  private final int[] recentSites = new int[1 << RECENT_BITS];

  StateSpace(SearchScope scope, Spending spending, LocalStates locals, boolean reduces) {
    this.scope = scope;
    this.reduces = reduces;
    this.locals = locals;
    this.network = new Sites(scope, spending, locals, reduces);
    moveStarts.add(0);
  }

  int[] initial(FirstState first) {
    int[] state = new int[scope.nodes() + 1];
    state[0] = shared.number(pasts.number(first.past()), 0);
    for (int member = 1; member < state.length; member++) {
      state[member] = withParcels(sites.number(first.stateOf(member)), member, first.inFlight());
    }
    if (network.forgetsDisks(0)) {
      forgetDisks(state);
    }
    return state;
  }

  void forEachSuccessor(int[] state, Successors successors) {
    int[] pastAndUsed = shared.get(state[0]);
    int used = pastAndUsed[1];
    for (int member = 1; member < state.length; member++) {
      int key = remember(state[member], used);
      int start = moveStarts.get(key);
      for (int at = start; at < moveStarts.get(key + 1); at += MOVE_INTS) {
        int site = moves.get(at);
        int emission = moves.get(at + 2);
        int past = site == BROKEN ? BROKEN : after(pastAndUsed[0], emission);
        if (past == BROKEN) {
          successors.accept(member, (at - start) / MOVE_INTS, moves.get(at + 3), null);
        } else if (site != NOWHERE) {
          int[] next = state.clone();
          next[0] = shared.number(past, moves.get(at + 1));
          next[member] = site;
          send(next, emission);
          if (network.forgetsDisks(moves.get(at + 1)) && !network.forgetsDisks(used)) {
            forgetDisks(next);
          }
          successors.accept(member, (at - start) / MOVE_INTS, moves.get(at + 3), next);
        }
      }
    }
  }

  /** The steps of a move that {@link #forEachSuccessor} has named. */
  List<Stimulus> stimuli(int[] state, int member, int move) {
    return movesOf(state[member], shared.get(state[0])[1]).get(move).stimuli();
  }

  private List<Move> movesOf(int site, int used) {
    return reduces
        ? Moves.reduced(network, locals, sites.get(site), used)
        : Moves.single(network, sites.get(site), used);
  }

  private int remember(int site, int used) {
    int key = moveKeys.number(site, used);
    if (key == moveStarts.size() - 1) {
      for (Move move : movesOf(site, used)) {
        SiteStep step = move.step();
        moves.add(
            step.isBroken() ? BROKEN : move.leadsNowhere() ? NOWHERE : sites.number(step.site()));
        moves.add(step.used());
        moves.add(step.emission());
        moves.add(move.length());
      }
      moveStarts.add(moves.size());
    }
    return key;
  }

  private void send(int[] state, int emission) {
    if (locals.emission(emission).sent().isEmpty()) {
      return;
    }
    for (int member = 1; member < state.length; member++) {
      long key = (long) state[member] << Integer.SIZE | emission;
      int at = (int) (SeededRandom.mix(key) >>> (Long.SIZE - RECENT_BITS));
      if (recentSends[at] != key) {
        recentSends[at] = key;
        recentSites[at] = withParcels(state[member], member, locals.emission(emission).sent());
      }
      state[member] = recentSites[at];
    }
  }

  /** The site with those of the messages that are for its member. */
  private int withParcels(int site, int member, List<Integer> parcels) {
    int[] longer = sites.get(site);
    for (int parcel : parcels) {
      if (locals.parcel(parcel).to() == member) {
        longer = network.with(longer, parcel);
      }
    }
    return sites.number(longer);
  }

  private void forgetDisks(int[] state) {
    for (int member = 1; member < state.length; member++) {
      int[] site = sites.get(state[member]);
      site[0] = locals.withoutDisk(site[0]);
      state[member] = sites.number(site);
    }
  }

  private int after(int past, int emission) {
    List<Past.Fact> facts = locals.emission(emission).facts();
    if (facts.isEmpty()) {
      return past;
    }
    int key = pastKeys.number(past, emission);
    if (key == nextPasts.size()) {
      nextPasts.add(after(pasts.get(past), facts));
    }
    return nextPasts.get(key);
  }

  private int after(Past past, List<Past.Fact> facts) {
    Past next = past;
    try {
      for (Past.Fact fact : facts) {
        next = next.after(fact);
      }
    } catch (BrokenRule broken) {
      return BROKEN;
    }
    return pasts.number(next);
  }

  /** The situations of all moves so far. */
  Set<Situation> reached() {
    return network.reached();
  }

  long bytes() {
    return locals.bytes()
        + sites.bytes()
        + shared.bytes()
        + (long) PAST_BYTES * pasts.size()
        + pastKeys.bytes()
        + nextPasts.bytes()
        + moveKeys.bytes()
        + moveStarts.bytes()
        + moves.bytes();
  }
}
