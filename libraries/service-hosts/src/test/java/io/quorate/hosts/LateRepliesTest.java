package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A late datagram without a request id reaches its client at most once, and fails no proof. */
class LateRepliesTest {

  private final Rack rack = new Rack("majority", Programs::counter).started();
  private final Server h1 = rack.server("h1");
  private final Server h2 = rack.server("h2");
  private final Server h3 = rack.server("h3");
  private final List<Server> all = List.of(h1, h2, h3);

  private void answer(String text, Server... servers) {
    Stream.of(servers).forEach(each -> each.send(7_000, 4_000, text));
  }

  @Test
  void theRestOfALongReplyMayComeAfterTheSwitchHasRestarted() {
    rack.ask("parts 3");
    all.forEach(each -> each.loses = "=0.1"::equals);
    rack.ask("parts 2");
    all.forEach(each -> each.loses = _ -> false);
    Stream.of("S1", "S2", "S3").map(rack::node).forEach(Rack.Node::start);
    rack.run(100);
    all.forEach(each -> each.stall(true));
    rack.send("add");
    rack.run(5);
    answer("=0.1", h1, h2, h3);
    all.forEach(each -> each.stall(false));
    rack.run(333);

    h1.restart();
    rack.run(8_000);

    assertThat(rack.failedProofs()).isEmpty();
    rack.assertAllInStep();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true"})
  void aLateReplyDoesNotComeAgainAfterAReplay(boolean switchesRestart, boolean digestsAreLost) {
    rack.ask("quiet");
    rack.ask("get");
    answer("late", h1, h2, h3);
    rack.run(333);
    assertThat(rack.replies).containsExactly("=1", "late");
    List<Rack.Node> members = Stream.of("S1", "S2", "S3").map(rack::node).toList();
    all.forEach(Server::restart);
    if (digestsAreLost) {
      members.forEach(Rack.Node::startAfterPowerCut);
    }
    rack.run(1_000);
    if (switchesRestart) {
      members.forEach(Rack.Node::start);
      rack.run(1_000); // The replay begins again.
    }

    rack.ask("add");
    answer("late", h1, h2, h3);
    rack.run(4_000);

    assertThat(rack.replies).containsExactly("=2");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 20, 40, 80})
  void aSwitchThatRestartsInAReplayDoesNotWaitForAReplyThatTheLinkHasLost(int delayMs) {
    all.forEach(each -> each.loses = "=1"::equals);
    rack.ask("add");
    rack.send(4_001, "long 5");
    rack.run(333);
    all.forEach(Server::restart);
    rack.runUntil(() -> all.stream().noneMatch(each -> each.handled.isEmpty()));
    rack.run(delayMs);

    Stream.of("S1", "S2", "S3").map(rack::node).forEach(Rack.Node::start);
    rack.run(1_000);

    assertThat(rack.ask("add")).containsExactly("=2");
  }

  @Test
  void theLogDoesNotOverflowWhileAReplayWaitsForALateReply() {
    Rack small = new Rack("majority", Programs::counter);
    small.logBytes = 1 << 15;
    small.started().ask("quiet");
    small.server("h1").restart();
    small.run(500);

    for (int each = 0; each < 100; each++) {
      small.send("x".repeat(1_000));
      small.run(10);
    }
    small.run(5_000);

    assertThat(small.status("h1").hasAll()).isTrue();
  }

  @Test
  void aReplayDoesNotWaitForAReplyThatTheLinkHasLost() {
    all.forEach(each -> each.loses = "=1"::equals);
    rack.ask("add");
    all.forEach(Server::restart);
    rack.run(1_000);

    assertThat(rack.ask("add")).containsExactly("=2");
  }

  @Test
  void aReplayDoesNotWaitForRepliesThatHadWaitedInTheHost() {
    rack.ask("get");
    all.forEach(each -> each.loses = text -> text.startsWith("="));
    rack.ask("get");
    rack.ask("add");
    rack.run(600);
    all.forEach(each -> each.loses = "=2"::equals);
    answer("=0", h1, h2, h3);
    answer("=1", h1, h2, h3);
    rack.run(333);
    rack.ask("add");

    all.forEach(Server::restart);
    rack.run(1_000);

    assertThat(rack.ask("add")).containsExactly("=3");
  }

  @Test
  void twoEqualRepliesDoNotMakeThreeMajorities() {
    rack.ask("quiet");
    rack.ask("quiet");
    for (Server[] pair : new Server[][] {{h1, h2}, {h2, h3}, {h1, h3}}) {
      answer("done", pair);
      rack.run(10);
      rack.send("quiet");
      rack.run(70);
    }

    assertThat(rack.replies).containsExactly("done", "done");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repliesThatWaitInTheHostDuringAReplayFailNoProof(boolean switchRestarts) {
    List.of("parts 3", "long 4", "add").forEach(rack::ask);
    h1.holdsBack = true;
    h1.restart();
    rack.run(2_000);
    if (switchRestarts) {
      rack.node("S1").start();
    }
    h1.holdsBack = false;
    h1.flush();
    rack.run(15_000);

    assertThat(rack.failedProofs()).isEmpty();
    rack.assertAllInStep();
  }

  @Test
  void theEndOfAReplyThatTheOthersLostIsNotHeldAgainstTheNextRequest() {
    h2.loses = h3.loses = "=0.2"::equals;
    rack.ask("parts 2");
    rack.node("S1").isOff = true;
    rack.ask("parts 3");
    rack.run(1_000);
    rack.ask("parts 2");

    rack.node("S1").start();
    rack.run(15_000);

    assertThat(rack.failedProofs()).isEmpty();
    assertThat(rack.status("h1").hasAll()).isTrue();
  }
}
