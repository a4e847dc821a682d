package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.engine.Formats;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A running group moves to a new format member by member. */
final class UpgradeTest {

  private final VirtualCluster cluster = new VirtualCluster();

  private void restart(int id, int format) {
    cluster.get(cluster.node(id).shutdown());
    cluster.node(id).close();
    cluster.settings = config -> config.withFormat(format);
    cluster.start(id);
  }

  @Test
  void theNewFormatIsUsedOnlyWhenAllMembersSupportIt() {
    cluster.settings = config -> config.withFormat(1);
    cluster.found();
    restart(1, 2);
    restart(1, 1);
    for (int id = 1; id <= 3; id++) {
      cluster.run(Duration.ofSeconds(3));
      cluster.get(cluster.group(id).propose(new byte[Formats.SHORT_BYTES_MAX]));
      cluster.get(cluster.group(id).snapshot());
      assertThat(cluster.refusal(Reason.TOO_LARGE, cluster.group(1).propose(new byte[100_000])))
          .hasMessageContaining("format 2");
      CompletableFuture<byte[]> during = cluster.submit(id % 3 + 1, "during");
      restart(id, 2);
      cluster.get(during);
    }
    cluster.runUntil(() -> cluster.group(1).status().format() == 2);
    cluster.get(cluster.group(1).propose(new byte[100_000]));

    assertThat(cluster.read(3)).isEqualTo("64512-bytes during ".repeat(3) + "100000-bytes");
    assertThatThrownBy(() -> restart(3, 1)).hasMessageContaining("format 2 is in use");
  }

  @Test
  void aMemberThatIsDownHoldsTheUpgradeBack() {
    cluster.settings = config -> config.withFormat(config.id() == 3 ? 1 : 2);
    cluster.found();
    cluster.crash(3);
    cluster.run(Duration.ofSeconds(5));

    assertThat(cluster.group(1).status().format()).isOne();
    cluster.get(cluster.group(1).remove(3));
    cluster.runUntil(() -> cluster.group(1).status().format() == 2);
  }
}
