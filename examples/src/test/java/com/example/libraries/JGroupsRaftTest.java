package com.example.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import io.quorate.testkit.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trials of jgroups-raft. {@link JGroupsRaftAloneTest} confirms what they find. */
@Tag("long")
final class JGroupsRaftTest {
  @TempDir Path runs;

  private Trial trial(Supplier<OrderingProtocol> members) {
    return Trial.protocol(members).keptIn(runs).shrinking(Duration.ZERO);
  }

  private static OrderingProtocol withoutReads(boolean sendsCommitsImmediately) {
    JGroupsRaftMember member =
        new JGroupsRaftMember() {
          @Override
          public Set<Feature> features() {
            return Set.of(Feature.LONG_MESSAGES);
          }
        };
    member.raft.sendCommitsImmediately(sendsCommitsImmediately);
    return member;
  }

  @Test
  void itPassesWithoutFaults() {
    Trial trial = trial(JGroupsRaftMember::new).withoutFaults().longestRun(Duration.ofMillis(500));

    assertThat(trial.runs(3).check().answered()).isPositive();
  }

  @Test
  void aStaleReadIsFound() {
    assertThatThrownBy(trial(JGroupsRaftMember::new)::check).hasMessageContaining("fresh reads: ");
  }

  @Test
  void twoValuesInASlotAreFoundIfCommitsAreSentImmediately() {
    assertThatThrownBy(trial(() -> withoutReads(true))::check).hasMessageContaining("agreement: ");
  }

  @Test
  void twoLeadersInATermAreFound() {
    assertThatThrownBy(trial(() -> withoutReads(false))::check)
        .hasMessageContainingAll("Changing leader", "illegally");
  }
}
