package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.paxos.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No journal repeats what volatile members have ordered while their shared disk was full. */
@Tag("slow")
final class VolatileFullDiskTest {
  private static final long MS = 1_000_000;
  private static final Fabric FABRIC =
      TestFabrics.changed("wan-three-fast", "  tick: 1ms", "  tick: 1ms\n  window: 4");

  /** The duration is over before the habit would fill the disk by itself. */
  private static RunContext fullAfter50Ms(Story story) {
    RunContext run =
        new RunContext(
            story.seed(5).lasting("0.000001s").at("0s", "servers: full-disk").scenario(),
            Outputs.NONE);
    run.start();
    run.simulator.runUntil(50 * MS);
    run.fabric.members(0).forEach(each -> each.fillPacketLogDisk(true));
    return run;
  }

  private static void assertServesWithRoom(RunContext run) {
    long answered = run.counts().answered();
    run.fabric.members(0).forEach(each -> each.fillPacketLogDisk(false));
    for (int steps = 0; steps < 100 && run.counts().answered() < answered + 100; steps++) {
      run.simulator.runUntil(run.simulator.nowNs() + 50 * MS);
    }
    assertThat(run.counts().answered()).isGreaterThanOrEqualTo(answered + 100);
    assertThat(run.violations).isEmpty();
  }

  private static Replica second(RunContext run) {
    return requireNonNull(run.fabric.members(0).get(1).replica());
  }

  @Test
  void aRestartedMemberSkipsNoSlotThatIsOnlyInMemory() {
    RunContext run =
        fullAfter50Ms(scenario(FABRIC).asking("think=2ms,timeout=20ms").at("300ms", "reboot: S2"));

    run.simulator.runUntil(600 * MS);
    assertThat(second(run).isRecovering()).isTrue();

    assertServesWithRoom(run);
    assertThat(second(run).isRecovering()).isFalse();
  }

  @Test
  void theGroupStopsOrderingBeforeItsMemoryOverflows() {
    RunContext run =
        fullAfter50Ms(
            scenario("wan-three-fast").asking("reads=0,bytes=512,timeout=4ms,timeout-max=4ms"));

    run.simulator.runUntil(700 * MS);
    long slot = second(run).nextSlot();
    run.simulator.runUntil(900 * MS);
    assertThat(second(run).nextSlot()).isEqualTo(slot);

    assertServesWithRoom(run);
  }
}
