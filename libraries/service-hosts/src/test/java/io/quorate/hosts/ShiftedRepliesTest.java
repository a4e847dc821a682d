package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.supervision.HostStatus;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The replies of h2 and h3 are so late that they are matched with the next request of each client.
 * h1 is healthy, but falls behind between the two requests, and is compared with those replies.
 */
class ShiftedRepliesTest {

  private static final int CLIENTS = 4;

  private final Rack rack = new Rack("majority", Programs::counter).started();
  private final List<Server> late = List.of(rack.server("h2"), rack.server("h3"));

  @BeforeEach
  void onlyH1AnswersInTime() {
    late.forEach(server -> server.holdsBack = true);
    eachClientAdds();
  }

  @Test
  void aHostThatHasStalledIsNotBlamedForRepliesThatItSentBefore() {
    rack.server("h1").stall(true);
    rack.send(5_000, "quiet");
    rack.send(5_000, "quiet"); // Waits for the first, and so holds up the feed.
    shiftTheLateReplies();

    rack.server("h1").stall(false);

    assertH1CatchesUp();
    assertThat(rack.server("h1").starts).isOne();
  }

  @Test
  void aReplayShowsTheRepliesThatAHostSentBeforeItsSwitchRestarted() {
    rack.node("S1").isOff = true;
    shiftTheLateReplies();

    rack.node("S1").start();

    assertH1CatchesUp();
  }

  @Test
  void aSwitchThatHasForgottenALateReplyDoesNotBlameItsHost() {
    Rack other = new Rack("majority", Programs::counter).started();
    Server h1 = other.server("h1");
    other.ask("add");
    h1.holdsBack = true;
    other.ask("add");
    for (int restart = 0; restart < 2; restart++) {
      other.node("S1").start();
      other.run(700);
    }

    h1.loses = text -> text.startsWith("=");
    other.ask("add");
    h1.holdsBack = false;
    h1.flush();
    h1.loses = _ -> false;
    other.run(15_000);

    assertThat(other.events(Kind.IN_DOUBT)).isEmpty();
    assertThat(h1.starts).isOne();
  }

  private void eachClientAdds() {
    for (int client = 0; client < CLIENTS; client++) {
      rack.send(4_000 + client, "add");
    }
    rack.run(200);
  }

  private void shiftTheLateReplies() {
    late.forEach(server -> server.loses = text -> text.startsWith("="));
    eachClientAdds();
    for (Server server : late) {
      server.holdsBack = false;
      server.flush();
    }
    rack.run(333);
  }

  private void assertH1CatchesUp() {
    rack.run(15_000);

    assertThat(rack.events(Kind.KEPT_OUT)).isEmpty();
    assertThat(rack.status("h1")).matches(HostStatus::hasAll);

    assertThat(rack.server("h1").handled).isEqualTo(rack.server("h2").handled);
  }
}
