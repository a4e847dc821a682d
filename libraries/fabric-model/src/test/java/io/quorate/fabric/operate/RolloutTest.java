package io.quorate.fabric.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.FabricFile;
import io.quorate.fabric.PaxosGroup;
import io.quorate.paxos.Configuration;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Who takes part while S4 takes the place of S2. */
final class RolloutTest {

  private static final PaxosGroup GROUP =
      FabricFile.read(
              Path.of(System.getProperty("quorate.root", ".."), "fabrics/wan-three-standby.yaml"))
          .group();
  private static final Configuration NEXT = GROUP.initial().replacing(2, 4);

  private final Rollout rollout = new Rollout(GROUP);

  @Test
  void oldAndNewMembersTakePartUntilNoLeaderCanBeWithoutTheChange() {
    assertThat(rollout.participants().members()).containsExactly("S1", "S2", "S3");
    assertThat(rollout.isUnderWay()).isFalse();

    assertThat(rollout.told(1, NEXT, false)).isTrue();
    assertThat(rollout.participants().members()).containsExactly("S1", "S2", "S3", "S4");
    assertThat(rollout.isUnderWay()).isTrue();

    assertThat(rollout.told(1, NEXT, true)).isFalse();
    assertThat(rollout.told(4, NEXT, true)).as("S3 may be down").isTrue();
    assertThat(rollout.participants().members()).containsExactly("S1", "S3", "S4");
    assertThat(rollout.isUnderWay()).isFalse();
  }

  @Test
  void whoLagsBehindBringsNobodyBack() {
    for (int node : NEXT.acceptors()) {
      rollout.told(node, NEXT, true);
    }

    assertThat(rollout.told(2, GROUP.initial(), true)).isFalse();
    assertThat(rollout.participants().includes("S2")).isFalse();
  }
}
