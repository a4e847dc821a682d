package io.quorate.ovs.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class StoredRunStateTest {

  /** Release 0.6.0 wrote the file for the Redis recipe. */
  @Test
  void aStateOfFormat2NamesAllThatATeardownMustRemove() throws URISyntaxException {
    RunState state =
        RunState.read(
            Path.of(Objects.requireNonNull(getClass().getResource("/state-format-2")).toURI()));

    assertThat(state.links()).isEqualTo(LinkMode.ON_DEMAND);
    assertThat(state.directLinks()).isEmpty();
    assertThat(state.ready()).isTrue();
    assertThat(state.namespaces()).hasSize(7).contains("q-redis-links");
    assertThat(state.interfaces()).hasSize(28).contains("q-redis-h3/eth0");
    assertThat(state.process("servers")).contains(new RunningProcess("servers", 135, 178_955));
  }
}
