package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.supervision.HostStatus.State;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A silent request makes the next replies unsure, and one host differs in such a reply. */
class UnsureRepliesTest {

  /** The hosts that refuse writes, and their reply to a write. */
  private final Set<String> refusing = new TreeSet<>();

  private List<String> refusal = List.of("expired");
  private final Rack rack = new Rack("majority", this::counter);

  private Function<String, List<String>> counter(String host) {
    Function<String, List<String>> counter = Programs.counter(host);
    return request -> {
      if (request.startsWith("stats")) {
        return List.of(request.endsWith(host) ? "busy" : "idle");
      }
      if (!request.equals("write")) {
        return counter.apply(request);
      }
      if (refusing.contains(host)) {
        return refusal;
      }
      var _ = counter.apply("add");
      return List.of("done");
    };
  }

  /** The counter ends at 3. An earlier write has had the same reply from every host. */
  private void refuseAWriteOn(String host) {
    rack.started().ask("write");
    rack.ask("quiet");
    refusing.add(host);
    assertThat(rack.ask("write")).containsExactly("done");
  }

  private void assertH2MustReplay() {
    rack.run(3_000);
    assertThat(rack.events(Kind.IN_DOUBT)).singleElement().asString().startsWith("h2 answered");
  }

  private void assertNoHostIsBlamed() {
    rack.run(5_000);
    assertThat(rack.failedProofs()).isEmpty();
    assertThat(rack.events(Kind.CONTRADICTED)).isEmpty();
  }

  @Test
  void aHostThatHasRefusedAnAcknowledgedWriteDoesNotAnswerAlone() {
    refuseAWriteOn("h2");
    rack.stall("h1", "h3");

    assertThat(rack.ask("get")).isEmpty();
    refusing.clear();
    assertThat(rack.ask("write")).isEmpty();
    assertH2MustReplay();
  }

  @ParameterizedTest
  @CsvSource({"false,IN_STEP", "true,KEPT_OUT"})
  void itsReplayDecidesWhetherItComesBack(boolean refusesAgain, State end) {
    refuseAWriteOn("h2");
    if (!refusesAgain) {
      refusing.clear();
    }

    rack.run(30_000);

    assertThat(rack.server("h2").starts).isGreaterThan(1);
    assertThat(rack.status("h2").state()).isEqualTo(end);
  }

  private void assertItsReplayFails(String host) {
    rack.server(host).restart();
    rack.run(60_000);
    assertThat(rack.events(Kind.BACK)).noneMatch(each -> each.startsWith(host));
    assertThat(rack.status(host).state()).isEqualTo(State.KEPT_OUT);
  }

  @ParameterizedTest
  @CsvSource({"h1,false", "h2,false", "h2,true"})
  void aCrashJustAfterARefusalDoesNotHideIt(String host, boolean isTie) {
    rack.started().ask("quiet");
    rack.server("h3").stall(isTie);
    refusing.add(host);
    rack.send("write");
    rack.run(30);
    rack.after(1_000 * Rack.MS, () -> rack.server("h3").stall(false));

    assertItsReplayFails(host);
  }

  @ParameterizedTest
  @CsvSource({"h1,false", "h2,false", "h2,true"})
  void aRefusalIsOutweighedByTheOtherHostsDigests(String host, boolean isRefusalSure) {
    rack.started().ask(isRefusalSure ? "add" : "quiet");
    if (isRefusalSure) {
      makeUnsure("h1", "h3");
    }
    refusing.add(host);
    assertThat(rack.ask("write")).containsExactly("done");

    assertItsReplayFails(host);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplayWaitsForTheThirdHostsReplyUnlessItMayDiffer(boolean mayDiffer) {
    rack.mayDiffer = mayDiffer ? Pattern.compile("write") : null;
    rack.started().ask("quiet");
    refusing.add("h2");
    rack.ask("write");
    rack.node("S3").isOff = true;

    rack.server("h2").restart();
    rack.run(60_000);

    assertThat(rack.events(Kind.BACK)).hasSize(mayDiffer ? 1 : 0);
  }

  @Test
  void aLostVoteOfAnotherHostDoesNotHideTheRefusal() {
    rack.losesNote = note -> note instanceof Note.Vote vote && vote.request() == 0 && isOfH1(vote);
    refuseAWriteOn("h2");

    assertH2MustReplay();
  }

  private static boolean isOfH1(Note.Vote vote) {
    return vote.voters().getFirst().host() == 0;
  }

  @Test
  void doubtsThatAReplaySettlesKeepNoHostOut() {
    rack.started();
    for (int doubts = 1; doubts <= 4; doubts++) {
      rack.ask("quiet");
      refusing.add("h2");
      rack.ask("write");
      refusing.clear();
      int expected = doubts;
      rack.runUntil(() -> rack.events(Kind.BACK).size() == expected);
    }

    assertThat(rack.events(Kind.KEPT_OUT)).isEmpty();
  }

  @Test
  void restartedHostsCannotHaveAnOriginalRestarted() {
    rack.started().ask("add");
    Stream.of("h2", "h3").map(rack::server).forEach(Server::restart);
    rack.runUntil(() -> rack.events(Kind.BACK).size() == 2);

    rack.ask("quiet");
    refusing.addAll(List.of("h2", "h3"));
    rack.ask("write");
    rack.run(10_000);

    assertThat(rack.status("h1").state()).isEqualTo(State.KEPT_OUT);
    assertThat(rack.server("h1").starts).isOne();
  }

  @ParameterizedTest
  @CsvSource({"h2,100", "h1 h3,1"})
  void repliesThatMayDifferHideNoRefusal(String differing, int times) {
    rack.mayDiffer = Pattern.compile("stats");
    rack.started().ask("write");
    int port = 5_000;
    for (String host : differing.split(" ", -1)) {
      for (int sent = 0; sent < times; sent++) {
        rack.send(port++, "stats of " + host);
      }
      rack.run(300);
    }
    refusing.add("h2");
    rack.send("quiet");
    rack.ask("write");

    assertH2MustReplay();
  }

  @ParameterizedTest
  @CsvSource({"false,0", "true,4000"})
  void aHostWhoseReplyMayDifferStillVotes(boolean losesFirstExemptions, int afterMs) {
    rack.mayDiffer = Pattern.compile("stats");
    rack.losesNote = note -> losesFirstExemptions && note instanceof Note.Exempt;
    rack.started().ask("stats of h2");
    rack.losesNote = _ -> false;
    rack.run(afterMs);
    rack.stall("h1");

    assertThat(rack.ask("write")).containsExactly("done");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplyThatMayDifferCostsNoHostItsPlace(boolean losesExemptions) {
    rack.losesNote = note -> losesExemptions && note instanceof Note.Exempt;
    rack.mayDiffer = Pattern.compile("write");
    refuseAWriteOn("h2");

    assertNoHostIsBlamed();
    rack.assertAllInStep();
  }

  @Test
  void aReplyThatComesOneRequestLateCostsNoHostItsPlace() {
    Server late = rack.started().server("h2");
    late.loses = text -> text.startsWith("=");
    rack.ask("add");
    for (int count = 2; count < 6; count++) {
      rack.send("add");
      rack.run(200);
      late.loses = _ -> false;
      late.send(7_000, 4_000, "=" + (count - 1));
      late.loses = text -> text.startsWith("=");
      rack.run(200);
    }

    assertNoHostIsBlamed();
  }

  @Test
  void aPromptHostIsNotBlamedIfItsVoteIsLostAndTheOthersAreLate() {
    rack.started();
    List<Server> late = List.of(rack.server("h1"), rack.server("h3"));
    late.forEach(each -> each.loses = text -> text.startsWith("="));
    rack.losesNote = Note.Vote.class::isInstance;
    rack.ask("add");
    rack.losesNote = _ -> false;
    rack.send("add");
    rack.run(70);
    for (String reply : List.of("=1", "=2")) {
      late.forEach(each -> each.loses = _ -> false);
      late.forEach(each -> each.send(7_000, 4_000, reply));
      rack.run(1_000);
    }

    assertThat(rack.replies).containsExactly("=1", "=2");
    assertNoHostIsBlamed();
  }

  @Test
  void lateCopiesOfTheRightReplyDoNotExcuseRefusals() {
    rack.started().ask("write");
    refusing.add("h2");
    for (int port = 4_000; port < 4_100; port++) {
      rack.send(port, "quiet");
      rack.send(port, "write");
    }
    rack.run(1_000);
    IntStream.range(4_000, 4_100).forEach(port -> rack.server("h2").send(7_000, port, "done"));
    rack.stall("h1", "h3");
    rack.send(5_000, "get");
    rack.run(1_000);

    assertThat(rack.replies).containsOnly("done");
  }

  @Test
  void manyDoubtsAboutTheWitnessesDoNotOvertakeAnOlderDoubt() {
    refuseAWriteOn("h2");
    for (int port = 5_000; port < 5_140; port++) {
      rack.send(port, "quiet");
      rack.send(port, port < 5_070 ? "stats of h1" : "stats of h3");
    }

    rack.run(4_000);

    assertThat(rack.events(Kind.IN_DOUBT)).first().asString().startsWith("h2 answered");
  }

  @Test
  void theRefusalsOfTwoHostsDoNotExplainEachOther() {
    refuseAWriteOn("h2");
    refusing.clear();
    refusing.add("h1");
    rack.ask("write");
    refusing.clear();

    rack.run(10_000);

    assertThat(rack.events(Kind.IN_DOUBT)).hasSize(2);
    assertThat(rack.server("h3").starts).isOne();
  }

  private void makeUnsure(String... hosts) {
    List<Server> servers = Stream.of(hosts).map(rack::server).toList();
    servers.forEach(each -> each.loses = text -> text.startsWith("="));
    rack.ask("get");
    servers.forEach(each -> each.loses = _ -> false);
    rack.ask("get"); // The edge waits for these hosts again after their next vote.
  }

  @Test
  void aSureRefusalIsDoubtedIfTheOtherRepliesAreUnsure() {
    rack.started().ask("write");
    makeUnsure("h1", "h3");
    refusing.add("h2");

    assertThat(rack.ask("write")).containsExactly("done");

    assertH2MustReplay();
  }

  @ParameterizedTest
  @CsvSource({"false,0", "true,1"})
  void doubtsThatLateRepliesHaveExplainedHideNoRefusal(boolean refuses, int replays) {
    Server early = rack.started().server("h2");
    for (int first = 5_000; first < 5_100; first += 20) {
      int[] ports = IntStream.range(first, first + 20).toArray();
      IntStream.of(ports).forEach(port -> rack.send(port, "quiet"));
      IntStream.of(ports).forEach(port -> rack.send(port, "stats of h2"));
      rack.run(400);
      IntStream.of(ports).forEach(port -> early.send(7_000, port, "idle"));
    }
    if (refuses) {
      refusing.add("h2");
    }
    rack.send("quiet");
    rack.send("write");
    rack.run(1_000);
    refusing.clear();
    rack.run(5_000);

    assertThat(rack.events(Kind.IN_DOUBT)).hasSize(replays).allMatch(it -> it.contains("'write'"));
  }

  @Test
  void aHostInDoubtKeepsItsDataIfTheOthersHaveRestarted() {
    refuseAWriteOn("h2");
    Stream.of("h1", "h3").map(rack::server).forEach(Server::restart);

    rack.run(10_000);

    assertThat(rack.status("h2").state()).isEqualTo(State.KEPT_OUT);
    assertThat(rack.server("h2").starts).isOne();
    assertThat(rack.ask("get")).containsExactly("=3");
  }

  @Test
  void ifEachHostDiffersInTurnOneKeepsItsServer() {
    rack.started();
    List<String> hosts = List.of("h1", "h2", "h3");
    for (int index = 0; index < hosts.size(); index++) {
      refusing.clear();
      refusing.add(hosts.get(index));
      rack.send(4_000 + index, "quiet");
      rack.send(4_000 + index, "write");
      rack.run(333);
    }

    rack.run(14_000);

    assertThat(rack.events(Kind.IN_DOUBT)).hasSize(3);
    assertThat(hosts).anyMatch(host -> rack.server(host).starts == 1);
  }

  @Test
  void aLateReplyThatComesEarlierOnOneHostCostsNoHostItsPlace() {
    rack.started().ask("quiet");
    Stream.of("h1", "h3").forEach(host -> rack.server(host).stepNs = 2 * Rack.MS);
    rack.server("h2").stepNs = 4 * Rack.MS;
    rack.send("add");
    rack.run(1);
    rack.server("h2").send(7_000, 4_000, "late");
    rack.run(1_000);

    assertThat(rack.replies).containsExactly("=2");
    assertNoHostIsBlamed();
  }

  @ParameterizedTest
  @CsvSource({"h2,h3,true", "h3,h2,true", "h2,h3,false", "h3,h2,false"})
  void onlyTheHostsThatHaveStoredTheWriteAnswer(String wrong, String right, boolean isSilent) {
    refusal = isSilent ? List.of() : refusal;
    refuseAWriteOn(wrong);
    rack.stall("h1", right);
    assertThat(rack.ask("get")).isEmpty();

    rack.stall(wrong);
    List.of("h1", right).forEach(each -> rack.server(each).stall(false));
    rack.run(1_000);

    assertThat(rack.ask("get")).isNotEmpty().containsOnly("=3");
  }
}
