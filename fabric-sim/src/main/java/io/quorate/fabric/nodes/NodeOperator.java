package io.quorate.fabric.nodes;

import io.quorate.fabric.fault.Change;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.node.Group;
import io.quorate.node.GroupStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds and removes nodes until the group has the members that the schedule requests. A lost disk is
 * left to the group, which is told of new addresses.
 */
final class NodeOperator {

  private static final int POLL_TICKS = 10;

  private final ClusterContext context;
  private final List<Computer> computers;
  private final NodeAddresses addresses;
  private Set<Integer> wanted;

  /** The computers include the spare ones. */
  NodeOperator(ClusterContext context, List<Computer> computers, NodeAddresses addresses) {
    this.context = context;
    this.addresses = addresses;
    this.computers = computers;
    this.wanted = new TreeSet<>(context.group().nodes(context.group().acceptors()));
  }

  List<Computer> wanted() {
    return computers.stream().filter(each -> wanted.contains(each.id())).toList();
  }

  /** A computer that is up, and that is or will be a member, or believes so. */
  Optional<Computer> any(SeededRandom random) {
    List<Computer> up =
        computers.stream()
            .filter(
                each ->
                    each.isUp()
                        && (wanted.contains(each.id())
                            || each.status().voters().contains(each.id())))
            .toList();
    return up.isEmpty() ? Optional.empty() : Optional.of(up.get(random.nextInt(up.size())));
  }

  /** The computer of a member, if it is up. */
  Optional<Computer> named(String member) {
    return computers.stream()
        .filter(each -> each.isUp() && each.toString().equals(member))
        .findFirst();
  }

  /** True if the wanted members are up, and all know that exactly they vote. */
  boolean isSettled() {
    List<Integer> ids = List.copyOf(wanted);
    return wanted().stream()
        .allMatch(
            each ->
                each.isUp()
                    && each.status().voters().equals(ids)
                    && each.status().learners().isEmpty());
  }

  /** Ignores a change that would leave no member. */
  void change(Change change) {
    Set<Integer> next = new TreeSet<>();
    switch (change) {
      case Change.Whole whole -> next.addAll(context.group().nodes(whole.acceptors()));
      case Change.Steps steps -> {
        next.addAll(wanted);
        context.group().nodes(steps.remove()).forEach(next::remove);
        next.addAll(context.group().nodes(steps.add()));
      }
    }
    wanted = next.isEmpty() ? wanted : next;
  }

  void pollLater() {
    context.simulator().after(POLL_TICKS * context.group().tickNs(), this::poll);
  }

  /** Acts on what a leader reports, since a change with an unknown outcome may take effect late. */
  private void poll() {
    for (Computer leader : computers) {
      if (leader.isUp() && leader.status().isLeader()) {
        Optional<Function<Group, CompletableFuture<Void>>> step = nextStep(leader.status());
        if (step.isPresent()) {
          leader.request(step.get(), (_, _) -> pollLater());
          return;
        }
      }
    }
    pollLater();
  }

  private Optional<Function<Group, CompletableFuture<Void>>> nextStep(GroupStatus status) {
    List<Integer> present =
        Stream.concat(status.voters().stream(), status.learners().stream()).toList();
    for (int id : wanted) {
      if (!present.contains(id) || (addresses.isUnrecorded(id) && computers.get(id - 1).isUp())) {
        log("adds", id);
        String address = addresses.of(id);
        return Optional.of(
            group -> group.add(id, address).thenRun(() -> addresses.recorded(id, address)));
      }
    }
    for (int id : present) {
      if (!wanted.contains(id) && status.voters().containsAll(wanted)) {
        log("removes", id);
        return Optional.of(group -> group.remove(id));
      }
    }
    return Optional.empty();
  }

  private void log(String verb, int id) {
    context.log(
        "",
        TraceEvent.Kind.CONFIGURATION,
        () -> "the operator " + verb + " " + computers.get(id - 1));
  }

  /** What the wanted members report, for a run that is stuck. */
  String describe() {
    return wanted().stream().map(each -> "\n    " + each.describe()).collect(Collectors.joining());
  }
}
