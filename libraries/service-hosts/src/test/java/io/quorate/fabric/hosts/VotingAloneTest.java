package io.quorate.fabric.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.hosts.driver.HostEvent.Kind;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.supervision.HostStatus.State;
import io.quorate.fabric.hosts.views.ViewStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When one host votes alone, when it must not, and how the other hosts return. */
class VotingAloneTest {
  private Rack rack = new Rack("majority", Programs::counter);

  private void start(boolean isStepped) {
    rack = (isStepped ? Rack.stepped() : rack).started();
    assertThat(addedTo()).isEqualTo("1");
  }

  /** The count that a client gets for an addition, or nothing. */
  private String addedTo() {
    return String.join(
        ",", rack.ask("add").stream().map(each -> each.replaceAll("^=| .*", "")).toList());
  }

  private ViewStatus viewAt(String member) {
    return Objects.requireNonNull(rack.node(member).log().view());
  }

  private void resume(String... hosts) {
    Stream.of(hosts).forEach(each -> rack.server(each).stall(false));
  }

  /** Loses h1's next reply on its link. In deterministic mode, the next step hides that report. */
  private void loseAReplyOfH1() {
    Server h1 = rack.server("h1");
    h1.loses = text -> rack.isStepped ? text.contains("2 ") : text.equals("=2");
    rack.send(4_001, "add");
    rack.send(4_002, "add");
    rack.run(5_000);
    h1.loses = _ -> false;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLossAndReturnOfOneHostChangesNoView(boolean isStepped) {
    start(isStepped);
    rack.server("h2").restart();
    assertThat(addedTo()).isEqualTo("2");
    rack.run(5_000);

    rack.assertAllInStep();
    assertThat(rack.events(Kind.VIEW)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSlowMemberKeepsTheAlarmUntilItHasHeardOfItsOwnHost(boolean isStepped) {
    start(isStepped);
    rack.noteDelayNs = () -> 20 * Rack.MS;
    rack.stall("h2", "h3");

    rack.replies.clear();
    rack.send("add");
    rack.run(2_000);

    assertThat(rack.replies).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLastHostAnswersTheOpenRequestAndTheOthersReturn(boolean isStepped) {
    start(isStepped);
    rack.stall("h2", "h3");

    assertThat(addedTo()).isEqualTo("2");
    assertThat(viewAt("S3").words()).isEqualTo("h1 votes alone");

    resume("h2", "h3");
    rack.run(500);
    rack.stall("h1");

    assertThat(addedTo()).isEqualTo("3");
    assertThat(viewAt("S1").words()).isEqualTo("all hosts vote");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherHostTakesOverFromTheOneThatVotedAlone(boolean isStepped) {
    start(isStepped);
    rack.stall("h2", "h3");
    assertThat(addedTo()).isEqualTo("2");
    rack.stall("h1");
    resume("h2");

    assertThat(addedTo()).isEqualTo("3");
    assertThat(viewAt("S1").hosts()).containsExactly("h2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theViewOutlastsARestartOfAllSwitches(boolean isStepped) {
    start(isStepped);
    rack.stall("h2", "h3");
    assertThat(addedTo()).isEqualTo("2");
    List.of("W", "S1", "S2", "S3").forEach(name -> rack.node(name).start());
    rack.run(200);

    assertThat(viewAt("S2").hosts()).containsExactly("h1");
    assertThat(addedTo()).isEqualTo("3");
  }

  @Test
  void withoutTheSwitchOfTheHostThatVotedAloneTheServiceWaitsForTheOperator() {
    start(false);
    rack.stall("h2", "h3");
    assertThat(addedTo()).isEqualTo("2");
    rack.node("S1").isOff = true;
    assertThat(addedTo()).isEmpty();
    resume("h2", "h3");
    rack.run(5_000);

    assertThat(addedTo()).isEmpty();
    assertThat(viewAt("S2").warnings()).singleElement().asString().contains("live trust h2");

    rack.node("S2").act(hosts -> hosts.trust("h2"));
    rack.run(1_000);

    assertThat(addedTo()).isEqualTo("5");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHostWhoseReplyWasLostReplaysTheLogBeforeItVotesAlone(boolean isStepped) {
    start(isStepped);
    loseAReplyOfH1();
    assertThat(viewAt("S1").warnings())
        .singleElement()
        .asString()
        .startsWith("h1 cannot vote alone");
    assertThat(rack.server("h1").starts).isOne();
    rack.stall("h2", "h3");

    assertThat(addedTo()).isEmpty();
    rack.run(5_000);

    assertThat(rack.server("h1").starts).isEqualTo(2);
    assertThat(addedTo()).isEqualTo("5");
    assertThat(viewAt("S1").warnings()).isEmpty();
  }

  @Test
  void theLastOriginalIsNotGivenUpForThat() {
    start(false);
    loseAReplyOfH1();

    rack.stall("h2", "h3");
    Stream.of("h2", "h3").forEach(host -> rack.server(host).restart());
    rack.run(200);

    assertThat(addedTo()).isEmpty();
    rack.run(10_000);

    assertThat(rack.server("h1").starts).isOne();
    assertThat(viewAt("S1").warnings())
        .singleElement()
        .asString()
        .contains("live resync h1", "live trust h1");

    rack.node("S1").act(hosts -> hosts.trust("h1"));
    rack.run(500);

    assertThat(addedTo()).isEqualTo("5");
  }

  @Test
  void aReplayIsCheckedWhileTheSwitchOfTheHostThatVotedAloneIsSilent() {
    List<String> reply = new ArrayList<>(List.of("stored"));
    rack = new Rack("majority", _ -> _ -> List.copyOf(reply));
    rack.started().run(1_000);
    rack.isCut = (from, to) -> from.equals("S1") && to.equals("S2");
    rack.stall("h2", "h3");
    assertThat(rack.ask("put")).containsExactly("stored");
    resume("h2");
    rack.run(200);

    reply.clear();
    rack.server("h2").restart();
    rack.run(1_000);
    rack.isCut = (_, _) -> false;
    rack.run(60_000);

    assertThat(rack.status("h2").state()).isEqualTo(State.KEPT_OUT);
  }

  @Test
  void noViewIsOrderedUntilEveryMemberCanReadOne() {
    rack.losesNote = Note.ReadsViews.class::isInstance;
    start(false);
    rack.stall("h2", "h3");

    assertThat(addedTo()).isEmpty();
    assertThat(rack.events(Kind.VIEW)).isEmpty();
    assertThat(viewAt("S1").warnings()).singleElement().asString().contains("every member");

    rack.losesNote = _ -> false;
    rack.run(2_000);

    assertThat(rack.replies).containsExactly("=2");
  }

  @Test
  void aPowerCutOfAWitnessDoesNotLetAHostThatDiffersVoteAlone() {
    start(false);
    rack.run(1_000);
    rack.server("h1").handle("add");
    rack.isCut = (from, to) -> from.equals("S1") && to.equals("W");
    rack.send("get");
    rack.run(10);
    rack.stall("h2", "h3");
    rack.node("S2").startAfterPowerCut();
    rack.isCut = (_, _) -> false;

    assertThat(rack.ask("get")).isEmpty();
    rack.run(5_000);
    assertThat(rack.replies).isEmpty();
  }

  @Test
  void aStateIsKeptOnlyIfItsServerHasPassedTheAudit() {
    rack = new Rack("majority", Programs::counterWithIds);
    rack.logBytes = 1 << 15;
    rack.canSave = true;
    rack.started().server("h1").handle("zzadd");
    rack.isCut = (from, to) -> from.equals("S1") && to.equals("W");
    rack.canRestart = false;
    for (int i = 0; i < 1_000; i++) {
      rack.send(Programs.id(i) + "add");
      rack.run(1);
    }

    assertThat(rack.status("h1").state()).isNotEqualTo(State.IN_STEP);
    assertThat(rack.events(Kind.SAVED)).isNotEmpty().noneMatch(each -> each.startsWith("h1"));
  }
}
