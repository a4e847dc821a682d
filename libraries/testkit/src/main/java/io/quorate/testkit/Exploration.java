package io.quorate.testkit;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.cause.CauseText;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.switchprogram.GroupInvariant;
import io.quorate.sim.explore.Explored;
import io.quorate.sim.explore.Explorer;
import io.quorate.sim.explore.SearchScope;
import io.quorate.spi.OrderingProtocol;
import io.quorate.testkit.origin.TestMethod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs a protocol through every order of deliveries, losses, time-outs, crashes and restarts in a
 * small scope, where a {@link Trial} draws some. It checks that members decide the same requests in
 * the same slots, that nothing is thrown, and any {@link #invariant}. See {@code
 * docs/test/explore.md}.
 *
 * {@snippet :
 * Exploration.of(Raft::new).values(1).crashes(1).check();
 * }
 *
 * <p>Each count is for one run of the whole group, and is at most 31. By default there are three
 * members, two values, two time-outs and no faults, so frames from one member to another arrive
 * once and in order. States are compared by reflection, so a protocol needs no {@code equals};
 * fields that are {@code transient} are left out.
 *
 * @param <P> the protocol
 */
public final class Exploration<P extends OrderingProtocol> {

  /** No bound, for every count but members and values. */
  public static final int ANY = SearchScope.ANY;

  private final Supplier<? extends P> protocols;
  private final List<GroupInvariant<P, ?>> invariants = new ArrayList<>();
  private final Map<String, String> settings = new TreeMap<>();
  private int members = 3;
  private int values = 2;
  private int losses;
  private int duplicates;
  private int reorderings;
  private int timeouts = 2;
  private int crashes;
  private boolean reduces = true;
  private Duration limit = Duration.ofMinutes(10);
  private Path directory = Path.of("runs");

  private Exploration(Supplier<? extends P> protocols) {
    this.protocols = protocols;
  }

  /** The supplier returns a new instance at each call, and is called very often. */
  public static <P extends OrderingProtocol> Exploration<P> of(Supplier<? extends P> protocols) {
    return new Exploration<>(protocols);
  }

  /** The size of the group, 1 to 9. */
  public Exploration<P> members(int count) {
    members = count;
    return this;
  }

  /** Requests of clients, each of which reaches any member at any time. */
  public Exploration<P> values(int count) {
    values = count;
    return this;
  }

  /** Frames that are lost. */
  public Exploration<P> losses(int count) {
    losses = count;
    return this;
  }

  /** Frames that arrive again later. */
  public Exploration<P> duplicates(int count) {
    duplicates = count;
    return this;
  }

  /** Frames that overtake others between the same two members. */
  public Exploration<P> reorderings(int count) {
    reorderings = count;
    return this;
  }

  /** How often a member is ticked until it sends, saves, decides or changes its role. */
  public Exploration<P> timeouts(int count) {
    timeouts = count;
    return this;
  }

  /** Crashes, also just before or after a save, each with a restart. */
  public Exploration<P> crashes(int count) {
    crashes = count;
    return this;
  }

  /**
   * Adds an invariant, which is checked after every step.
   *
   * @param view the part of a member that matters, as an immutable value with {@code equals}
   * @param holds gets the view of each member, in the order of their ids; for a member that is
   *     down, its last
   */
  public <V> Exploration<P> invariant(
      String name, Function<? super P, ? extends V> view, Predicate<? super List<V>> holds) {
    invariants.add(new GroupInvariant<P, V>(name, view, holds));
    return this;
  }

  /** Sets what the protocol reads by {@link io.quorate.spi.ProtocolNode#setting}. */
  public Exploration<P> setting(String name, Object value) {
    settings.put(name, value.toString());
    return this;
  }

  /** Also visits the states that cannot change the verdict, to count them. */
  public Exploration<P> withoutReductions() {
    reduces = false;
    return this;
  }

  /** Real time after which the search fails as incomplete; 10 minutes by default. */
  public Exploration<P> within(Duration time) {
    limit = time;
    return this;
  }

  /** The parent of a violation's run directory; {@code runs} by default. */
  public Exploration<P> keptIn(Path parent) {
    directory = parent;
    return this;
  }

  /**
   * Explores the scope, with at most half of the heap.
   *
   * @return the number of states
   * @throws AssertionError with a shortest run to a violation, which is also saved for {@code
   *     quorate view} and {@code explain}; or with how far the search came, if time or memory ran
   *     out
   * @throws IllegalArgumentException if a count is out of range, or the protocol holds an object of
   *     the JDK whose state cannot be read
   */
  public long check() {
    SearchScope scope =
        new SearchScope(members, values, losses, duplicates, reorderings, timeouts, crashes);
    Budget budget = Budget.of(limit).withCancellation(Thread.currentThread()::isInterrupted);
    Explored explored =
        Explorer.<P>ofProtocol(
                scope, protocols, List.copyOf(invariants), Collections.unmodifiableMap(settings))
            .run(reduces, budget, _ -> {});
    if (explored.counterexample() != null) {
      Path place = explored.save(directory.resolve(TestMethod.current().shortName() + "-explored"));
      throw new AssertionError(
          "the exploration found a violation\n"
              + explored.report().plus(RunLines.directory(place)).text()
              + "\n"
              + String.join("\n", CauseText.of(place).steps()));
    }
    if (explored.ending() != Explored.Ending.COMPLETE) {
      throw new InconclusiveTrial(
          "the exploration is incomplete; make the scope smaller, or give it more time or heap\n"
              + explored.report().text(),
          null);
    }
    return explored.extent().states();
  }
}
