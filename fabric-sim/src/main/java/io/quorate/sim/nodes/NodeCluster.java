package io.quorate.sim.nodes;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.model.Model;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.GroupRoles;
import io.quorate.node.Group;
import io.quorate.node.Stamp;
import io.quorate.sim.SwitchFaults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A user's state machine in a node for each member of the fabric's group, with clients and an
 * operator. The group's acceptors are the founders; the other nodes wait to be added.
 */
public final class NodeCluster {

  /** Advances virtual time. */
  public interface Waiting {

    /** Runs until the condition holds. Returns false if the run has ended first, or fails now. */
    boolean until(BooleanSupplier condition, Supplier<String> otherwise);

    default boolean until(BooleanSupplier condition, String otherwise) {
      return until(condition, () -> otherwise);
    }
  }

  /** How long a step of the recovery waits for listed requests that are not yet due. */
  private static final long LISTED_WAIT_NS = 1_000_000_000;

  private static final int BREAKS_ONE_IN = 4;

  private final ClusterContext context;
  private final SeededRandom breakages;
  private final boolean breaksMachines;
  private final Ledger ledger;
  private final List<Computer> computers;
  private final NodeAddresses addresses;
  private final NodeOperator operator;
  private final List<NodeClient> clients = new ArrayList<>();

  /** The nodes that have returned a command's result in the current step. */
  private final Set<Computer> serving = new LinkedHashSet<>();

  /**
   * Builds the cluster. Nothing runs before {@link #start}.
   *
   * @throws IllegalArgumentException if a member's switch has no service host
   */
  public NodeCluster(ClusterContext context) {
    this.context = context;
    this.breakages = context.random().split("machines that throw");
    this.breaksMachines = breakages.nextInt(BREAKS_ONE_IN) == 0;
    this.ledger = new Ledger(context);
    this.addresses = new NodeAddresses(context);
    this.computers =
        context.group().members().stream()
            .map(name -> new Computer(name, context, ledger, addresses, () -> mayMove(name)))
            .toList();
    this.operator = new NodeOperator(context, computers, addresses);
    for (int process = 0; process < context.workload().processesPerClient(); process++) {
      clients.add(new NodeClient(process, context, operator, ledger, serving::add));
    }
    if (context.program() != null) {
      context.program().begin(context);
    }
  }

  /** Nobody restarts a node with an empty disk whose file is out of date, so none may arise. */
  private boolean mayMove(String name) {
    return ledger.size() > 0
        && computers.stream()
            .noneMatch(each -> !each.toString().equals(name) && each.mayLackTheGroup());
  }

  /** What faults act on, by the names of the switches. */
  public Map<String, SwitchFaults> faultTargets() {
    Map<String, SwitchFaults> targets = new LinkedHashMap<>(context.network().fabric().switches());
    computers.forEach(each -> targets.put(each.toString(), each));
    if (context.program() != null) {
      targets.putAll(context.program().faultTargets());
    }
    return targets;
  }

  /** Returns the current leader and followers, according to the running nodes that may vote. */
  public GroupRoles roles() {
    Map<Integer, Integer> trusted = new LinkedHashMap<>();
    for (Computer each : computers) {
      if (each.isUp() && each.status().voters().contains(each.id())) {
        trusted.put(each.id(), each.status().leader());
      }
    }
    return GroupRoles.reported(context.group(), trusted, computers.size() / 2 + 1);
  }

  /** In some runs, a machine throws soon after some of the faults have begun. */
  public void faultBegan() {
    if (breaksMachines && breakages.nextBoolean()) {
      operator.any(breakages).ifPresent(Computer::breakMachine);
    }
  }

  public void reconfigure(Fault.Reconfigure requested) {
    operator.change(requested.change());
  }

  /**
   * Starts the nodes. The configured leader takes over as soon as it can, and then the clients
   * start.
   */
  public void start() {
    computers.forEach(Computer::powerOn);
    operator.start();
    int leader = context.group().node(context.group().leader());
    repeat(
        computers.get(leader - 1),
        group -> group.transferLeadership(leader),
        () -> {
          clients.forEach(NodeClient::start);
          new Stranger(context).perhapsStart(computers, addresses);
        });
  }

  /**
   * After healing: requires that every member serves, restarts all of them from snapshots that were
   * written under load, requires the same again, and waits until all have caught up.
   */
  public void requireRecovery(Waiting waiting) {
    clients.forEach(NodeClient::goOn);
    if (serves(waiting, "healing")
        && restartsFromSnapshots(waiting)
        && serves(waiting, "the restart from snapshots")) {
      clients.forEach(NodeClient::stop);
      var _ =
          waiting.until(
                  () -> clients.stream().allMatch(NodeClient::isIdle), "a request did not end")
              && waiting.until(
                  () -> operator.wanted().stream().allMatch(Computer::isCaughtUp),
                  "a member did not catch up")
              && finishesProgram(waiting);
    }
  }

  private boolean finishesProgram(Waiting waiting) {
    NodeProgram program = context.program();
    return program == null
        || waiting.until(
            () -> program.unfinished().isEmpty(), () -> program.unfinished().orElse(""));
  }

  private boolean serves(Waiting waiting, String after) {
    if (!waiting.until(operator::isSettled, "the members did not all vote after " + after)) {
      return false;
    }
    serving.clear();
    long endNs = context.simulator().nowNs() + LISTED_WAIT_NS;
    return waiting.until(
        () -> serving.containsAll(operator.wanted()) || hasListEnded(endNs),
        "not every member answered a command after " + after);
  }

  /** Listed requests need not reach every member, so they only have to end. */
  private boolean hasListEnded(long endNs) {
    boolean isLate = context.simulator().nowNs() >= endNs;
    return context.workload().listed() != null
        && clients.stream().allMatch(each -> each.isIdle() && (isLate || each.isDone()));
  }

  private boolean restartsFromSnapshots(Waiting waiting) {
    List<Computer> left = new ArrayList<>(operator.wanted());
    operator.wanted().forEach(each -> repeat(each, Group::snapshot, () -> left.remove(each)));
    boolean written = waiting.until(left::isEmpty, "not every member wrote a snapshot");
    if (written) {
      operator.wanted().forEach(Computer::reboot);
    }
    return written;
  }

  /** Repeats a request at a node until it succeeds there. */
  private void repeat(
      Computer node, Function<Group, CompletableFuture<Void>> request, Runnable onSuccess) {
    Runnable later =
        () ->
            context
                .simulator()
                .after(context.group().tickNs(), () -> repeat(node, request, onSuccess));
    if (node.isUp()) {
      node.request(request, (_, failure) -> (failure == null ? onSuccess : later).run());
    } else {
      later.run();
    }
  }

  /** What each member reports, on indented lines. */
  public String describe() {
    return operator.describe();
  }

  /** The requests so far, client by client. */
  public List<ListedRequest> requests() {
    return clients.stream().flatMap(each -> each.made().stream()).toList();
  }

  public long answered() {
    return clients.stream().mapToLong(NodeClient::answered).sum();
  }

  public long retries() {
    return clients.stream().mapToLong(NodeClient::retries).sum();
  }

  public long commands() {
    return ledger.size();
  }

  /** Snapshots that members have restored. */
  public long restores() {
    return ledger.restores();
  }

  /** Those of the restores that replaced the older state of a member that lagged. */
  public long catchUps() {
    return ledger.catchUps();
  }

  /** The model for the history so far. */
  public Model<?> model() {
    if (context.program() != null) {
      return context.program().model();
    }
    List<Stamp> stamps = ledger.stamps();
    OwnMachine machine = context.machine();
    return machine.withCopies(() -> new ReplayedStamps(machine.machine(), stamps)).model();
  }
}
