package io.quorate.fabric.fault;

import io.quorate.fabric.Fabric;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists the ways to replace a fault's roles, such as {@code leader}, by the names of members. */
public final class RoleChoices {
  /**
   * Limits the search for members to assign to a fault's targets. The combinations are too many to
   * try if a fault targets many followers of a large group.
   */
  private static final int STEPS_MAX = 10_000;

  /**
   * One way to resolve a fault's roles, such as {@code leader}: the resulting fault, and the
   * members that were chosen.
   */
  record Choice(Fault fault, List<String> holders) {}

  private final Fabric fabric;
  private final Fault fault;
  private final FaultTargets targets;
  private final List<String> written;

  public RoleChoices(Fabric fabric, Fault fault) {
    this.fabric = fabric;
    this.fault = fault;
    this.targets = new FaultTargets(fabric);
    this.written = targets.of(fault);
  }

  /**
   * Returns the fault's targets that are roles, such as {@code leader}, as the schedule spells
   * them.
   */
  public List<String> words() {
    return written.stream().filter(name -> role(name) != null).toList();
  }

  boolean has(Role.Kind kind) {
    return written.stream()
        .map(this::role)
        .filter(Objects::nonNull)
        .anyMatch(role -> role.kind() == kind);
  }

  /** Returns the Paxos members that the fault targets by name, such as S1, rather than by role. */
  List<String> namedMembers() {
    return written.stream()
        .filter(name ->
            fabric.services().stream().anyMatch(each -> each.group().members().contains(name)))
        .toList();
  }

  private @Nullable Role role(String name) {
    return fault instanceof Fault.Reconfigure change
        ? Role.parse(name, fabric, change.group())
        : Role.parse(name, fabric);
  }

  /**
   * Expands roles such as {@code leader} into faults that cover every switch and link that might be
   * hit, so that a run can prepare these in advance. A fault without roles is returned unchanged.
   */
  public List<Fault> reach() {
    if (words().isEmpty()) {
      return List.of(fault);
    } else if (fault instanceof Fault.Partition sides) {
      return List.of(
          new Fault.Partition(widened(sides.from()), widened(sides.to()), sides.oneWay()));
    }
    return among(Role::members).stream().map(Choice::fault).distinct().toList();
  }

  private List<String> widened(List<String> side) {
    List<String> all = new ArrayList<>();
    for (String name : side) {
      Role role = role(name);
      all.addAll(role == null ? List.of(name) : role.members());
    }
    return all;
  }

  /**
   * Lists the valid assignments of members to the fault's roles, such as {@code follower}. {@code
   * holders} gives each role's candidates in order of preference, and the result keeps that order.
   */
  List<Choice> among(Function<Role, List<String>> holders) {
    Search search = new Search(holders);
    search.extend();
    return search.found;
  }

  /** A backtracking search that assigns a member to each role in the fault, from left to right. */
  private final class Search {
    final List<Choice> found = new ArrayList<>();
    private final Function<Role, List<String>> holders;
    private final List<String> names = new ArrayList<>();
    private final List<String> chosen = new ArrayList<>();
    private int steps;

    Search(Function<Role, List<String>> holders) {
      this.holders = holders;
    }

    void extend() {
      if (names.size() == written.size()) {
        targets
            .replace(fault, names)
            .ifPresent(each -> found.add(new Choice(each, List.copyOf(chosen))));
        return;
      }
      String name = written.get(names.size());
      Role role = role(name);
      if (role == null) {
        extendBy(name);
        return;
      }
      for (String member : holders.apply(role)) {
        boolean isTaken = role.kind() == Role.Kind.FOLLOWER && chosen.contains(member);
        if (!isTaken && steps++ < STEPS_MAX) {
          chosen.add(member);
          extendBy(member);
          chosen.removeLast();
        }
      }
    }

    private void extendBy(String name) {
      names.add(name);
      extend();
      names.removeLast();
    }
  }
}
