package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.supervision.HostStatus.State;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proof in doubt is repeated, and fails if the doubt remains. */
class ProofInDoubtTest {

  private boolean hasExpired;
  private final Rack rack = new Rack("majority", this::store).started();
  private final Server h1 = rack.server("h1");
  private final List<Server> all = Stream.of("h1", "h2", "h3").map(rack::server).toList();

  /** A counter that also takes writes, of which {@code signed} and {@code hushed} expire. */
  private Function<String, List<String>> store(String host) {
    Function<String, List<String>> counter = Programs.counter(host);
    return request ->
        switch (request) {
          case "put" -> List.of("stored");
          case "signed" -> List.of(hasExpired ? "expired" : "stored");
          case "hushed" -> hasExpired ? List.of() : List.of("stored");
          case "swapped" -> List.of(hasExpired ? "stored" : "expired");
          case "slow" -> {
            Server server = rack.server(host);
            long start = server.starts;
            rack.after(
                5_000 * Rack.MS,
                () -> {
                  if (server.starts == start) {
                    server.send(7_000, 4_000, "slow: done");
                  }
                });
            yield List.of();
          }
          default -> counter.apply(request);
        };
  }

  private void askAndExpire(String requests) {
    Stream.of(requests.split(" ")).forEach(rack::ask);
    hasExpired = true;
  }

  private void assertH1IsKeptOut() {
    rack.runUntil(() -> rack.status("h1").state() == State.KEPT_OUT);
    assertThat(rack.status("h1").reason())
        .contains("--deterministic", "--request-id", "live trust");
    assertThat(rack.events(Kind.BACK)).isEmpty();
  }

  private void assertH1ComesBack() {
    rack.runUntil(() -> !rack.events(Kind.BACK).isEmpty());
    rack.assertAllInStep();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "quiet signed",
        "quiet hushed",
        "put quiet signed",
        "quiet put signed",
        "quiet signed put",
        "quiet put hushed put",
        "quiet signed swapped",
        "quiet signed signed signed",
        "quiet quiet quiet quiet quiet quiet signed"
      })
  void aWriteThatExpiresAfterASilentRequestKeepsTheHostOut(String requests) {
    askAndExpire(requests);
    h1.restart();

    assertH1IsKeptOut();
  }

  @Test
  void aHealthyHostWithSilentRequestsComesBackAtOnce() {
    askAndExpire("put quiet put put quiet get");
    h1.restart();

    assertH1ComesBack();
    assertThat(h1.starts).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10, 500})
  void aRestartOfTheSwitchExcusesNoReply(int delayMs) {
    askAndExpire("quiet signed");
    h1.restart();
    rack.runUntil(() -> h1.handled.size() == 2);
    rack.run(delayMs);
    rack.node("S1").start();

    assertH1IsKeptOut();
  }

  @Test
  void aReplyBindsAlthoughAllSwitchesCrashAsTheClientGetsIt() {
    rack.send("signed");
    rack.runUntil(() -> !rack.replies.isEmpty());
    Stream.of("S1", "S2", "S3").map(rack::node).forEach(Rack.Node::start);
    hasExpired = true;
    h1.restart();

    assertH1IsKeptOut();
  }

  @Test
  void aReplyThatOneHostHasMissedDoesNotProveTwoWrites() {
    rack.ask("quiet");
    rack.server("h3").loses = "stored"::equals;
    askAndExpire("put signed");
    h1.restart();

    assertH1IsKeptOut();
  }

  @Test
  void trustEndsWithTheTrustedServer() {
    askAndExpire("signed get");
    h1.restart();
    assertH1IsKeptOut();
    h1.stall(true);
    rack.node("S1").act(hosts -> hosts.trust("h1"));
    h1.restart();
    rack.run(100);
    h1.stall(false);

    assertH1IsKeptOut();
  }

  @Test
  void aDatagramThatOnlyOneHostHasSentBindsNoReplay() {
    rack.ask("put");
    rack.server("h3").send(7_000, 4_000, "stored");
    rack.run(333);
    h1.restart();

    assertH1ComesBack();
    assertThat(rack.replies).containsExactly("stored");
  }

  @Test
  void aReplayWaitsForAllDatagramsOfAnUnsureReply() {
    all.forEach(each -> each.stepNs = Rack.MS);
    List.of("quiet", "parts 3").forEach(rack::ask);
    rack.send(4_001, "get");
    rack.run(333);
    h1.restart();

    assertH1ComesBack();
    assertThat(h1.waitedMax).isZero();
  }

  @Test
  void aLostReplyHidesNoWrongOne() {
    askAndExpire("signed");
    h1.loses = text -> text.equals("expired") && h1.starts == 2;
    h1.restart();

    assertH1IsKeptOut();
  }

  @Test
  void aHealthyHostStaysOutWhileItsLinkLosesAReplyAndThenComesBack() {
    askAndExpire("add add add");
    h1.loses = "=2"::equals;
    h1.restart();
    rack.runUntil(() -> h1.starts > 6);
    assertThat(rack.events(Kind.BACK)).isEmpty();

    h1.loses = _ -> false;

    assertH1ComesBack();
    assertThat(rack.failedProofs()).isEmpty();
  }

  @Test
  void theRepeatedReplaySendsOneRequestAtATime() {
    List.of(4_000, 4_001, 4_002, 4_003).forEach(port -> rack.send(port, "add"));
    rack.run(333);
    h1.loses = text -> text.equals("=2") && h1.starts == 2;
    h1.restart();
    rack.runUntil(() -> h1.handled.size() == 4);
    assertThat(h1.waitedMax).isPositive();

    assertH1ComesBack();
    assertThat(h1.waitedMax).isZero();
  }

  @Test
  void theRepeatedReplayWaitsLongerForALateReply() {
    rack.send("slow");
    rack.run(6_000);
    h1.restart();

    assertH1ComesBack();
    assertThat(rack.replies).containsExactly("slow: done");
  }

  @Test
  void aReplyThatHostsHaveMatchedWithDifferentRequestsIsNeededOnce() {
    List<Server> late = all.subList(1, 3);
    late.forEach(each -> each.holdsBack = true);
    rack.ask("add");
    all.forEach(each -> each.loses = "=2"::equals);
    late.forEach(each -> each.holdsBack = false);
    rack.ask("add");
    all.forEach(each -> each.loses = _ -> false);
    h1.restart();

    assertH1ComesBack();
    assertThat(h1.starts).isEqualTo(2);
  }

  @Test
  void oneLostReportRepeatsAReplayInDeterministicMode() {
    Rack stepped = Rack.stepped().started();
    Server server = stepped.server("h1");
    List<String> replies =
        Stream.of("add", "add", "add", "add").map(each -> stepped.ask(each).getFirst()).toList();
    long[] lostBy = {0};
    server.loses =
        text -> {
          boolean isFirstCopy = text.endsWith(replies.get(1)) && lostBy[0] != server.starts;
          lostBy[0] = isFirstCopy ? server.starts : lostBy[0];
          return isFirstCopy;
        };
    server.restart();
    stepped.run(5_000);

    stepped.assertAllInStep();
    assertThat(server.starts).as("the second replay has asked for the report again").isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 15, 30, 45, 60, 75, 90, 105})
  void anOldLookDoesNotShowThatANewServerIsEmpty(int phaseMs) {
    rack.lookAgeNs = 120 * Rack.MS;
    rack.run(500 + phaseMs);
    h1.restart();
    rack.run(20);
    rack.send("put");

    assertH1ComesBack();
    assertThat(h1.handled).containsExactly("put");
  }
}
