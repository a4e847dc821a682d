package io.quorate.fabric.explore;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.explore.Explored.Ending;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.spi.OrderingProtocol;
import java.util.ArrayList;
import java.util.List;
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

  /** True if the search begins when the messages of the first start have all arrived. */
  private final boolean settles;

  private Explorer(SearchScope scope, IntFunction<Actor> actors, Past past, boolean settles) {
    this.scope = scope;
    this.actors = actors;
    this.past = past;
    this.settles = settles;
  }

  /**
   * Explores the shipped replica, in a durable group whose first member leads.
   *
   * @param leanVotes see {@link ReplicaConfig#leanVotes}
   */
  public static Explorer ofReplicas(SearchScope scope, boolean leanVotes) {
    List<ReplicaConfig> configs =
        IntStream.rangeClosed(1, scope.members())
            .mapToObj(id -> ReplicaActor.config(id, scope.members()).withLeanVotes(leanVotes))
            .toList();
    return new Explorer(
        scope, id -> new ReplicaActor(configs.get(id - 1)), new PaxosPast(scope.members()), true);
  }

  /** Explores a user's protocol from its first start. */
  public static <P extends OrderingProtocol> Explorer ofProtocol(
      SearchScope scope, Supplier<? extends P> protocols, List<GroupInvariant<P, ?>> invariants) {
    return new Explorer(
        scope,
        id -> new ProtocolActor<>(id, scope.members(), protocols, invariants),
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
      return new Explored(scope, last[0], Ending.OUT_OF_MEMORY, null);
    }
  }

  private Explored search(boolean reduces, Budget budget, Consumer<Extent> progress) {
    long beganNs = budget.clockNs().getAsLong();
    LocalStates locals = new LocalStates(actors);
    StateSpace space = new StateSpace(scope, locals, reduces);
    List<Stimulus> run = new ArrayList<>();
    int[] initial = space.initial(past, settles, run);
    if (initial == null) {
      ShortestRun atStart = ShortestRun.of(scope.members(), locals, past, run, 0);
      return new Explored(scope, new Extent(0, locals.size(), 0, 0, 0), Ending.COMPLETE, atStart);
    }
    StateSearch search = new StateSearch(space, initial);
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
      return new Explored(scope, reached, ending, null);
    }
    run.addAll(steps);
    return new Explored(
        scope, reached, ending, ShortestRun.of(scope.members(), locals, past, run, steps.size()));
  }

  private static boolean goesOn(Extent extent, Budget budget, Consumer<Extent> progress) {
    progress.accept(extent);
    return extent.elapsedNs() < budget.timeNs()
        && extent.bytes() < budget.memoryBytes()
        && !budget.cancelled().getAsBoolean();
  }
}
