package io.quorate.fabric.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.run.Scenario;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class FabricScenariosTest {
  private static final long DURATION_NS = 400_000_000;
  private static final Fabric FABRIC = TestFabrics.shipped("wan-three-kv");

  private static FabricScenarios scenarios() {
    return new FabricScenarios(
        FABRIC, Workload.DEFAULT, DURATION_NS, ProvidedStore.orProtocol(FABRIC, Workload.DEFAULT));
  }

  @Tag("long")
  @Test
  void aSeedHasTheSameScenarioWhicheverSeedsCameBefore() {
    FabricScenarios upwards = scenarios();
    FabricScenarios downwards = scenarios();

    List<Scenario> inOrder = LongStream.rangeClosed(2, 7).mapToObj(upwards).toList();
    List<Scenario> reversed =
        LongStream.rangeClosed(-7, -2).map(seed -> -seed).parallel().mapToObj(downwards).toList();

    assertThat(reversed.reversed()).isEqualTo(inOrder);
    assertThat(inOrder)
        .flatMap(each -> each.faults().faults())
        .anyMatch(each -> each.fault() instanceof Fault.Messages);
  }
}
