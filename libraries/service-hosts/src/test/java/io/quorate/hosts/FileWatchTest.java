package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.supervision.HostStatus.State;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server that reads the files of its predecessor has not started empty. */
class FileWatchTest {

  private static final String JOURNAL = "/var/lib/journal";

  private final Rack rack = new Rack("majority", Programs::counter).started();
  private final Server h1 = rack.server("h1");

  @BeforeEach
  void add() {
    rack.ask("add");
  }

  private void restart(String host, String keptFile) {
    rack.server(host).keptFile = keptFile;
    rack.server(host).restart();
    rack.run(2_000);
  }

  @Test
  void theHostIsKeptOutAndTheFileIsNamed() {
    restart("h1", JOURNAL);

    assertThat(rack.status("h1").state()).isEqualTo(State.KEPT_OUT);
    assertThat(rack.status("h1").reason()).contains(JOURNAL);
    assertThat(h1.handled).isEmpty();
  }

  @Test
  void anotherNewServerIsKeptOutUntilTheFirstHostIsFixed() {
    restart("h1", JOURNAL);
    rack.node("S1").start();
    rack.run(10_000);

    restart("h2", "");

    assertThat(rack.status("h2").state()).isEqualTo(State.KEPT_OUT);
    assertThat(rack.status("h2").reason()).contains("the server of another host");
    assertThat(rack.ask("add")).isEmpty();

    restart("h1", "");
    rack.run(10_000);

    rack.assertAllInStep();
  }

  @Test
  void aTrustedHostStillCountsAfterItsSwitchHasRestarted() {
    restart("h1", JOURNAL);
    rack.node("S1").act(hosts -> hosts.trust("h1"));
    rack.run(2_000);

    rack.node("S1").start();
    rack.run(2_000);

    assertThat(rack.status("h1").state()).isEqualTo(State.IN_STEP);
  }

  @Test
  void aSwitchThatRestartsDuringAReplayStillWatchesTheFiles() {
    h1.restart();
    h1.stall(true);
    rack.run(1_000);
    rack.node("S1").start();

    h1.keptFile = JOURNAL;
    h1.stall(false);
    rack.run(2_000);

    assertThat(rack.status("h1").state()).isEqualTo(State.KEPT_OUT);
  }
}
