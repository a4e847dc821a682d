package io.quorate.sim.explore;

import io.quorate.sim.explore.LocalStates.Result;
import io.quorate.sim.explore.Stimulus.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The network, and the steps that the scope allows. A site is a member's state followed by the
 * messages on their way to it, by sender and then in the order of sending.
 */
final class Sites {

  /**
   * A step of a site.
   *
   * @param site the site afterwards; without meaning if a rule broke
   * @param used the allowances used afterwards
   */
  @SuppressWarnings("ArrayRecordComponent") // Steps are not compared.
  record SiteStep(Stimulus stimulus, int[] site, int used, int emission) {
    boolean isBroken() {
      return site[0] == LocalStates.BROKEN;
    }
  }

  private final SearchScope scope;
  private final LocalStates locals;
  private final boolean reduces;
  private final Spending spending;
  private final int nodes;
  private final boolean isUnordered;

  /** True if the network is the set of all messages ever sent. */
  private final boolean isSet;

  private final Set<Situation> reached = EnumSet.noneOf(Situation.class);

  Sites(SearchScope scope, Spending spending, LocalStates locals, boolean reduces) {
    this.scope = scope;
    this.locals = locals;
    this.reduces = reduces;
    this.spending = spending;
    this.nodes = scope.nodes();
    this.isUnordered = scope.limit(Allowance.REORDERING) == SearchScope.ANY;
    this.isSet = isUnordered && scope.limit(Allowance.DUPLICATE) == SearchScope.ANY;
  }

  /** The situations of all steps so far. */
  Set<Situation> reached() {
    return reached;
  }

  /** The site with one more message on its way. */
  int[] with(int[] site, int parcel) {
    int at = site.length;
    while (at > 1 && (isUnordered ? site[at - 1] > parcel : from(site[at - 1]) > from(parcel))) {
      at--;
    }
    if (isSet && at > 1 && site[at - 1] == parcel) {
      return site;
    }
    int[] longer = Arrays.copyOf(site, site.length + 1);
    System.arraycopy(site, at, longer, at + 1, site.length - at);
    longer[at] = parcel;
    return longer;
  }

  /** True if no disk will be read again, except those of the members that are down. */
  boolean forgetsDisks(int used) {
    return reduces
        && !spending.allows(used, Allowance.CRASH)
        && !spending.allows(used, Allowance.ROLLBACK);
  }

  List<SiteStep> steps(int[] site, int used) {
    List<SiteStep> steps = new ArrayList<>();
    int member = locals.member(site[0]);
    if (!locals.isUp(site[0])) {
      add(steps, new Stimulus(member, Kind.START, 0), site, used);
    } else {
      addRequests(steps, member, site, used);
      addIfAllowed(steps, new Stimulus(member, Kind.TIMEOUT, 0), site, used, Allowance.TIMEOUT);
      addStops(steps, member, site, used);
    }
    if (spending.count(used, Allowance.TICK) % nodes + 1 == member) {
      addIfAllowed(steps, new Stimulus(member, Kind.TICK, 0), site, used, Allowance.TICK);
    }
    for (int at = 1; at < site.length; at++) {
      boolean isFirst = at == 1 || from(site[at - 1]) != from(site[at]) || isUnordered;
      if (locals.isUp(site[0]) && (isFirst || spending.allows(used, Allowance.REORDERING))) {
        addArrivals(steps, site, at, isFirst ? used : spending.spend(used, Allowance.REORDERING));
      }
      if (spending.allows(used, Allowance.LOSS) && (!reduces || blocksOthers(site, at))) {
        Stimulus loss = new Stimulus(member, Kind.LOSS, site[at]);
        int spent = spending.spend(used, Allowance.LOSS);
        steps.add(new SiteStep(loss, without(site, at), spent, LocalStates.NOTHING));
      }
    }
    return steps;
  }

  private void addRequests(List<SiteStep> steps, int member, int[] site, int used) {
    int request = scope.opening().count(Kind.REQUEST) + spending.count(used, Allowance.VALUE) + 1;
    addIfAllowed(steps, new Stimulus(member, Kind.REQUEST, request), site, used, Allowance.VALUE);
    for (int sent = 1; sent < request; sent++) {
      addIfAllowed(steps, new Stimulus(member, Kind.RETRY, sent), site, used, Allowance.RETRY);
    }
    int read = spending.count(used, Allowance.READ) + 1;
    addIfAllowed(steps, new Stimulus(member, Kind.READ, read), site, used, Allowance.READ);
    int change = scope.opening().count(Kind.CHANGE) + spending.count(used, Allowance.CHANGE) + 1;
    addIfAllowed(steps, new Stimulus(member, Kind.CHANGE, change), site, used, Allowance.CHANGE);
    for (int to = 1; to <= nodes; to++) {
      addIfAllowed(
          steps, new Stimulus(member, Kind.HAND_OVER, to), site, used, Allowance.HAND_OVER);
    }
  }

  private void addStops(List<SiteStep> steps, int member, int[] site, int used) {
    addIfAllowed(steps, new Stimulus(member, Kind.CRASH, 0), site, used, Allowance.CRASH);
    addIfAllowed(steps, new Stimulus(member, Kind.LOST_DISK, 0), site, used, Allowance.LOST_DISK);
    for (int kept = 0; kept < locals.records(site[0]); kept++) {
      addIfAllowed(
          steps, new Stimulus(member, Kind.ROLLBACK, kept), site, used, Allowance.ROLLBACK);
    }
  }

  /** Losing any other message gives no run that delaying it does not give. */
  private boolean blocksOthers(int[] site, int at) {
    return !isUnordered
        && at + 1 < site.length
        && from(site[at + 1]) == from(site[at])
        && (at == 1 || from(site[at - 1]) != from(site[at]));
  }

  private void addArrivals(List<SiteStep> steps, int[] site, int at, int used) {
    Stimulus arrival = new Stimulus(locals.member(site[0]), Kind.RECEIVE, site[at]);
    if (isSet) {
      add(steps, arrival, site, used);
    } else {
      add(steps, arrival, without(site, at), used);
      addIfAllowed(steps, arrival, site, used, Allowance.DUPLICATE);
    }
  }

  private void addIfAllowed(
      List<SiteStep> steps, Stimulus stimulus, int[] site, int used, Allowance allowance) {
    if (spending.allows(used, allowance) && scope.mayHappenTo(stimulus.member(), allowance)) {
      add(steps, stimulus, site, spending.spend(used, allowance));
    }
  }

  /** Adds a step, and the same step with a crash at each place in it. */
  private void add(List<SiteStep> steps, Stimulus stimulus, int[] site, int used) {
    Result result = locals.step(site[0], stimulus);
    if (result == null || (stimulus.kind().isAsked() && isRefusal(site[0], result))) {
      return;
    }
    reached.addAll(result.situations());
    int[] next = site.clone();
    boolean isBroken = result.next() == LocalStates.BROKEN;
    next[0] = !isBroken && forgetsDisks(used) ? locals.withoutDisk(result.next()) : result.next();
    steps.add(new SiteStep(stimulus, next, used, result.emission()));
    if (stimulus.cut() == Stimulus.WHOLE) {
      for (int cut : result.cuts()) {
        addIfAllowed(steps, stimulus.cutAfter(cut), site, used, Allowance.CRASH);
      }
    }
  }

  /** A request that leaves no trace does not count: its client tries again. */
  private boolean isRefusal(int state, Result result) {
    return result.next() == state && result.emission() == LocalStates.NOTHING;
  }

  private int from(int parcel) {
    return locals.parcel(parcel).from();
  }

  private static int[] without(int[] site, int at) {
    int[] shorter = Arrays.copyOf(site, site.length - 1);
    System.arraycopy(site, at + 1, shorter, at, shorter.length - at);
    return shorter;
  }
}
