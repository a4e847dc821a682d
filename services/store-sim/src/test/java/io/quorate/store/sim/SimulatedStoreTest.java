package io.quorate.store.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * The store keeps its guarantees under random faults. For a campaign, set the system properties
 * {@code seeds} and {@code firstSeed}.
 */
final class SimulatedStoreTest {
  private static final int SEEDS_USUAL = 12;
  private static final String REPLAY =
      "mvn -pl :store-sim -am test -Dtest=SimulatedStoreTest"
          + " -Dsurefire.failIfNoSpecifiedTests=false -Dseeds=1 -DfirstSeed=%d";

  /** How often the runs have met what they are meant to check. */
  private final Map<String, Long> reached = new TreeMap<>();

  private static long[] seeds() {
    long first = Long.getLong("firstSeed", 0);
    return LongStream.range(first, first + Long.getLong("seeds", SEEDS_USUAL)).toArray();
  }

  @Test
  void inSwitches() {
    for (long seed : seeds()) {
      check(seed, StoreTrial.inSwitches(seed));
    }
    requireReached();
  }

  @Test
  void inNodes() {
    for (long seed : seeds()) {
      StoreInNodes store = new StoreInNodes(seed);
      check(seed, StoreTrial.run(store));
      count("expired leases", store.log().expiries());
      store.watching().forEach(each -> count("events", each.events()));
      store.watching().forEach(each -> count("compacted watches", each.compactions()));
    }
    requireReached();
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    assertThat(StoreTrial.inSwitches(1).digest()).isEqualTo(StoreTrial.inSwitches(1).digest());
    assertThat(StoreTrial.run(new StoreInNodes(1)).digest())
        .isEqualTo(StoreTrial.run(new StoreInNodes(1)).digest());
  }

  private void check(long seed, RunResult result) {
    assertThat(StoreTrial.problems(result)).as(REPLAY, seed).isEmpty();
    count("answers", result.count(Figure.ANSWERED));
    count("elections", result.count(Figure.ELECTIONS));
    count("catch-ups by snapshot", result.count(Figure.SNAPSHOTS));
  }

  private void count(String what, long times) {
    reached.merge(what, times, Long::sum);
  }

  private void requireReached() {
    System.out.println(seeds().length + " seeds: " + reached);
    if (seeds().length >= SEEDS_USUAL) {
      assertThat(reached).allSatisfy((what, times) -> assertThat(times).as(what).isPositive());
    }
  }
}
