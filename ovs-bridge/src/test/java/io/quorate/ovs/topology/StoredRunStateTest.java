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

  /** Release 0.9.0 wrote the file during a live run of that recipe. */
  @Test
  void aStateOfFormat3NamesItsDirectLinks() throws URISyntaxException {
    RunState state =
        RunState.read(
            Path.of(Objects.requireNonNull(getClass().getResource("/state-format-3")).toURI()));

    assertThat(state.links()).isEqualTo(LinkMode.EMULATED);
    assertThat(state.directLinks())
        .containsExactly("c1-WAN0", "c2-WAN0", "h1-S1", "h2-S2", "h3-S3");
    assertThat(state.namespaces()).hasSize(7).contains("q-redis-links");
    assertThat(state.interfaces()).contains("q-redis-links/l0a", "q-redis-h3/eth0");
    assertThat(state.process("links")).contains(new RunningProcess("links", 878, 76_188));
  }
}
