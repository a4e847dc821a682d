package io.quorate.sim.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Scenes about what members hold, and about who votes. */
final class StorageScenariosTest {

  private static final int SEEDS = 700;
  private static final long END_NS = 600_000_000;

  private static List<List<TimedFault>> scenes(String name, int windowSlots) {
    Fabric fabric = TestFabrics.shipped(name);
    Fabric small =
        fabric.with(
            fabric
                .group()
                .turned(
                    10,
                    60,
                    120,
                    15,
                    windowSlots,
                    fabric.group().quorums(),
                    fabric.group().limits(),
                    fabric.group().reads()),
            fabric.mtuBytes());
    return LongStream.range(0, SEEDS)
        .mapToObj(seed -> {
          FaultRandom dice = new FaultRandom(new SplittableRandom(seed));
          return new StorageScenarios(small, new Targets(small, dice), dice, 0, END_NS).draw();
        })
        .filter(scene -> !scene.isEmpty())
        .toList();
  }

  private static boolean has(List<TimedFault> scene, Class<? extends Fault> kind) {
    return scene.stream().map(TimedFault::fault).anyMatch(kind::isInstance);
  }

  @Test
  void eachIsDrawnWhereWindowsAreSmall() {
    List<List<TimedFault>> scenes = scenes("leaf-spine-five-kv", 8);

    assertThat(scenes).hasSizeBetween(SEEDS / 4, SEEDS / 2);
    assertThat(scenes).anyMatch(scene -> has(scene, Fault.SlowDisk.class));
    assertThat(scenes).anyMatch(scene -> has(scene, Fault.HandOver.class));
    assertThat(scenes).anyMatch(scene -> has(scene, Fault.DiskSetBack.class));
    assertThat(scenes).anyMatch(scene -> has(scene, Fault.Delay.class));
  }

  @Test
  void whereTheyAreLargeOnlyWhoIsSetBackMatters() {
    assertThat(scenes("wan-three-kv", 4096))
        .isNotEmpty()
        .allMatch(scene -> has(scene, Fault.DiskSetBack.class));
  }

  /** A witness that remembers stays until it was asked; one that restarted, until the catch-up. */
  @Test
  void whoKnowsThatADiskIsOldIsThereForLongEnough() {
    for (List<TimedFault> scene : scenes("wan-three-kv", 4096)) {
      TimedFault setBack =
          scene.stream()
              .filter(timed -> timed.fault() instanceof Fault.DiskSetBack)
              .findFirst()
              .orElseThrow();
      boolean isPowerCut =
          scene.stream()
              .anyMatch(
                  timed -> timed.fault() instanceof Fault.Crash && timed.atNs() < setBack.endNs());
      assertThat(scene)
          .filteredOn(timed -> timed.fault() instanceof Fault.Crash)
          .filteredOn(timed -> timed.atNs() >= setBack.endNs())
          .allSatisfy(gone ->
              assertThat(gone.atNs() - setBack.endNs())
                  .isBetween(
                      isPowerCut ? 120_000_000L : 2_000_000L, isPowerCut ? END_NS : 15_000_000L));
    }
  }

  @Test
  void aGroupWithAReserveGrowsAndShrinks() {
    Fabric fabric = TestFabrics.shipped("wan-three-standby");
    List<List<TimedFault>> scenes =
        LongStream.range(0, SEEDS)
            .mapToObj(seed -> {
              FaultRandom dice = new FaultRandom(new SplittableRandom(seed));
              Targets targets = new Targets(fabric, dice);
              return new ReconfigurationScenario(fabric.group(), targets, dice, 0, END_NS).draw();
            })
            .filter(scene -> !scene.isEmpty())
            .toList();

    assertThat(scenes)
        .hasSizeBetween(SEEDS / 6, SEEDS / 3)
        .allSatisfy(scene ->
            assertThat(scene)
                .filteredOn(timed -> timed.fault() instanceof Fault.Reconfigure)
                .hasSizeGreaterThan(1));
  }
}
