package io.quorate.simulations.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The store keeps its guarantees under random faults. For a campaign, set the system properties
 * {@code seeds} and {@code firstSeed}.
 */
@Tag("slow")
final class SimulatedStoreTest {
  private static final int SEEDS_USUAL = 12;
  private static final int FURTHER_SEEDS_MAX = 50;
  private static final String REPLAY =
      "mvn -pl :simulations -am test -Dtest=SimulatedStoreTest"
          + " -Dsurefire.failIfNoSpecifiedTests=false -Dseeds=1 -DfirstSeed=%d";

  /** How often the runs have met what they are meant to check. */
  private final Map<String, Long> reached = new TreeMap<>();

  @Test
  void inSwitches() {
    campaign(seed -> check(seed, StoreTrial.inSwitches(seed)));
  }

  @Test
  void inNodes() {
    campaign(seed -> {
      StoreInNodes store = new StoreInNodes(seed);
      check(seed, StoreTrial.run(store));
      count("expired leases", store.log().expiries());
      store.watching().forEach(each -> count("events", each.events()));
      store.watching().forEach(each -> count("compacted watches", each.compactions()));
    });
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

  /** Unless it is a short one, it goes on until the runs have met everything. */
  private void campaign(LongConsumer run) {
    long first = Long.getLong("firstSeed", 0);
    long seeds = Long.getLong("seeds", SEEDS_USUAL);
    LongStream.range(first, first + seeds).forEach(run);
    for (long done = seeds; seeds >= SEEDS_USUAL && reached.containsValue(0L); done++) {
      assertThat(done)
          .as("seeds to reach all of %s", reached)
          .isLessThan(seeds + FURTHER_SEEDS_MAX);
      run.accept(first + done);
    }
    System.out.println(reached);
  }
}
