package io.quorate.fabric.explore;

import io.quorate.fabric.explore.LocalStates.Result;
import io.quorate.fabric.explore.SearchScope.Allowance;
import io.quorate.fabric.explore.Stimulus.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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

  Sites(SearchScope scope, LocalStates locals, boolean reduces) {
    this.scope = scope;
    this.locals = locals;
    this.reduces = reduces;
  }

  /** The site with one more message on its way. */
  int[] with(int[] site, int parcel) {
    boolean isUnordered = scope.reorderings() == SearchScope.ANY;
    int at = site.length;
    while (at > 1 && (isUnordered ? site[at - 1] > parcel : from(site[at - 1]) > from(parcel))) {
      at--;
    }
    if (isUnordered && scope.duplicates() == SearchScope.ANY && at > 1 && site[at - 1] == parcel) {
      return site;
    }
    int[] longer = Arrays.copyOf(site, site.length + 1);
    System.arraycopy(site, at, longer, at + 1, site.length - at);
    longer[at] = parcel;
    return longer;
  }

  /** True if no disk will be read again, except those of the members that are down. */
  boolean forgetsDisks(int used) {
    return reduces && !scope.allows(used, Allowance.CRASH);
  }

  List<SiteStep> steps(int[] site, int used) {
    List<SiteStep> steps = new ArrayList<>();
    int member = locals.member(site[0]);
    if (!locals.isUp(site[0])) {
      add(steps, new Stimulus(member, Kind.START, 0), site, used);
    } else {
      int request = Allowance.VALUE.in(used) + 1;
      addIfAllowed(steps, new Stimulus(member, Kind.REQUEST, request), site, used, Allowance.VALUE);
      addIfAllowed(steps, new Stimulus(member, Kind.TIMEOUT, 0), site, used, Allowance.TIMEOUT);
      addIfAllowed(steps, new Stimulus(member, Kind.CRASH, 0), site, used, Allowance.CRASH);
    }
    for (int at = 1; at < site.length; at++) {
      boolean isFirst =
          at == 1 || from(site[at - 1]) != from(site[at]) || scope.reorderings() == SearchScope.ANY;
      if (locals.isUp(site[0]) && (isFirst || scope.allows(used, Allowance.REORDERING))) {
        addArrivals(steps, site, at, isFirst ? used : scope.spend(used, Allowance.REORDERING));
      }
      if (scope.allows(used, Allowance.LOSS) && (!reduces || blocksOthers(site, at))) {
        Stimulus loss = new Stimulus(member, Kind.LOSS, site[at]);
        int spent = scope.spend(used, Allowance.LOSS);
        steps.add(new SiteStep(loss, without(site, at), spent, LocalStates.NOTHING));
      }
    }
    return steps;
  }

  /** Losing any other message gives no run that delaying it does not give. */
  private boolean blocksOthers(int[] site, int at) {
    return scope.reorderings() != SearchScope.ANY
        && at + 1 < site.length
        && from(site[at + 1]) == from(site[at])
        && (at == 1 || from(site[at - 1]) != from(site[at]));
  }

  private void addArrivals(List<SiteStep> steps, int[] site, int at, int used) {
    Stimulus arrival = new Stimulus(locals.member(site[0]), Kind.RECEIVE, site[at]);
    if (scope.reorderings() == SearchScope.ANY && scope.duplicates() == SearchScope.ANY) {
      add(steps, arrival, site, used); // The network is the set of all messages ever sent.
    } else {
      add(steps, arrival, without(site, at), used);
      addIfAllowed(steps, arrival, site, used, Allowance.DUPLICATE);
    }
  }

  private void addIfAllowed(
      List<SiteStep> steps, Stimulus stimulus, int[] site, int used, Allowance allowance) {
    if (scope.allows(used, allowance)) {
      add(steps, stimulus, site, scope.spend(used, allowance));
    }
  }

  /** Adds a step, and the same step with a crash at each place in it. */
  private void add(List<SiteStep> steps, Stimulus stimulus, int[] site, int used) {
    Result result = locals.step(site[0], stimulus);
    if (result == null || (stimulus.kind() == Kind.REQUEST && isRefusal(site[0], result))) {
      return;
    }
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
    return result.next() == state && locals.emission(result.emission()).sent().isEmpty();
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
