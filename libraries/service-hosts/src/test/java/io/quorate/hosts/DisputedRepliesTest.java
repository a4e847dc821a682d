package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.supervision.HostStatus.State;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hosts have differed over a reply, and a replay must give the one that the client has got. */
class DisputedRepliesTest {
  private final Map<String, String> answers = new TreeMap<>();
  private final Rack rack =
      new Rack("majority", host -> _ -> List.of(answers.getOrDefault(host, "stored"))).started();

  /** The edge hears of no difference, so only the members' digests show it. */
  private void h1DiffersUnnoticed() {
    rack.losesNote = note -> note instanceof Note.Vote vote && vote.voters().getFirst().host() == 0;
    answers.put("h1", "refused");
    assertThat(rack.ask("put")).containsExactly("stored");
    rack.losesNote = _ -> false;
  }

  private static State replayOn(Rack rack, String host) {
    rack.server(host).restart();
    rack.runUntil(
        () -> rack.status(host).state() == State.KEPT_OUT || !rack.events(Kind.BACK).isEmpty());
    return rack.status(host).state();
  }

  @ParameterizedTest
  @CsvSource({
    "h1,stored,IN_STEP",
    "h1,refused,KEPT_OUT",
    "h1,expired,KEPT_OUT",
    "h2,stored,IN_STEP",
    "h2,refused,KEPT_OUT"
  })
  void theReplyOfTheMajorityBindsWithoutAWordOfTheEdge(String host, String replayed, State end) {
    h1DiffersUnnoticed();
    answers.put(host, replayed);

    assertThat(replayOn(rack, host)).isEqualTo(end);
  }

  @Test
  void aReplayWaitsForTheMemberThatCanDecideADispute() {
    h1DiffersUnnoticed();
    rack.node("S3").isOff = true;
    rack.server("h1").restart();
    rack.run(10_000);
    assertThat(rack.events(Kind.BACK)).isEmpty();

    rack.node("S3").start();

    rack.runUntil(() -> rack.status("h1").state() == State.KEPT_OUT);
  }

  @Test
  void aTieWaitsForTheThirdHost() {
    rack.stall("h3");
    answers.put("h1", "refused");
    assertThat(rack.ask("put")).isEmpty();

    rack.server("h3").stall(false);
    rack.run(333);

    assertThat(rack.replies).containsExactly("stored");
    assertThat(rack.events(Kind.CONTRADICTED)).singleElement().asString().startsWith("h1 answered");
  }

  @Test
  void aReplyThatDiffersOnEveryHostKeepsNobodyOut() {

    Stream.of("h1", "h2", "h3").forEach(host -> answers.put(host, "pid of " + host));
    rack.ask("stats");
    answers.put("h1", "a new pid");

    assertThat(replayOn(rack, "h1")).isEqualTo(State.IN_STEP);
  }

  @ParameterizedTest
  @CsvSource({"0,IN_STEP", "100,KEPT_OUT"})
  void theFirstDatagramOfAStepBindsAlthoughEveryHostHasLostTheSecond(long startsAt, State end) {
    Rack stepped = Rack.stepped().started();
    List<Server> all = Stream.of("h1", "h2", "h3").map(stepped::server).toList();
    stepped.ask("watch");
    all.forEach(each -> each.loses = text -> text.contains("now 1"));
    stepped.send("add");
    assertThat(stepped.ask("time")).hasSize(2).doesNotContain("now 1");
    all.forEach(each -> each.loses = _ -> false);
    stepped.server("h1").onStart = server -> server.count = startsAt;

    assertThat(replayOn(stepped, "h1")).isEqualTo(end);
  }
}
