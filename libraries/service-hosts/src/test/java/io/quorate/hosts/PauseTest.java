package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.supervision.RestartStatus;
import io.quorate.hosts.supervision.RestartStatus.Stage;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A pause stops the log for as long as the operator's command lives, and changes no server. */
final class PauseTest {
  private final Rack rack = Rack.stepped();

  @BeforeEach
  void pause() {
    rack.hasFiles = true;
    rack.started().run(1_000);
    assertThat(rack.ask("add")).singleElement().asString().startsWith("1 ");
    order(RestartOrder.PAUSE);
    assertThat(status().stage()).isEqualTo(Stage.PAUSED);
  }

  private void order(RestartOrder order) {
    rack.node("S1").act(each -> each.restartServers(order));
    rack.run(1_000);
  }

  private RestartStatus status() {
    return Objects.requireNonNull(
        Objects.requireNonNull(rack.node("S1").hosts.logStatus()).restart());
  }

  private void assertTheSameServersGoOn() {
    assertThat(status())
        .extracting(RestartStatus::stage, RestartStatus::base)
        .containsExactly(Stage.NONE, 0L);
    assertThat(rack.ask("add")).singleElement().asString().startsWith("2 ");
    rack.assertAllInStep();
  }

  @Test
  void aPauseLastsWhileItIsRenewed() {
    for (int i = 0; i < 30; i++) {
      order(RestartOrder.PAUSE);
      assertThat(status().stage()).isEqualTo(Stage.PAUSED);
    }
    assertThat(rack.ask("add")).isEmpty();

    order(RestartOrder.RESUME);

    assertTheSameServersGoOn();
  }

  @Test
  void aPauseEndsByItselfIfItsCommandWasKilled() {
    rack.run(20_000);

    assertTheSameServersGoOn();
  }

  @Test
  void aPauseEndsWithItsMembersProcess() {
    rack.node("S1").start();
    rack.run(3_000);

    assertTheSameServersGoOn();
  }

  @Test
  void aLateResumeLeavesARealRestartAlone() {
    order(RestartOrder.RESUME);
    order(RestartOrder.AT_NEXT_START);

    order(RestartOrder.RESUME);

    assertThat(status().stage()).isEqualTo(Stage.STARTING);
  }
}
