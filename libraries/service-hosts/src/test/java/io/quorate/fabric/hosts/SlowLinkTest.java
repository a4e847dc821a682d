package io.quorate.fabric.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server restarts while a request is on its link. */
class SlowLinkTest {

  private final Rack rack = new Rack("majority", Programs::counter).started();
  private final Server server = rack.server("h1");

  private void restartDuringARequest(long delayMs) {
    server.delayNs = delayMs * Rack.MS;
    rack.send("add");
    rack.run(10);
    server.restart();
  }

  @ParameterizedTest
  @ValueSource(longs = {50, 130, 200, 480, 1_500})
  void theNewServerRunsTheRequestOnce(long delayMs) {
    restartDuringARequest(delayMs);
    rack.run(3 * delayMs + 500);

    assertThat(server.handled).containsExactly("add");
    assertThat(rack.status("h1").hasAll()).isTrue();
  }

  @Test
  void aHostThatFiltersProbesComesBackLater() {
    server.loses = "probe"::equals;

    restartDuringARequest(480);
    rack.run(4_000);

    assertThat(server.handled).containsExactly("add");
    assertThat(rack.status("h1").hasAll()).isTrue();
  }
}
