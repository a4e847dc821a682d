package io.quorate.sim.explore;

import io.quorate.sim.explore.GroupSettings.Feature;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The bounds of an exploration. A value out of range causes an {@link IllegalArgumentException},
 * whose message begins with the name of its option.
 *
 * @param members at the start
 * @param limits how often each thing may happen in one run, in the whole group: 0 to {@value
 *     #COUNT_MAX}, or for faults of the network, timeouts and crashes {@link #ANY}
 * @param targets the only members to which a thing may happen; all, if it has no entry
 * @param opening what happens before the search begins
 */
public record SearchScope(
    int members,
    Map<Allowance, Integer> limits,
    Map<Allowance, List<Integer>> targets,
    GroupSettings settings,
    Opening opening) {

  /** No bound. */
  public static final int ANY = Integer.MAX_VALUE;

  public static final int MEMBERS_MAX = 9;
  public static final int COUNT_MAX = 31;

  public SearchScope {
    require("members", members, 1, MEMBERS_MAX);
    limits.forEach((allowance, count) -> {
      if (count != ANY || !allowance.mayBeUnbounded()) {
        require(allowance.word(), count, 0, COUNT_MAX);
      }
    });
  }

  /** A scope of the things that can happen to every protocol. */
  public SearchScope(
      int members,
      int values,
      int losses,
      int duplicates,
      int reorderings,
      int timeouts,
      int crashes) {
    this(
        members,
        commonLimits(values, losses, duplicates, reorderings, timeouts, crashes),
        new EnumMap<>(Allowance.class),
        GroupSettings.USUAL,
        Opening.NONE);
  }

  private static Map<Allowance, Integer> commonLimits(int... counts) {
    Map<Allowance, Integer> limits = new EnumMap<>(Allowance.class);
    Iterator<Allowance> kinds = EnumSet.allOf(Allowance.class).iterator();
    for (int count : counts) {
      limits.put(kinds.next(), count);
    }
    return limits;
  }

  static void require(String name, int count, int least, int most) {
    if (count < least || count > most) {
      throw new IllegalArgumentException(
          name + " must be from " + least + " to " + most + ", not " + count);
    }
  }

  /** This scope for a user's protocol; throws if it has options that only Paxos knows. */
  public SearchScope ofProtocol() {
    boolean isCommon =
        settings.equals(GroupSettings.USUAL)
            && opening.equals(Opening.NONE)
            && EnumSet.range(Allowance.READ, Allowance.TICK).stream()
                .allMatch(each -> limit(each) == 0);
    if (!isCommon) {
      throw new IllegalArgumentException(
          "protocol takes only the options from --members to --crashes");
    }
    return this;
  }

  /** Throws if the options contradict each other. */
  void requireConsistent() {
    if (nodes() < opening.nodes()) {
      require("members", members, opening.nodes(), MEMBERS_MAX);
    }
    for (Allowance ofDisks : List.of(Allowance.LOST_DISK, Allowance.ROLLBACK)) {
      if (settings.has(Feature.VOLATILE) && limit(ofDisks) > 0) {
        throw new IllegalArgumentException(
            ofDisks.word() + " must be 0 with --volatile, since those members have no disks");
      }
    }
    for (Allowance ofClocks : List.of(Allowance.TIMEOUT, Allowance.ROLLBACK)) {
      if (settings.has(Feature.LEASES) && limit(ofClocks) > 0) {
        throw new IllegalArgumentException(
            ofClocks.word()
                + " must be 0 with --leases, since leases need the equal clocks of --ticks");
      }
    }
  }

  public SearchScope withMembers(int count) {
    return new SearchScope(count, limits, targets, settings, opening);
  }

  /** A copy with another limit. Reads bring a state machine with them. */
  public SearchScope with(Allowance allowance, int count) {
    Map<Allowance, Integer> changed = new EnumMap<>(limits);
    changed.put(allowance, count);
    SearchScope copy = new SearchScope(members, changed, targets, settings, opening);
    return allowance == Allowance.READ && count > 0 ? copy.with(Feature.STATE_MACHINE) : copy;
  }

  public SearchScope with(Feature feature) {
    return with(settings.with(feature));
  }

  public SearchScope withWindow(int slots) {
    return with(new GroupSettings(settings.features(), slots, settings.changes()));
  }

  /** A copy in which the operator may request these members, one list after the other. */
  public SearchScope withChanges(List<List<Integer>> changes) {
    return with(new GroupSettings(settings.features(), settings.window(), changes))
        .with(Allowance.CHANGE, Math.max(0, changes.size() - opening.count(Stimulus.Kind.CHANGE)));
  }

  private SearchScope with(GroupSettings changed) {
    return new SearchScope(members, limits, targets, changed, opening);
  }

  SearchScope only(Allowance allowance, Integer... ids) {
    Map<Allowance, List<Integer>> changed = new EnumMap<>(targets);
    changed.put(allowance, List.of(ids));
    return new SearchScope(members, limits, changed, settings, opening);
  }

  SearchScope after(Opening played) {
    return new SearchScope(members, limits, targets, settings, played);
  }

  int limit(Allowance allowance) {
    return limits.getOrDefault(allowance, 0);
  }

  boolean mayHappenTo(int member, Allowance allowance) {
    List<Integer> only = targets.get(allowance);
    return only == null || only.contains(member);
  }

  /** The number of nodes: the members, and those that a change adds. */
  int nodes() {
    return settings.nodes(members);
  }

  static String name(int member) {
    return "S" + member;
  }

  static String names(List<Integer> members) {
    return members.stream().map(SearchScope::name).collect(Collectors.joining(" "));
  }

  @Override
  public String toString() {
    List<String> words = new ArrayList<>(List.of("members " + members));
    limits.forEach((allowance, count) -> {
      if (allowance.isCommon() || (count > 0 && allowance != Allowance.CHANGE)) {
        List<Integer> only = targets.get(allowance);
        String where = only == null ? "" : " at " + names(only);
        words.add(allowance.word() + " " + (count == ANY ? "any" : count) + where);
      }
    });
    words.addAll(settings.words());
    return String.join(", ", words);
  }
}
