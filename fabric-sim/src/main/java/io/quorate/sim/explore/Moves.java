package io.quorate.sim.explore;

import io.quorate.sim.explore.Sites.SiteStep;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The moves of one site. Without reductions a move is a step. With them it is some silent steps,
 * which send nothing and add nothing to the {@link Past}, and then one that is not silent.
 *
 * <p>No violation is missed, and no run gets longer. Other members cannot tell when a silent step
 * happens, so in any run it can be put off until just before its member's next step, or left out if
 * there is none (Lipton, "Reduction", CACM 1975). And a move is not needed if another one with the
 * same emission, followed by silent steps, reaches the same site in as few steps.
 *
 * <p>Silent steps may go on without end, as crashes can. So a move also ends when more than {@value
 * #IDLE_MAX} of its steps have taken no message from the network.
 */
final class Moves {

  /** A step and those before it. */
  record Move(@Nullable Move before, SiteStep step, int length, int emission) {

    /** True if the move is only there to have its facts checked. */
    boolean leadsNowhere() {
      return emission == STILL_SILENT;
    }

    List<Stimulus> stimuli() {
      List<Stimulus> all = before == null ? new ArrayList<>() : before.stimuli();
      all.add(step.stimulus());
      return all;
    }
  }

  private static final int STILL_SILENT = -1;
  private static final int IDLE_MAX = 3;

  private final Sites sites;
  private final LocalStates locals;
  private final int firstSiteLength;
  private final Tuples reached = new Tuples();
  private final List<Move> moves = new ArrayList<>();

  /** The ways of the length at hand that are still silent, and those that follow a move. */
  private List<Move> silent = new ArrayList<>();

  private List<Move> following = new ArrayList<>();

  private Moves(Sites sites, LocalStates locals, int firstSiteLength) {
    this.firstSiteLength = firstSiteLength;
    this.sites = sites;
    this.locals = locals;
  }

  static List<Move> single(Sites sites, int[] site, int used) {
    return sites.steps(site, used).stream()
        .map(step -> new Move(null, step, 1, step.emission()))
        .toList();
  }

  /** A breadth-first search from the site. */
  static List<Move> reduced(Sites sites, LocalStates locals, int[] site, int used) {
    Moves search = new Moves(sites, locals, site.length);
    search.isNew(site, used, STILL_SILENT);
    search.extend(null, site, used);
    while (!search.silent.isEmpty()) {
      List<Move> silent = search.silent;
      List<Move> following = search.following;
      search.silent = new ArrayList<>();
      search.following = new ArrayList<>();
      following.forEach(search::follow);
      silent.forEach(way -> search.extend(way, way.step().site(), way.step().used()));
    }
    return search.moves;
  }

  private void extend(@Nullable Move way, int[] site, int used) {
    int length = way == null ? 1 : way.length() + 1;
    for (SiteStep step : sites.steps(site, used)) {
      int taken = firstSiteLength - step.site().length;
      boolean goesOn = isSilent(step) && length - taken <= IDLE_MAX;
      Move move = new Move(way, step, length, goesOn ? STILL_SILENT : step.emission());
      if (step.isBroken() || (move.leadsNowhere() && step.emission() != LocalStates.NOTHING)) {
        moves.add(move);
      }
      if (step.isBroken() || !isNew(step.site(), step.used(), move.emission())) {
        continue;
      }
      if (move.leadsNowhere()) {
        silent.add(move);
      } else {
        moves.add(move);
        following.add(move);
      }
    }
  }

  private void follow(Move way) {
    for (SiteStep step : sites.steps(way.step().site(), way.step().used())) {
      if (isSilent(step) && isNew(step.site(), step.used(), way.emission())) {
        following.add(new Move(way, step, way.length() + 1, way.emission()));
      }
    }
  }

  /** A request or a tick is never silent, because it decides which one comes next. */
  private boolean isSilent(SiteStep step) {
    return !step.isBroken()
        && !step.stimulus().kind().isCounted()
        && locals.emission(step.emission()).isSilent();
  }

  private boolean isNew(int[] site, int used, int emission) {
    int[] key = new int[site.length + 2];
    System.arraycopy(site, 0, key, 2, site.length);
    key[0] = used;
    key[1] = emission;
    int size = reached.size();
    return reached.number(key) == size;
  }
}
