package io.quorate.sim.nodes;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.node.Group;
import io.quorate.node.GroupStatus;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds, promotes and removes nodes until the group has the voters and learners that the schedule
 * requests. A lost disk is left to the group, which is told of new addresses.
 */
final class NodeOperator {

  private static final int POLL_TICKS = 10;

  private final ClusterContext context;
  private final List<Computer> computers;
  private final NodeAddresses addresses;
  private Set<Integer> voters;
  private Set<Integer> learners = new LinkedHashSet<>();

  /** A status does not tell a learner that stays one from a voter that is catching up. */
  private final Set<Integer> acceptedLearners = new TreeSet<>();

  /** A request with an unknown outcome may make any of these a learner, even late. */
  private final Set<Integer> formerLearners = new TreeSet<>();

  /** The computers include the spare ones. */
  NodeOperator(ClusterContext context, List<Computer> computers, NodeAddresses addresses) {
    this.context = context;
    this.addresses = addresses;
    this.computers = computers;
    this.voters = new TreeSet<>(context.group().nodes(context.group().acceptors()));
  }

  List<Computer> wanted() {
    return computers.stream().filter(each -> isWanted(each.id())).toList();
  }

  private boolean isWanted(int id) {
    return voters.contains(id) || learners.contains(id);
  }

  /** A computer that is up, and that is or will be a member, or believes so. */
  Optional<Computer> any(SeededRandom random) {
    List<Computer> up =
        computers.stream()
            .filter(each ->
                each.isUp() && (isWanted(each.id()) || each.status().voters().contains(each.id())))
            .toList();
    return up.isEmpty() ? Optional.empty() : Optional.of(up.get(random.nextInt(up.size())));
  }

  /** The computer of a member, if it is up. */
  Optional<Computer> named(String member) {
    return computers.stream()
        .filter(each -> each.isUp() && each.toString().equals(member))
        .findFirst();
  }

  /** True if the wanted members are up, and all know who votes and who learns. */
  boolean isSettled() {
    return acceptedLearners.containsAll(learners)
        && wanted().stream()
            .allMatch(each ->
                each.isUp()
                    && each.status().voters().equals(List.copyOf(voters))
                    && each.status().learners().equals(List.copyOf(learners)));
  }

  /** Ignores a change that would leave no voter. */
  void change(Change change) {
    Set<Integer> voting = new TreeSet<>();
    Set<Integer> learning = new TreeSet<>();
    switch (change) {
      case Change.Whole whole -> {
        voting.addAll(context.group().nodes(whole.acceptors()));
        learning.addAll(context.group().nodes(whole.learners()));
      }
      case Change.Steps steps -> {
        voting.addAll(voters);
        learning.addAll(learners);
        context.group().nodes(steps.remove()).forEach(voting::remove);
        context.group().nodes(steps.remove()).forEach(learning::remove);
        context.group().nodes(steps.learn()).forEach(voting::remove);
        learning.addAll(context.group().nodes(steps.learn()));
        voting.addAll(context.group().nodes(steps.add()));
      }
    }
    if (!voting.isEmpty()) {
      learning.removeAll(voting);
      voters = voting;
      learners = learning;
    }
  }

  void start() {
    pollLater();
    watchDisks();
  }

  /** Has its own timer, because a change of members may wait for the node with the wrong disk. */
  private void watchDisks() {
    computers.forEach(Computer::eraseWrongDisk);
    context.simulator().after(POLL_TICKS * context.group().tickNs(), this::watchDisks);
  }

  private void pollLater() {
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
    for (int id : voters) {
      if (!present.contains(id) || hasMoved(id)) {
        log("adds", id);
        acceptedLearners.remove(id);
        String address = addresses.of(id);
        return Optional.of(
            group -> group.add(id, address).thenRun(() -> addresses.recorded(id, address)));
      }
    }
    for (int id : status.learners()) {
      if (voters.contains(id) && formerLearners.contains(id)) {
        log("promotes", id);
        acceptedLearners.remove(id);
        return Optional.of(group -> group.promote(id));
      }
    }
    for (int id : present) {
      // A voter becomes a learner by way of its removal.
      boolean stays = voters.contains(id) || (isWanted(id) && !status.voters().contains(id));
      if (!stays && status.voters().containsAll(voters)) {
        log("removes", id);
        return Optional.of(group -> group.remove(id));
      }
    }
    return learners.stream()
        .filter(id -> !status.voters().contains(id))
        .filter(id -> !present.contains(id) || !acceptedLearners.contains(id) || hasMoved(id))
        .findFirst()
        .map(this::addLearner);
  }

  private boolean hasMoved(int id) {
    return addresses.isUnrecorded(id) && computers.get(id - 1).isUp();
  }

  private Function<Group, CompletableFuture<Void>> addLearner(int id) {
    log("adds the learner", id);
    formerLearners.add(id);
    String address = addresses.of(id);
    return group ->
        group
            .addLearner(id, address)
            .thenRun(() -> {
              addresses.recorded(id, address);
              acceptedLearners.add(id);
            });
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
