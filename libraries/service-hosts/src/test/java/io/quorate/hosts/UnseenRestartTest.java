package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that restarts between two looks answers no client, even where no vote can help. */
final class UnseenRestartTest {

  private static Rack withOneAddition(String agree, boolean hasQuickCheck) {
    Rack rack = new Rack(agree, Programs::counter);
    rack.hasQuickCheck = hasQuickCheck;
    assertThat(rack.started().ask("add")).containsExactly("=1");
    return rack;
  }

  private static void assertLateButRight(Rack rack) {
    assertThat(rack.ask("get")).isEmpty();
    rack.run(1_000);
    assertThat(rack.ask("get")).containsExactly("=1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOnlyHostThatCountsRestarts(boolean hasQuickCheck) {
    Rack rack = withOneAddition("1", hasQuickCheck);
    rack.server("h1").stall(true);
    rack.server("h2").stall(true);
    assertThat(rack.ask("get")).containsExactly("=1");

    rack.server("h3").restart();

    assertLateButRight(rack);
  }

  @ParameterizedTest
  @CsvSource({"majority, true", "majority, false", "1, true", "1, false"})
  void allHostsRestartAtOnce(String agree, boolean hasQuickCheck) {
    Rack rack = withOneAddition(agree, hasQuickCheck);

    List.of("h1", "h2", "h3").forEach(host -> rack.server(host).restart());

    assertLateButRight(rack);
  }

  @Test
  void aReplayEndsOnlyOnceALookHasSeenTheSameServer() {
    Rack rack = withOneAddition("majority", false);
    Server h1 = rack.server("h1");
    rack.lookDelayNs = 50 * Rack.MS;
    h1.restart();
    rack.runUntil(() -> !rack.events(Kind.RESTARTED).isEmpty() && !h1.handled.isEmpty());
    h1.restart();
    rack.run(40);

    assertThat(rack.events(Kind.BACK)).isEmpty();
  }

  @Test
  void withTheQuickCheckNoReplyWaitsForALook() {
    Rack rack = withOneAddition("majority", true);
    rack.lookDelayNs = 20 * Rack.MS;

    rack.send("add");
    rack.run(1);

    assertThat(rack.replies).containsExactly("=1", "=2");
  }
}
