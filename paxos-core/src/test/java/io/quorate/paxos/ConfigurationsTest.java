package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Configurations.Epoch;
import io.quorate.paxos.state.Epochs;
import org.junit.jupiter.api.Test;

final class ConfigurationsTest {

  @Test
  void theViewShowsAChangeThatIsDeliveredLater() {
    ReplicaConfig config =
        ReplicaConfig.durable(1, 3).withLimits(Limits.DEFAULT.withWindowSlots(10));
    Epochs epochs = FreshMember.of(config).configurations();
    Configurations view = new Configurations(epochs);
    Epoch first = view.newest();

    Epoch second = epochs.change(config.initial().removing(3), 7);

    assertThat(view.newest()).isEqualTo(second);
    assertThat(view.epochAt(17)).isEqualTo(first);
    assertThat(view.at(18)).isEqualTo(second.quorums());
    assertThat(view.governing(7, 18)).containsExactly(first);
    assertThat(view.needed(17)).containsExactly(first, second);
    assertThat(view.objection(second.configuration().adding(3), 17)).contains("from slot 18");
  }
}
