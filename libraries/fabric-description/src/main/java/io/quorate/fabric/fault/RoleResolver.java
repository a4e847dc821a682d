package io.quorate.fabric.fault;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which member a fault hits if its target is a role, such as {@code leader}. Simulated and
 * live runs pass every fault through this class when the fault is due.
 */
public final class RoleResolver {
  private final Fabric fabric;
  private final long seed;
  private final Function<PaxosGroup, GroupRoles> observer;

  /**
   * The faults that are postponed because their target, such as {@code leader}, does not exist yet.
   * Holds their indexes in the schedule, oldest first.
   */
  private final SequencedSet<Integer> waiting = new LinkedHashSet<>();

  /** The members that each active fault has hit, by the fault's index in the schedule. */
  private final Map<Integer, List<String>> suffering = new TreeMap<>();

  private @Nullable String previous;

  /**
   * Creates the object that decides, during one run, which members are hit by faults that target a
   * role such as {@code leader}.
   *
   * @param seed the random seed for choosing among the followers
   * @param observer returns a group's current leader and followers; called only if a fault needs
   *     them
   */
  public RoleResolver(Fabric fabric, long seed, Function<PaxosGroup, GroupRoles> observer) {
    this.fabric = fabric;
    this.seed = seed;
    this.observer = observer;
  }

  /**
   * Returns the fault with members' names in place of roles such as {@code leader}. The caller must
   * inject that fault now. Returns null if no member has the role yet; the caller then retries
   * later.
   *
   * @param place the fault's index in its schedule
   */
  public @Nullable Fault begin(int place, Fault fault) {
    RoleChoices choices = new RoleChoices(fabric, fault);
    RoleChoices.Choice choice =
        choices.words().isEmpty()
            ? new RoleChoices.Choice(fault, choices.namedMembers().stream().limit(1).toList())
            : choose(place, choices);
    if (choice == null) {
      return null;
    }
    waiting.remove(place);
    if (!choice.holders().isEmpty()) {
      previous = choice.holders().getFirst();
    }
    if (!fault.isInstant()) {
      suffering.put(place, choice.holders());
    }
    return choice.fault();
  }

  public boolean hasRoles(Fault fault) {
    return !new RoleChoices(fabric, fault).words().isEmpty();
  }

  /**
   * Records that the fault with this index in the schedule has ended, so that the members which it
   * hit no longer count as faulty when later faults choose their targets.
   */
  public void end(int place) {
    suffering.remove(place);
  }

  private RoleChoices.@Nullable Choice choose(int place, RoleChoices choices) {
    waiting.add(place);
    if (choices.has(Role.Kind.PREVIOUS) && waiting.getFirst() != place) {
      // This fault targets the member that the previous fault hit, but an earlier fault is still
      // waiting for its own target.
      return null;
    }
    Map<Integer, GroupRoles> seen = new TreeMap<>();
    Function<PaxosGroup, GroupRoles> once =
        group -> seen.computeIfAbsent(group.id(), _ -> observer.apply(group));
    List<String> named = new ArrayList<>(choices.namedMembers());
    if (previous != null && choices.has(Role.Kind.PREVIOUS)) {
      named.add(previous);
    }
    List<RoleChoices.Choice> found =
        choices.among(role ->
            switch (role.kind()) {
              case LEADER ->
                  Stream.ofNullable(once.apply(role.groups().getFirst()).leader()).toList();
              case FOLLOWER -> ranked(once.apply(role.groups().getFirst()).followers(), named);
              case PREVIOUS -> Stream.ofNullable(previous).toList();
            });
    return found.isEmpty() ? null : found.getFirst();
  }

  /**
   * Orders the followers by preference as a fault's target. A follower comes last if the fault
   * already names it, or if another active fault has hit it.
   */
  private List<String> ranked(List<String> followers, List<String> named) {
    List<String> ranked = new ArrayList<>(followers);
    Collections.rotate(ranked, Long.hashCode(seed));
    ranked.sort(
        Comparator.<String, Boolean>comparing(named::contains).thenComparing(this::suffers));
    return ranked;
  }

  private boolean suffers(String member) {
    return suffering.values().stream().anyMatch(members -> members.contains(member));
  }
}
