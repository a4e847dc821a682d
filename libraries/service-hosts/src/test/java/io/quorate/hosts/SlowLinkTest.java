package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request that is long on its link runs only once. */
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
  void theProbesForAnEarlierRequestDoNotProveALoss() {
    server.delayNs = 700 * Rack.MS;
    rack.send("add");
    rack.send("add");
    rack.run(5_000);

    assertThat(server.handled).containsExactly("add", "add");
    assertThat(server.starts).isOne();
  }

  @ParameterizedTest
  @ValueSource(longs = {200, 350, 700, 1_500})
  void theProbesForALostRequestDoNotProveTheLossOfItsCopy(long delayMs) {
    server.loses = "add"::equals;
    rack.send("add");
    rack.run(10);
    server.loses = _ -> false;
    server.delayNs = delayMs * Rack.MS;
    rack.run(12_000);

    assertThat(server.handled).containsExactly("add");
    assertThat(server.starts).isOne();
  }

  @Test
  void theProbesOfASwitchsFormerProcessDoNotProveALoss() {
    server.delayNs = 700 * Rack.MS;
    rack.send("add");
    rack.send("add");
    rack.run(750);
    rack.node("S1").start();
    rack.run(5_000);

    assertThat(server.handled).containsExactly("add", "add");
    assertThat(server.starts).isOne();
  }

  @ParameterizedTest
  @ValueSource(longs = {150, 200, 300, 400})
  void oldProbesDoNotEndTheWaitForAnEmptyLink(long laterMs) {
    server.delayNs = 700 * Rack.MS;
    rack.send("add");
    rack.run(700 + laterMs);
    restartDuringARequest(1_500);
    rack.run(12_000);

    assertThat(server.handled).containsExactly("add", "add");
  }

  @Test
  void aSaveDoesNotHideARequestThatRanTwice() {
    Rack saved = new Rack("majority", Programs::counter);
    saved.logBytes = 1 << 15;
    saved.canSave = true;
    Server h1 = saved.started().server("h1");
    h1.loses = "add"::equals;
    saved.ask("add");
    h1.loses = _ -> false;
    saved.run(300);
    h1.received++;
    for (int each = 0; each < 20; each++) {
      saved.send("x".repeat(1_000));
    }
    saved.run(1_000);

    assertThat(saved.events(HostEvent.Kind.MISSED))
        .singleElement()
        .asString()
        .contains("h1", "repeated");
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
