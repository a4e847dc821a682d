package io.quorate.sim.explore;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.switchprogram.GroupInvariant;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.sim.explore.Explored.Ending;
import io.quorate.spi.OrderingProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Explores one protocol in one scope, on the calling thread. */
public final class Explorer {

  /**
   * How far an exploration has come.
   *
   * @param states of the whole group
   * @param memberStates different states of single members
   * @param depth every run of so many steps has been checked
   */
  public record Extent(int states, int memberStates, int depth, long bytes, long elapsedNs) {}

  private final SearchScope scope;
  private final IntFunction<Actor> actors;
  private final Past past;
  private final Spending spending;

  /** The search of replicas begins when the messages of the first start have all arrived. */
  private final boolean isOfReplicas;

  private Explorer(SearchScope scope, IntFunction<Actor> actors, Past past, boolean isOfReplicas) {
    this.scope = scope;
    this.actors = actors;
    this.past = past;
    this.isOfReplicas = isOfReplicas;
    this.spending = new Spending(scope);
  }

  /**
   * Explores the shipped replica, in a group whose first member leads.
   *
   * @throws IllegalArgumentException if the scope's options contradict each other
   */
  public static Explorer ofReplicas(SearchScope scope) {
    scope.requireConsistent();
    GroupSettings settings = scope.settings();
    List<ReplicaConfig> configs =
        IntStream.rangeClosed(1, scope.nodes())
            .mapToObj(id -> settings.config(id, scope.members()))
            .toList();
    Past past = new PaxosPast(configs.getFirst().initial(), settings.window());
    return new Explorer(scope, id -> new ReplicaActor(scope, configs.get(id - 1)), past, true);
  }

  /** Explores a user's protocol from its first start. */
  public static <P extends OrderingProtocol> Explorer ofProtocol(
      SearchScope scope,
      Supplier<? extends P> protocols,
      List<GroupInvariant<P, ?>> invariants,
      Map<String, String> settings) {
    return new Explorer(
        scope,
        id -> new ProtocolActor<>(id, scope.members(), protocols, invariants, settings),
        new ProtocolPast(scope.members(), invariants),
        false);
  }

  /**
   * Runs until every state is visited, a shortest violation is found, or the budget is spent.
   *
   * @param reduces false to visit every state, and not only those that can change the verdict
   * @throws IllegalArgumentException if a member holds an object whose state cannot be read
   * @throws IllegalStateException if a violation does not repeat
   */
  public Explored run(boolean reduces, Budget budget, Consumer<Extent> progress) {
    Extent[] last = {new Extent(0, 0, 0, 0, 0)};
    try {
      return search(reduces, budget, progress.andThen(extent -> last[0] = extent));
    } catch (OutOfMemoryError spent) {
      // The budget is held against an estimate. All that the search had is garbage here.
      return new Explored(scope, last[0], Ending.OUT_OF_MEMORY, null, null);
    }
  }

  private Explored search(boolean reduces, Budget budget, Consumer<Extent> progress) {
    long beganNs = budget.clockNs().getAsLong();
    LocalStates locals = new LocalStates(actors);
    StateSpace space = new StateSpace(scope, spending, locals, reduces);
    FirstState first = new FirstState(scope, locals, past, isOfReplicas);
    List<Stimulus> run = new ArrayList<>(first.run());
    if (first.isBroken()) {
      ShortestRun atStart = ShortestRun.of(scope, locals, past, run, 0);
      return new Explored(
          scope, new Extent(0, locals.size(), 0, 0, 0), Ending.COMPLETE, null, atStart);
    }
    StateSearch search = new StateSearch(space, space.initial(first));
    Supplier<Extent> extent =
        () ->
            new Extent(
                search.size(),
                locals.size(),
                search.depth(),
                search.bytes(),
                budget.clockNs().getAsLong() - beganNs);
    boolean isComplete = search.run(() -> goesOn(extent.get(), budget, progress));
    Extent reached = extent.get();
    boolean isLate = reached.elapsedNs() >= budget.timeNs() || budget.cancelled().getAsBoolean();
    Ending ending =
        isComplete ? Ending.COMPLETE : isLate ? Ending.OUT_OF_TIME : Ending.OUT_OF_MEMORY;
    List<Stimulus> steps = search.violation();
    if (steps == null) {
      return new Explored(scope, reached, ending, isOfReplicas ? space.reached() : null, null);
    }
    run.addAll(steps);
    return new Explored(
        scope, reached, ending, null, ShortestRun.of(scope, locals, past, run, steps.size()));
  }

  private static boolean goesOn(Extent extent, Budget budget, Consumer<Extent> progress) {
    progress.accept(extent);
    return extent.elapsedNs() < budget.timeNs()
        && extent.bytes() < budget.memoryBytes()
        && !budget.cancelled().getAsBoolean();
  }
}
