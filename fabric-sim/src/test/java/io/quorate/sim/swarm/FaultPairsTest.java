package io.quorate.sim.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultKinds;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No kind of fault keeps another kind out of the drawn schedules. */
@Tag("slow")
final class FaultPairsTest {

  private static final int SEEDS_MAX = 20_000;

  /** Kinds that are aimed, last for a whole run, or belong to plain networks. */
  private static final List<String> ELSEWHERE =
      List.of("messages", "frames", "servers", "disturb", "reload", "controller-delay");

  @Test
  void everyTwoKindsMeetInSomeSchedule() {
    Fabric fabric = TestFabrics.shipped("wan-three-standby");
    Set<String> missing =
        pairs(
            FaultKinds.ALL.stream()
                .filter(each -> !ELSEWHERE.contains(each.word()))
                .filter(each -> each.type() != Fault.OneWayDelay.class)
                .map(each -> each.type().getSimpleName()));

    for (int seed = 0; seed < SEEDS_MAX && !missing.isEmpty(); seed++) {
      missing.removeAll(
          pairs(
              Swarm.draw(fabric, new SeededRandom(seed), 0, 1_000_000_000).faults().stream()
                  .map(each -> each.fault().getClass().getSimpleName())));
    }

    assertThat(missing).isEmpty();
  }

  private static Set<String> pairs(Stream<String> kinds) {
    List<String> names = kinds.distinct().toList();
    Set<String> pairs = new TreeSet<>();
    names.forEach(one -> names.forEach(other -> pairs.add(one + " beside " + other)));
    return pairs;
  }
}
