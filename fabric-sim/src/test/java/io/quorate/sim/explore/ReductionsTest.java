package io.quorate.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.switchprogram.GroupInvariant;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reductions change neither a verdict nor the length of a shortest run. */
final class ReductionsTest {

  private static final List<SearchScope> SCOPES =
      List.of(
          new SearchScope(3, 1, 1, 0, 0, 1, 0),
          new SearchScope(2, 1, 0, 1, 0, 0, 0),
          new SearchScope(2, 1, 1, 0, 0, 0, 1),
          new SearchScope(3, 1, 0, 0, 0, 0, 1),
          new SearchScope(2, 2, 0, 0, 0, 0, 0),
          new SearchScope(2, 1, 1, 0, 1, 0, 0),
          new SearchScope(3, 1, 1, 0, SearchScope.ANY, 0, 0));

  /** A protocol whose every step is drawn from a seed, its state and its input. */
  private static final class Arbitrary implements OrderingProtocol {
    private final long seed;
    private ProtocolNode node;
    private int state;
    private boolean hasDecided;

    Arbitrary(long seed) {
      this.seed = seed;
    }

    @Override
    public void start(ProtocolNode started, List<byte[]> saved) {
      node = started;
      state = saved.isEmpty() ? 0 : saved.getLast()[0];
    }

    @Override
    public void tick() {
      node.send(node.id() % node.members() + 1, new byte[] {(byte) state});
    }

    /** Only small numbers are passed on, and they grow, so every run ends. */
    @Override
    public void receive(int from, byte[] frame) {
      int hops = from == ProtocolNode.CLIENT ? 0 : frame.length;
      SeededRandom random =
          new SeededRandom(seed).split(node.id() + " " + state + " " + from + " " + frame[0]);
      state = random.nextInt(12);
      if (hops > 1 && random.chance(0.01)) {
        throw new IllegalStateException("drawn");
      }
      for (int act = 0; act < 3; act++) {
        if (hops < 3 && random.chance(hops == 0 ? 0.7 : 0.15)) {
          byte[] next = new byte[hops + 1];
          next[0] = (byte) random.nextInt(3);
          node.send(1 + random.nextInt(node.members()), next);
        } else if (random.chance(0.15)) {
          node.save(new byte[] {(byte) state});
        }
      }
      if (!hasDecided && random.chance(0.03)) {
        hasDecided = true;
        node.decided(0, from == ProtocolNode.CLIENT ? frame : new byte[0]);
      }
    }
  }

  private static Explored run(Explorer explorer, boolean reduces) {
    Explored explored =
        explorer.run(reduces, Budget.unlimitedTime().withMemoryBytes(50 << 20), _ -> {});
    assertThat(explored.ending()).isEqualTo(Explored.Ending.COMPLETE);
    return explored;
  }

  private static int length(Explored explored) {
    ShortestRun found = explored.counterexample();
    return found == null ? 0 : found.steps();
  }

  @Tag("long")
  @Test
  void arbitraryProtocolsGetTheSameVerdictAndLength() {
    Map<String, Integer> verdicts = new TreeMap<>();
    for (int i = 0; i < 140; i++) {
      long seed = i;
      SearchScope scope = SCOPES.get(i % SCOPES.size());
      GroupInvariant<Arbitrary, Boolean> apart =
          new GroupInvariant<>("apart", each -> each.state == 7, all -> !all.get(0) || !all.get(1));
      Explorer explorer =
          Explorer.ofProtocol(
              scope,
              () -> new Arbitrary(seed),
              seed % 3 == 0 ? List.of(apart) : List.of(),
              Map.of());

      Explored reduced = run(explorer, true);

      assertThat(length(reduced))
          .as("seed %d, %s", seed, scope)
          .isEqualTo(length(run(explorer, false)));
      ShortestRun found = reduced.counterexample();
      verdicts.merge(found == null ? "none" : found.violation().invariant(), 1, Integer::sum);
    }
    assertThat(verdicts)
        .containsOnlyKeys("none", "agreement", "apart", "no assertion fails, nothing is thrown");
  }

  /** Each of its time-outs is silent, and leads to a new state. */
  private static final class Brooding implements OrderingProtocol {
    private ProtocolNode node;
    private int timeouts;

    @Override
    public void start(ProtocolNode started, List<byte[]> saved) {
      node = started;
    }

    @Override
    public void tick() {
      if (++timeouts == 20) {
        node.send(1, new byte[0]);
      } else {
        node.save(new byte[0]);
      }
    }

    @Override
    public void receive(int from, byte[] frame) {
      throw new IllegalStateException("late");
    }
  }

  @Test
  void silentStepsWithoutEndHideNoViolation() {
    SearchScope scope = new SearchScope(1, 0, 0, 0, 0, SearchScope.ANY, 0);

    assertThat(length(run(Explorer.ofProtocol(scope, Brooding::new, List.of(), Map.of()), true)))
        .isEqualTo(21);
  }

  @Tag("slow")
  @Test
  void theReplicaHasFewerStatesAndTheSameVerdict() {
    Explorer explorer =
        Explorer.ofReplicas(
            new SearchScope(3, 1, 0, 0, 0, 1, 0).with(GroupSettings.Feature.ALL_VOTES));

    Explored reduced = run(explorer, true);
    Explored whole = run(explorer, false);

    assertThat(reduced.counterexample()).isNull();
    assertThat(whole.counterexample()).isNull();
    assertThat(reduced.extent().states()).isBetween(100, whole.extent().states() / 5);
  }

  @Tag("slow")
  @Test
  void aSearchEndsWhenItsMemoryIsSpent() {
    Explored explored =
        Explorer.ofReplicas(new SearchScope(3, 2, 1, 0, 0, 1, 1))
            .run(false, Budget.unlimitedTime().withMemoryBytes(1), _ -> {});

    assertThat(explored.report().text())
        .contains("unknown, out of memory; no violation in any run of up to");
  }

  @Test
  void aHeapThatIsFullBeforeTheBudgetIsSpentEndsItAlike() {
    Explored explored =
        Explorer.ofReplicas(new SearchScope(3, 1, 0, 0, 0, 1, 0))
            .run(
                false,
                Budget.unlimitedTime(),
                extent -> {
                  if (extent.depth() == 3) {
                    throw new OutOfMemoryError();
                  }
                });

    assertThat(explored.report().text())
        .contains("unknown, out of memory; no violation in any run of up to 2 steps");
  }
}
